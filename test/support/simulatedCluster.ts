import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { snapshot } from "./snapshot";

/** A bound local volume on worker-1, for the file `volume` of the simulated cluster. */
export const localVolume = JSON.stringify({
    claimRef: { namespace: "shop", name: "orders" },
    hostPath: { path: "/opt/orders" },
    nodeAffinity: {
        required: {
            nodeSelectorTerms: [
                { matchExpressions: [{ key: "kubernetes.io/hostname", operator: "In", values: ["worker-1"] }] },
            ],
        },
    },
});

/** Creates the folder of a simulated cluster that has no objects yet. */
export function createSimulatedCluster(folder: string): void {
    cpSync(join(__dirname, "simulated-kubectl.sh"), join(folder, "kubectl"));
}

/**
 * Takes the script that a local command would send over SSH, and runs it locally against the files of a folder; see
 * simulated-kubectl.sh. If the folder has a file `ssh`, every query returns that file's content instead.
 */
export function runOnSimulatedCluster(folder: string, stdin: unknown, action?: string): string {
    const fixed = join(folder, "ssh");
    if (action === undefined && existsSync(fixed)) {
        return readFileSync(fixed, "utf8");
    }
    const packed = typeof stdin === "object" && stdin !== null && "value" in stdin ? stdin.value : stdin;
    // The stdin of a PeerScript is the script itself.
    const [, inner = String(packed)] =
        /^(?:REMOTE_SCRIPT|CLAIM|QUESTION)='(.*)'$/m.exec(unpacked(String(packed))) ?? [];
    const env = { PATH: [folder, "/usr/local/bin", process.env.PATH].join(delimiter), SHLVL: "1" };
    const input = unpacked(inner).replace("/run/pulumi-kubeadm-claim", "lock");
    const options = { input, cwd: folder, env, encoding: "utf8", stdio: "pipe" } as const;
    return execFileSync("bash", ["-s", "--", action ?? ""], options);
}

/** The name of every snapshot that the simulated cluster takes. */
export const simulatedSnapshot = "etcd-simulated.db";

/** Answers `local.run`. An etcd member fails with the content of the file `ssh` or `snapshot-error`, if one exists. */
export function answerLocalRun(folder: string, inputs: unknown): { stdout: string; stderr: string } {
    const { stdin, environment } = inputs as { stdin: string; environment?: { OUTPUT_FILE: string } };
    if (environment === undefined) {
        return { stdout: runOnSimulatedCluster(folder, stdin), stderr: "" };
    }
    const error = ["ssh", "snapshot-error"].map((name) => join(folder, name)).find(existsSync);
    if (error !== undefined) {
        return { stdout: "1", stderr: readFileSync(error, "utf8") };
    }
    const [, command = ""] = /^REMOTE_COMMAND=.* sudo --non-interactive (.*)'$/m.exec(unpacked(stdin)) ?? [];
    const banner = Buffer.from("Welcome\noutput of pulumi-kubeadm backup\n");
    writeFileSync(environment.OUTPUT_FILE, Buffer.concat([banner, Buffer.from(outputOfMember(command))]));
    writeFileSync(join(folder, "backups"), dirname(environment.OUTPUT_FILE));
    return { stdout: "0", stderr: "" };
}

function outputOfMember(command: string): Buffer | string {
    if (command.startsWith("cat ")) {
        return command.endsWith(".sha256") ? createHash("sha256").update(snapshot()).digest("hex") : snapshot();
    }
    return command.includes("/etcd-snapshot ") ? `/var/lib/pulumi-kubeadm/etcd-snapshots/${simulatedSnapshot}\n` : "7";
}

/** Deletes the copy of a simulated snapshot from the project's folder. */
export function removeSavedSnapshot(folder: string): void {
    for (const suffix of existsSync(join(folder, "backups")) ? ["", ".sha256"] : []) {
        rmSync(join(readFileSync(join(folder, "backups"), "utf8"), simulatedSnapshot + suffix), { force: true });
    }
}

function unpacked(text: string): string {
    return gunzipSync(Buffer.from(text, "base64")).toString();
}
