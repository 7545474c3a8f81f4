import assert from "node:assert/strict";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { bootstrapToken } from "../../../components/pki/workerCredentials";
import { found, needles as needlesIn, needlesOf } from "../support/secrets";
import { cluster, commandLines, nodes } from "../support/shared";

/** Where secrets of the state belong on a machine, besides its own host key. */
const belongsOnControlPlane = [
    /^\/etc\/kubernetes\/pki\/(ca|front-proxy-ca|sa|etcd\/ca)\.key$/,
    // Bootstrap tokens are API objects, so they are in etcd and its snapshots.
    /^\/var\/lib\/(etcd\/member\/(snap|wal)|pulumi-kubeadm\/etcd-snapshots)\//,
];
const belongsOnNode = /^\/etc\/kubernetes\/pki\/kubelet\.key$/;
const belongsOnWorker = /^\/var\/lib\/pulumi-kubeadm\/steps\/join$/;
const hostKey = /^\/etc\/ssh\/ssh_host_ed25519_key$/;

describe("every secret in the state", () => {
    let needles: string[];

    before(async () => {
        await cluster.isStarted();
        const passphrase = readFileSync(join(cluster.folder, "passphrase"), "utf8").trim();
        const state = await cluster.state();
        needles = [passphrase, ...needlesOf(state), ...(await derivedSecrets(state)).flatMap(needlesIn)];
        assert.ok(needles.length > 40, `only ${needles.length} secrets were found in the state`);
    });

    it("is absent from the engine's output", () => {
        assert.deepEqual(found(cluster.outputs.join("\n"), needles), []);
    });

    it("was never in the arguments of a process", () => {
        commandLines.stop();

        assert.ok(commandLines.seen.size > 0, "no command line was sampled");
        assert.deepEqual(found([...commandLines.seen].join("\n"), needles), []);
    });

    it("is absent from the machines' journals", async () => {
        for (const machine of await cluster.machines()) {
            const journal = await cluster.onMachine(machine, "journalctl --no-pager --output cat");
            assert.ok(journal.length > 1000, `the journal of ${machine} is empty`);
            assert.deepEqual(found(journal, needles), [], machine);
        }
    });

    it("is only in the expected files on a machine, with mode 0600", async () => {
        for (const machine of await cluster.machines()) {
            const belongs = [
                hostKey,
                ...(nodes.includes(machine) ? [belongsOnNode] : []),
                ...(machine.startsWith("worker") ? [belongsOnWorker] : []),
                ...(machine.startsWith("control-plane") ? belongsOnControlPlane : []),
            ];
            const files = (await filesWith(machine, needles)).trim().split("\n");

            const elsewhere = files.filter((line) => !belongs.some((each) => each.test(line.replace(/^600 /, ""))));
            assert.deepEqual(elsewhere, [], machine);
            assert.ok(files.length >= belongs.length, `the search of ${machine} found only ${files.join(", ")}`);
        }
    });

    it("is absent from the state's plain text, and the stack's credential files have mode 0600", () => {
        for (const file of filesBelow(join(cluster.folder, "backend"))) {
            assert.deepEqual(found(readFileSync(file, "utf8"), needles), [], file);
        }
        for (const file of ["kubeconfig", "login-key", "passphrase"]) {
            assert.equal(statSync(join(cluster.folder, file)).mode & 0o777, 0o600, file);
        }
    });
});

/** The workers' tokens and keys, which are derived instead of stored. */
async function derivedSecrets(state: unknown): Promise<string[]> {
    const { resources } = (
        state as { deployment: { resources: { urn: string; outputs: Record<string, { plaintext: string }> }[] } }
    ).deployment;
    const seedResource = resources.find(({ urn }) => urn.endsWith("-encryption-seed"));
    const seed = JSON.parse(seedResource?.outputs["result"]?.plaintext ?? "") as string;
    const { admissions } = (await cluster.output("facts")) as { admissions: Record<string, { machine: string }> };
    const secrets = Object.entries(admissions)
        .filter(([node]) => node.startsWith("worker"))
        .map(async ([node, { machine }]) => [
            bootstrapToken({ seed, node, machine }),
            await cluster.onMachine(node, "cat /etc/kubernetes/pki/kubelet.key /etc/ssh/ssh_host_ed25519_key"),
        ]);
    return (await Promise.all(secrets)).flat();
}

/** "mode path" of each file of a machine that holds one of the texts. */
function filesWith(machine: string, texts: readonly string[]): Promise<string> {
    // Skip nested file systems: they belong to pods, whose images and tokens do not come from the state.
    const script = `
cat >/dev/shm/texts <<'TEXTS'
${texts.join("\n")}
TEXTS
trap 'rm /dev/shm/texts' EXIT
for folder in / /var /run /tmp /home /dev/shm; do
  find "$folder" -xdev -type f ! -path /dev/shm/texts -exec grep -lF -f /dev/shm/texts {} + || true
done | sort -u | xargs --no-run-if-empty stat --format '%a %n'`;
    return cluster.onMachine(machine, script);
}

function filesBelow(folder: string): string[] {
    return readdirSync(folder, { recursive: true, withFileTypes: true })
        .filter((entry) => entry.isFile())
        .map((entry) => join(entry.parentPath, entry.name));
}
