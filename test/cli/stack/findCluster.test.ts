import assert from "node:assert/strict";
import type { Cluster } from "../../../cli/stack/cluster";
import { chooseCluster, clustersInExport } from "../../../cli/stack/findCluster";
import { parseCluster } from "../../../cli/stack/parseCluster";
import { exportedComponent, exportedSecret, exportedState, outputsWithAccess } from "../../support/clusterStack";
import { stackOutputs } from "../../support/seenCluster";

function find(resources: readonly object[], cluster?: string): Cluster {
    const candidates = clustersInExport(exportedState(...resources));
    const { outputs, component } = chooseCluster(candidates, { qualifiedName: "prod", cluster });
    return parseCluster(outputs, component);
}

function component(name: string, clusterName = name, parentType = "") {
    return exportedComponent(name, outputsWithAccess(1, { prefix: `${name}-` }, clusterName), parentType);
}

describe("finding the cluster in an exported state", () => {
    const [east, west] = [component("east", "shop"), component("west", "east")];

    it("decrypts the outputs of the only component", () => {
        const { component: name, loginKey, prefix, machines } = find([east]);

        assert.deepEqual([name, loginKey, prefix], ["east", "the login key of shop", "east-"]);
        assert.deepEqual(machines[2], {
            name: "worker-1",
            role: "worker",
            destination: "admin@worker-1",
            keyFile: "login-key",
        });
    });

    it("finds the credentials that adminOutputs: false hides", () => {
        const { access, ...outputs } = outputsWithAccess(1, {}, "shop");
        const hidden = { access: exportedSecret(access), etcdSnapshotsKey: exportedSecret("key") };

        const { loginKey, snapshotsKey } = find([
            { urn: "stack", type: "pulumi:pulumi:Stack", outputs: { ...outputs, sshCommands: {} } },
            { urn: "hidden", type: "kubeadm:index:HiddenOutputs", outputs: hidden },
        ]);

        assert.deepEqual([loginKey, snapshotsKey], ["the login key of shop", "key"]);
    });

    it("decrypts a secret within a secret", () => {
        const outputs = outputsWithAccess();
        const access = { ...outputs.access, loginKey: exportedSecret("inner") };

        assert.equal(find([exportedComponent("east", { ...outputs, access })]).loginKey, "inner");
    });

    it("chooses by the component's name first, then by clusterName", () => {
        assert.deepEqual(
            ["east", "west", "shop"].map((name) => find([west, east], name).component),
            ["east", "west", "east"],
        );
    });

    it("ignores a component that is about to be deleted", () => {
        assert.equal(find([{ ...west, delete: true }, east]).component, "east");
    });

    it("tells apart components of the same name with different parents", () => {
        const twins = [component("k8s", "one", "my:index:Dev$"), component("k8s", "two", "my:index:Prod$")];

        const [one = "", two] = ["one", "two"].map((name) => find(twins, name).component);

        assert.notEqual(one, two);
        assert.equal(find(twins, one).facts.clusterName, "one");
    });

    it("finds the program's cluster in a project of another name", () => {
        const { component: name, kubeconfig } = find([
            { urn: "urn", type: "pulumi:pulumi:Stack", outputs: stackOutputs() },
        ]);

        assert.deepEqual([name, kubeconfig], [undefined, "the kubeconfig"]);
    });

    const refusals: [title: string, resources: object[], cluster: string | undefined, message: RegExp][] = [
        ["a stack without a cluster", [], undefined, /^stack prod has no KubeadmCluster; run pulumi up/],
        [
            "to guess among two",
            [west, east],
            undefined,
            /^stack prod has 2 clusters; choose one with --cluster: east, west$/,
        ],
        ["an unknown name", [east], "north", /^stack prod has no cluster north; its clusters: east$/],
        [
            "an ambiguous clusterName",
            [east, west, component("b", "shop")],
            "shop",
            /2 clusters with clusterName shop; .*: b, east$/,
        ],
        ["an incomplete component", [exportedComponent("east", {})], undefined, /no clusterName; run npm start/],
        [
            "a component without access",
            [exportedComponent("east", stackOutputs())],
            undefined,
            /^KubeadmCluster east .* run pulumi up once/,
        ],
        [
            "the output of a later release",
            [exportedComponent("east", { ...outputsWithAccess(), access: { version: 2 } })],
            undefined,
            /^the "access" output has version 2, but this CLI reads version 1; /,
        ],
    ];
    for (const [title, resources, cluster, message] of refusals) {
        it(`refuses ${title}`, () => {
            assert.throws(() => find(resources, cluster), { message });
        });
    }

    it("does not quote a state that is not JSON", () => {
        assert.throws(() => clustersInExport("the login key"), {
            message: /^pulumi printed something other than JSON[^"]*$/,
        });
    });
});
