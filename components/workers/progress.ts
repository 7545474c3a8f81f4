import { setMaxListeners } from "node:events";
import { poolOfName } from "../../config/pools";
import { runRemotely } from "../machine/runScript";
import { Script } from "../machine/script";
import type { NodeContext } from "../node/context";
import type { Progress } from "./rollout";
import type { WorkerRecord } from "./rolloutPlan";

const lock = new Script("components/workers/lock-rollout.sh", "kubectl.sh", "lease.sh");
const record = new Script("components/workers/record-rollout.sh", "kubectl.sh");
const lockedPrefix = "locked ";
/** Keeps the JSON passed to `kubectl patch` below Linux's limit of 128 KiB per command-line argument. */
const entriesPerPatch = 500;

/**
 * Runs `work` under a lock, so that only one rollout of this worker pool runs at a time. `work` receives the rollout's
 * progress, which is stored in the ConfigMap pulumi-kubeadm-rollout.
 */
export async function withProgress(
    pool: string,
    { admin: { connection }, adminKubeconfig }: Pick<NodeContext, "admin" | "adminKubeconfig">,
    update: AbortSignal,
    work: (progress: Progress) => Promise<void>,
): Promise<void> {
    const held = new AbortController();
    const signal = AbortSignal.any([update, held.signal]);
    setMaxListeners(0, signal);
    const values = { NODE: `pool ${pool}`, KUBECONFIG_TEXT: adminKubeconfig };
    const save: Progress["save"] = async (changes) => {
        const entries = Object.entries(changes).map(([name, each]) => [name, each && formatRecord(each)] as const);
        while (entries.length > 0) {
            const PATCH = JSON.stringify({ data: Object.fromEntries(entries.splice(0, entriesPerPatch)) });
            await runRemotely(
                { connection, script: record, values: { ...values, PATCH }, limitSeconds: 300 },
                { signal },
            );
        }
    };
    try {
        const data = await new Promise<string>((resolve, reject) => {
            const onLine = (line: string): void => {
                if (line.startsWith(lockedPrefix)) {
                    resolve(line.slice(lockedPrefix.length));
                }
            };
            runRemotely(
                { connection, script: lock, values: { ...values, POOL: pool }, limitSeconds: 0 },
                { signal, onLine },
            )
                .catch(reject)
                .finally(() => {
                    const lost = new Error(
                        `the rolling update of pool ${pool} stopped, because it lost an SSH connection ` +
                            "and with it the lock on the pool; run pulumi up again",
                    );
                    held.abort(lost);
                    reject(lost);
                });
        });
        await work({ records: parseRecords(data, pool), save, signal });
    } finally {
        held.abort();
    }
}

function formatRecord({ join, machine, node }: WorkerRecord): string {
    return `${join} ${machine} ${node}`;
}

/** Parses a pool's entries from the ConfigMap pulumi-kubeadm-rollout. `data` is JSON or an empty string. */
export function parseRecords(data: string, pool: string): Map<string, WorkerRecord> {
    const entries = Object.entries(JSON.parse(data || "{}") as Record<string, string>);
    return new Map(
        entries
            .filter(([name]) => poolOfName(name) === pool)
            .map(([name, text]) => {
                const [join = "", machine = "", node = ""] = text.split(" ");
                return [name, { join, machine, node }];
            }),
    );
}
