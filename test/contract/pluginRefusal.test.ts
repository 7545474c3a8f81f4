import assert from "node:assert/strict";
import { packageRoot } from "../../base/packageRoot";
import { bastionKeyOf } from "../support/awsOutputs";
import { hostsOf } from "../support/hosts";
import { NodeProject } from "./support/nodeProject";
import { requireEngine } from "./support/requireEngine";

describe("a preview through the plugin for other languages", () => {
    let project: NodeProject | undefined;

    before(function () {
        requireEngine(this);
        project = new NodeProject({ name: "nodejs", options: { typescript: false } }, ["command", "random", "tls"]);
        // An executable, because the offline language host cannot start plugins from source.
        project.write(
            "bin/pulumi-resource-pulumi-kubeadm",
            `#!/bin/sh\nexec node '${packageRoot}/plugin/index.js' "$@"\n`,
        );
    });

    after(() => {
        project?.remove();
    });

    it("has the cluster's outputs @ci", () => {
        const { status, output } = preview({});

        assert.equal(status, 0, output);
        assert.match(output, /endpoint: "10\.0\.0\.1:6443"/);
    });

    it("prints a refusal once", () => {
        const { status, output } = preview({ podSubnet: "nonsense" });

        const diagnostics = output.slice(output.indexOf("Diagnostics:"));
        assert.notEqual(status, 0);
        assert.equal(diagnostics.match(/podSubnet: "nonsense"/g)?.length, 1, output);
        assert.doesNotMatch(output, /serializing/);
    });

    function preview(settings: object) {
        const args = {
            hosts: hostsOf(["load-balancer", "control-plane-1"]),
            hostsKey: bastionKeyOf("none"),
            ...settings,
        };
        assert.ok(project);
        return project.preview(
            `const { ComponentResource } = require("@pulumi/pulumi");
            const args = { ...${JSON.stringify(args)}, controlPlaneEndpoint: undefined };
            const cluster = new ComponentResource("pulumi-kubeadm:index:KubeadmCluster", "prod", args, {}, true);
            exports.endpoint = cluster.controlPlaneEndpoint;`,
        );
    }
});
