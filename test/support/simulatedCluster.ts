import { execFileSync } from "node:child_process";
import { cpSync, existsSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { gunzipSync } from "node:zlib";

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
    const [, inner = ""] = /^(?:REMOTE_SCRIPT|CLAIM|QUESTION)='(.*)'$/m.exec(unpacked(String(packed))) ?? [];
    const env = { PATH: [folder, "/usr/local/bin", process.env.PATH].join(delimiter), SHLVL: "1" };
    const options = { input: unpacked(inner), cwd: folder, env, encoding: "utf8", stdio: "pipe" } as const;
    return execFileSync("bash", ["-s", "--", action ?? ""], options);
}

function unpacked(text: string): string {
    return gunzipSync(Buffer.from(text, "base64")).toString();
}
