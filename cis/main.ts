import { mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { Script } from "../components/machine/script";
import { commonOptions, readOutputs, runCommand } from "../status/command";
import { describedBy, type DescribedMachine, isHardened, nodesOf } from "../status/described";
import { inParallel } from "../status/inParallel";
import { machinesAtOnce, outputOf } from "../status/ssh";
import { benchmark, checksIn, reportOf } from "./report";

const help = `npm run cis -- ARCHIVE

Runs the CIS Kubernetes Benchmark on all nodes. ARCHIVE is a release of kube-bench for them, such as
kube-bench_0.15.6_linux_amd64.tar.gz of https://github.com/aquasecurity/kube-bench/releases.

Exit codes: 0 each failed check has a known reason, 1 one has none, 2 the checks did not run.`;

const script = new Script("cis/run-kube-bench.sh");
const ARCHIVE = "/usr/local/lib/pulumi-kubeadm/kube-bench.tar.gz";

async function main([stack = "", ...args]: readonly string[]): Promise<number> {
    const { values, positionals } = parseArgs({ args, options: commonOptions, allowPositionals: true });
    if (values.help) {
        console.log(help);
        return 0;
    }
    const outputs = await readOutputs();
    const archive = readArchive(positionals);
    const described = describedBy(outputs);
    const shown = join(".state", stack, "cis");
    const folder = join(__dirname, "..", shown);
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { mode: 0o700 });
    const checks = await inParallel(nodesOf(described), machinesAtOnce, async (node) => {
        const json = await check(node, described.etcdMembers.includes(node.name), archive);
        writeFileSync(join(folder, `${node.name}.json`), json);
        return checksIn(node.name, json);
    });
    const { text, unexplained } = reportOf(checks.flat(), isHardened(outputs));
    console.log(`${text}\nall results, with what was found and what to do: ${shown}`);
    return unexplained === 0 ? 0 : 1;
}

function readArchive([file, ...others]: readonly string[]): Buffer {
    if (file === undefined || others.length > 0) {
        throw new Error(help);
    }
    // npm runs in the project, wherever it was called.
    const path = resolve(process.env["INIT_CWD"] ?? "", file);
    const content = statSync(path, { throwIfNoEntry: false })?.isFile() === true ? readFileSync(path) : undefined;
    if (content?.subarray(0, 2).toString("hex") !== "1f8b") {
        throw new Error(`${path} is ${content === undefined ? "no file" : "no .tar.gz"}\n\n${help}`);
    }
    return content;
}

async function check(node: DescribedMachine, hasEtcd: boolean, archive: Buffer): Promise<string> {
    const targets = [
        ...(node.role === "worker" ? [] : ["master", "controlplane"]),
        ...(hasEtcd ? ["etcd"] : []),
        "node",
    ];
    await outputOf(node, { command: `dd status=none of=${ARCHIVE}`, input: archive, limitSeconds: 1800 });
    const input = script.render({ NODE: node.name, ARCHIVE, BENCHMARK: benchmark, TARGETS: targets.join(",") });
    return outputOf(node, { command: "bash -s", input, limitSeconds: 600 });
}

runCommand(main);
