import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";
import type { ApiClient } from "./apiClient";

const path = "/api/v1/namespaces/default/configmaps/ledger";
const pauseMilliseconds = 100;

type Api = Pick<ApiClient, "get" | "apply">;

interface Counter {
    readonly number: number;
    readonly resourceVersion?: string;
}

/**
 * Detects lost writes by incrementing a counter in a ConfigMap until stopped. Each write requires the resourceVersion
 * of the previous one, so it cannot hide a loss by overwriting an older value.
 */
export class Ledger {
    private isRunning = true;
    private readonly losses: string[] = [];
    private readonly ended: Promise<void>;

    private constructor(
        private readonly api: Api,
        private last: Counter,
    ) {
        this.ended = this.count();
    }

    /** Continues from the value that an earlier ledger left. */
    static async start(client: { keptAlive(): Api }): Promise<Ledger> {
        const api = client.keptAlive();
        const { number } = await api.get(path).then(counterIn, () => ({ number: 0 }));
        return new Ledger(api, await write(api, { number }));
    }

    /** Stops counting. Throws if an acknowledged write was lost at any time. */
    async stop(): Promise<void> {
        this.isRunning = false;
        await this.ended;
        await this.readBack();
        assert.ok(this.losses.length === 0, this.losses.join("; "));
    }

    private async count(): Promise<void> {
        while (this.isRunning) {
            try {
                this.last = await write(this.api, { ...this.last, number: this.last.number + 1 });
            } catch {
                // If the read fails too, a conflict repeats in the next iteration.
                await this.readBack().catch(() => undefined);
            }
            await setTimeout(pauseMilliseconds);
        }
    }

    private async readBack(): Promise<void> {
        const stored = counterIn(await this.api.get(path));
        // An unacknowledged write may still have been committed.
        if (stored.number !== this.last.number && stored.number !== this.last.number + 1) {
            this.losses.push(`the cluster acknowledged ${this.last.number}, but then held ${stored.number}`);
        }
        this.last = stored;
    }
}

async function write(api: Api, { number, resourceVersion }: Counter): Promise<Counter> {
    const [metadata, data] = [{ name: "ledger", resourceVersion }, { number: String(number) }];
    return counterIn(await api.apply(path, { apiVersion: "v1", kind: "ConfigMap", metadata, data }));
}

function counterIn(text: string): Counter {
    const { metadata, data } = JSON.parse(text) as { metadata: { resourceVersion: string }; data: { number: string } };
    return { number: Number(data.number), resourceVersion: metadata.resourceVersion };
}
