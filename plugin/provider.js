"use strict";
/*
 * A Pulumi provider that makes the KubeadmCluster component available in every Pulumi language. Pulumi infers the
 * provider's schema from the types in index.ts.
 */
const { provider } = require("@pulumi/pulumi");
const { ComponentProvider } = require("@pulumi/pulumi/provider/experimental");
require("../scripts/runInOnePiece")(module, "index.ts");

/* Reports invalid arguments with their validation error, instead of a confusing serialization error from Pulumi. */
class KubeadmCluster extends module.exports.KubeadmCluster {
    // Resolves once the base class has initialized. Rejects if the constructor's arguments are invalid.
    accepted() {
        return super.getData();
    }

    // The component's outputs wait for this promise. It must never reject, because Pulumi cannot serialize a rejected
    // output. So on an error, it stays pending.
    getData() {
        return this.accepted().catch(() => new Promise(() => {}));
    }
}

class Provider extends ComponentProvider {
    async getSchema() {
        const schema = JSON.parse(await super.getSchema());
        Object.assign(schema.language.python, this.options.python);
        return JSON.stringify(schema);
    }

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

/* Starts the provider. `python` has settings for Pulumi's generator of Python SDKs. */
module.exports = (python) => {
    void provider.main(
        new Provider({ name: "pulumi-kubeadm", components: [KubeadmCluster], dirname: __dirname, python }),
        process.argv.slice(2),
    );
};
