import { mkdtemp, open, rm } from "node:fs/promises";
import { join } from "node:path";
import type { Span } from "../../support/spans";
import { pause } from "./command";

const pauseMilliseconds = 250;
const shortestMilliseconds = 300;

/**
 * Records stalls of the disk that all test machines share with the host. A stall blocks writes on every etcd member at
 * once, which would not happen on real machines with separate disks.
 */
export class Disk {
    private readonly standstills: Span[] = [];
    private isWatched = true;
    private readonly ended: Promise<void>;

    /** Starts timing small synced writes in `folder`, which must be on that disk. */
    constructor(folder: string) {
        this.ended = this.watch(folder);
    }

    async stop(): Promise<readonly Span[]> {
        this.isWatched = false;
        await this.ended;
        return this.standstills;
    }

    private async watch(folder: string): Promise<void> {
        const own = await mkdtemp(join(folder, "disk-"));
        const file = await open(join(own, "write"), "w");
        while (this.isWatched) {
            const from = Date.now();
            // Overwrite in place, as etcd does in its preallocated files.
            await file.write("x", 0);
            await file.datasync();
            const to = Date.now();
            if (to - from >= shortestMilliseconds) {
                this.standstills.push({ from, to });
            }
            await pause(pauseMilliseconds);
        }
        await file.close();
        await rm(own, { recursive: true });
    }
}
