"use strict";
/* Serves KubeadmCluster as a provider for all Pulumi languages. Pulumi infers the schema from the types of index.ts. */
const { provider } = require("@pulumi/pulumi");
const { ComponentProvider } = require("@pulumi/pulumi/provider/experimental");
require("../scripts/runInOnePiece")(module, "index.ts");

/*
 * Avoids the confusing serialization error that the Pulumi SDK prints when an output's promise is rejected. If the
 * arguments are invalid, this subclass's outputs never resolve. The provider below gets the validation error from
 * `accepted()` instead.
 */
class KubeadmCluster extends module.exports.KubeadmCluster {
    accepted() {
        return super.getData();
    }

    getData() {
        return this.accepted().catch(() => new Promise(() => {}));
    }
}

class Provider extends ComponentProvider {
    async construct(name, type, inputs, options) {
        const schema = JSON.parse(await this.getSchema()).resources[type.replace("::", ":index:")];
        if (schema === undefined) {
            throw new Error(`unknown resource type ${type}; use pulumi-kubeadm:index:KubeadmCluster`);
        }
        const cluster = new KubeadmCluster(name, inputs, options);
        await cluster.accepted();
        const state = Object.fromEntries(Object.keys(schema.properties).map((key) => [key, cluster[key]]));
        return { urn: cluster.urn, state };
    }
}

void provider.main(
    new Provider({ name: "pulumi-kubeadm", components: [KubeadmCluster], dirname: __dirname }),
    process.argv.slice(2),
);
