import assert from "node:assert/strict";
import { type FakeNode, fakeNode, type Run } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

const script = programScript("metrics-server");
const values = {
    NODE: "metrics-server",
    MANIFEST: "kind: Deployment",
    API: "kind: APIService",
    SERVICE: "kube-system/ours",
    KUBECONFIG_TEXT: "the kubeconfig",
};
const ready = "True ours-1 on worker-1: ";

describe("metrics-server.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
    });

    it("starts the pods first, and registers the APIService once a pod is ready", () => {
        assert.equal(inCluster("start").stdout, "metrics-server: starting metrics-server\n");
        assert.deepEqual(changes(), ["apply kind: Deployment"]);

        node = fakeNode();
        const run = inCluster("serve", { pods: ["False ours-2 on : no node left", ready] });

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(changes(), ["apply kind: APIService"]);
    });

    it("reapplies the APIService if it already points at its own Service", () => {
        inCluster("serve", { server: "kube-system/ours", pods: [ready] });

        assert.deepEqual(changes(), ["apply kind: APIService"]);
    });

    it("deletes its Deployment if another Service serves the metrics API, and reports that once", () => {
        const runs = (["start", "serve"] as const).map((action) =>
            inCluster(action, { server: "kube-system/metrics-server", pods: [ready] }),
        );

        assert.deepEqual(
            runs.map(({ status, stdout }) => [status, stdout]),
            [
                [0, "metrics-server: skipped, because kube-system/metrics-server already serves the metrics API\n"],
                [0, ""],
            ],
        );
        assert.deepEqual(changes(), ["delete kind: Deployment", "delete kind: Deployment"]);
    });

    it("deletes its APIService before its Deployment, and keeps an APIService that it does not own", () => {
        inCluster("remove", { server: "kube-system/ours" });
        assert.deepEqual(changes(), ["delete kind: APIService", "delete kind: Deployment"]);

        node = fakeNode();
        inCluster("remove", { server: "monitoring/adapter" });
        assert.deepEqual(changes(), ["delete kind: Deployment"]);
    });

    it("fails with the pod status, and registers no APIService, if no pod becomes ready", () => {
        const run = inCluster("serve", { pods: ["False ours-1 on worker-1: ErrImagePull not found"] });

        assert.equal(run.status, 97);
        assert.match(
            run.stderr,
            /seen: {4}no pod of metrics-server is ready after 300 s: False ours-1 on worker-1: ErrImagePull not found\n/,
        );
        assert.match(run.stderr, /or set metricsServer: none\n/);
        assert.deepEqual(changes(), []);
    });

    it("does not wait for pods when the user has yet to install a network plugin", () => {
        assert.equal(inCluster("serve", { nodes: "False False", pods: ["False ours-1 on : "] }).status, 0);
        assert.deepEqual(changes(), ["apply kind: APIService"]);
    });

    function inCluster(
        action: "start" | "serve" | "remove",
        { server = "", nodes = "True Unknown", pods = [] }: { server?: string; nodes?: string; pods?: string[] } = {},
    ): Run {
        node.write("/opt/pods", pods.map((line) => `${line}\n`).join(""));
        node.stub("kubectl", {
            "get apiservice v1beta1.metrics.k8s.io": `echo "${server}"`,
            "get nodes": `echo "${nodes}"`,
            "get pods": `cat ${node.path("/opt/pods")}`,
        });
        return node.run(script, { ...values, DO: action });
    }

    /** What was applied and deleted, in order. */
    function changes(): string[] {
        const given = node.inputs().match(/^kind: .*/gm) ?? [];
        const withInput = node.calls("kubectl").filter((line) => line.endsWith(" --filename -"));
        return withInput.flatMap((line, index) => {
            const verb = /(?<= )(apply|delete) /.exec(line)?.[1];
            return verb === undefined ? [] : [`${verb} ${given[index] ?? ""}`];
        });
    }
});
