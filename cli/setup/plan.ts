import { cacheFolder } from "../stack/files";
import type { StackSummary } from "../stack/summary";
import { costOf } from "./costs";
import { planPlatform } from "./platform";
import { say } from "./progress";
import type { Source } from "./source";
import { planToolchain } from "./toolchain";

/** What must be downloaded or built before a stack can be updated. */
export interface Plan {
    /** The names of the downloads and builds to run. costs.ts estimates the time and size of each. */
    readonly work: readonly string[];
    /** Why some of the software cannot be downloaded or built. */
    readonly problems: readonly string[];
}

/** Finds the software that is missing. Changes nothing. */
export async function planWork(source: Source, summary: StackSummary): Promise<Plan> {
    const parts = (await Promise.all([planToolchain(source), planPlatform(source, summary)])).flat();
    return {
        work: parts.flatMap(({ work }) => work),
        problems: [...new Set(parts.flatMap(({ problems }) => problems))],
    };
}

/** Prints the estimated download size, disk usage and duration, unless there is nothing to download or build. */
export function announcePlan({ work }: Plan): void {
    if (work.length === 0) {
        return;
    }
    const { downloadMegabytes, diskMegabytes } = costOf(work);
    const minutes = Math.ceil(costOf([...work, "cluster"]).seconds / 60);
    say(
        `Some software is not cached yet. Setup downloads about ${gigabytes(downloadMegabytes)}, ` +
            `needs up to ${gigabytes(diskMegabytes)} of disk and takes about ${minutes} min. ` +
            `If it is interrupted, the next run resumes it. Later runs reuse the software in ${cacheFolder()}.`,
    );
}

function gigabytes(megabytes: number): string {
    return `${(Math.round(megabytes / 100) / 10).toFixed(1)} GB`;
}
