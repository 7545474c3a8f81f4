import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { writeFileSync } from "node:fs";
import type { ClusterArgs } from "../../../components/cluster/clusterArgs";
import { clusterOutputs } from "../../support/clusterOutputs";
import { mockCluster } from "../../support/mockCluster";
import { newCa } from "../../support/newCa";
import { runCommand, stubComputer } from "../../support/stubComputer";

/** Recognizes each script by its text and saves it. Does not run it. */
const ssh = String.raw`
text=$(base64 --decode | gunzip)
case $text in
  *'echo "locked '*) echo "locked $(cat "$TMPDIR/records")"; while echo; do sleep 1; done; exit ;;
  *$'\nPATCH='*) sed -n "s/^PATCH='\(.*\)'/\1/p" <<<"$text" >>"$TMPDIR/patches"; exit ;;
  *STORED_PATH=*) name=store ;;
  *PARAMETERS=*) name=sysctls ;;
  *prepare_kernel*) name=prepare ;;
  *needs_drain*) name=drain ;;
  *reconcile_kubelet*) name=settle ;;
  *reconcile_labels_and_taints*) name=membership ;;
esac
echo "$text" >"$TMPDIR/$name"
echo "$name" >>"$TMPDIR/calls"`;
const running = { knownNodes: ["control-plane-1", "worker-1", "worker-2"] };
const reconfigure = ["drain", "settle", "membership"];

describe("the local Commands of a WorkerPool", () => {
    const computer = stubComputer();
    let ca: ReturnType<typeof newCa>;

    before(() => {
        ca = newCa();
    });

    it("prepare a new worker once, with a certificate for its node name, and revoke its token", async () => {
        const config = { nodes: { "worker-1": { name: "DB1" } }, sysctls: { "vm.max_map_count": 262144 } };

        const { calls, errors, engine } = await up(/^worker-(1-prepare|rollout)$/, config);

        assert.deepEqual([errors, calls], ["", ["prepare", "sysctls", "store", ...reconfigure]]);
        const [stored = "", settled] = ["store", "settle"].map(
            (script) => /-----BEGIN CERT[^']+/.exec(computer.lines(script).join("\n"))?.[0],
        );
        const certificate = new X509Certificate(stored);
        assert.equal(certificate.subjectAltName, "DNS:db1, IP Address:172.30.0.101, IP Address:127.0.0.1");
        assert.ok(certificate.verify(new X509Certificate(ca.certPem).publicKey));
        assert.equal(settled, stored);
        const [token = "none"] =
            /^TOKEN_ID=.*/m.exec(String((await engine.resource("worker-1-admit")).inputs.stdin)) ?? [];
        assert.ok(computer.lines("membership").includes(token));
    });

    it("issue no kubelet certificate if the user supplies one", async () => {
        await up(/^worker-rollout$/, { kubelet: { tlsCertFile: "/etc/own.crt", tlsPrivateKeyFile: "/etc/own.key" } });

        assert.ok(computer.lines("settle").includes("FILE_PATHS=()"));
    });

    it("label a worker of a running cluster without waiting for the rollout", async () => {
        assert.deepEqual((await up(/^worker-1-prepare$/, {}, running)).calls, ["prepare", "store", "membership"]);
    });

    it("update running workers one at a time, and later apply only what differs from the records", async () => {
        const nodes = { "worker-2": { labels: { disk: "ssd" } } };

        const first = await up(/^worker-rollout$/, { workerNodes: 2 }, running);
        const second = await up(/^worker-rollout$/, { workerNodes: 2, nodes }, running);

        assert.deepEqual(first.calls.slice(4), [...reconfigure, ...reconfigure]);
        assert.deepEqual(second.calls, ["membership"]);
        assert.ok(computer.lines("membership").includes("LABELS=('disk=ssd')"));
    });

    it("apply a kubelet setting to a running worker, and only once", async () => {
        const config = { kubelet: { maxPods: 57 } };
        await up(/^worker-rollout$/, {}, running);

        const changed = await up(/^worker-rollout$/, config, running);
        const again = await up(/^worker-rollout$/, config, running);

        assert.deepEqual([changed.errors, changed.calls], ["", ["prepare", "store", ...reconfigure]]);
        assert.match(computer.lines("settle").join("\n"), /maxPods: 57/);
        assert.deepEqual([again.errors, again.calls], ["", []]);
    });

    it("reconfigure a worker whose prepare was replaced, as a repair does", async () => {
        await up(/^worker-rollout$/, {}, running);

        const { errors, calls } = await up(/^worker-rollout$/, {}, running, { "worker-1-prepare": { id: "replaced" } });

        assert.deepEqual([errors, calls], ["", ["prepare", "store", ...reconfigure]]);
    });

    it("upgrade a running worker", async () => {
        await up(/^worker-rollout$/, { kubernetesVersion: "1.36.4" }, running);

        const { errors, calls } = await up(/^worker-rollout$/, { kubernetesVersion: "1.37.1" }, running);

        assert.deepEqual([errors, calls], ["", ["prepare", "store", ...reconfigure]]);
        for (const script of ["drain", "settle"]) {
            assert.ok(computer.lines(script).includes("KUBERNETES_VERSION='1.37.1'"), script);
        }
    });

    it("configure the other workers when a join was skipped, and then fail", async () => {
        const { errors } = await up(/^worker-rollout$/, { workerNodes: 2 }, {}, { "worker-1-join": {} });

        assert.match(errors, /^worker-1:\nskipped, because.*\n\n1 updated; failed: worker-1\n$/);
    });

    /** An update that runs the local Commands that match `created`, with the records of the updates before it. */
    async function up(
        created: RegExp,
        config: Record<string, unknown>,
        args: Partial<ClusterArgs> = {},
        outputs: Record<string, Record<string, unknown>> = {},
    ) {
        const records = computer
            .lines("patches")
            .flatMap((line) => Object.entries((JSON.parse(line) as { data: Record<string, string> }).data));
        writeFileSync(computer.path("records"), JSON.stringify(Object.fromEntries(records)));
        writeFileSync(computer.path("calls"), "");
        computer.stub("ssh", ssh);
        let errors = "";
        const engine = await mockCluster(config, args, async (resource) => {
            if (created.test(resource.name)) {
                const { stderr } = await runCommand((resource.inputs as { create: string }).create);
                errors += stderr;
            }
            if (resource.name.startsWith("dev-pki-kubernetes")) {
                return { ...clusterOutputs(resource), certPem: ca.certPem, privateKeyPem: ca.keyPem };
            }
            return outputs[resource.name] ?? clusterOutputs(resource);
        });
        await engine.resources();
        return { engine, errors, calls: computer.lines("calls").filter(Boolean) };
    }
});
