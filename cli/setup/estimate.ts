import { costOf } from "./costs";

/** The latest progress of a download or build. */
export interface TaskProgress {
    readonly task: string;
    /** "by-time" if the task cannot measure its progress, which is then estimated from `runningSeconds`. */
    readonly percent: number | "by-time";
    /** What the task is doing; empty before it starts and after it finishes. */
    readonly activity: string;
    readonly runningSeconds: number;
}

/** The overall progress that the user sees. */
export interface Estimate {
    readonly percent: number;
    readonly minutesLeft: number;
}

/** Updates the displayed progress estimate. The percentage never decreases and stays below 100. */
export function nextEstimate(shown: Estimate, tasks: readonly TaskProgress[], elapsedSeconds: number): Estimate {
    const total = costOf(tasks.map(({ task }) => task)).seconds;
    const finished = tasks.reduce((sum, task) => sum + finishedSeconds(task), 0);
    return {
        percent: Math.max(shown.percent, Math.floor((finished * 99) / total)),
        minutesLeft: steadyMinutes(shown.minutesLeft, secondsLeft(total, finished, elapsedSeconds)),
    };
}

function finishedSeconds({ task, percent, runningSeconds }: TaskProgress): number {
    const { seconds } = costOf([task]);
    return percent === "by-time" ? Math.min(runningSeconds, seconds * 0.9) : (seconds * percent) / 100;
}

/**
 * Estimates the seconds left from the speed so far. `total` and `finished` are the predicted durations, in seconds, of
 * all the work and of the finished part. Adding 120 s to both `elapsed` and `finished` keeps early estimates stable.
 */
export function secondsLeft(total: number, finished: number, elapsed: number): number {
    return Math.floor(((total - finished) * (elapsed + 120)) / (finished + 120));
}

/**
 * The remaining minutes to display. Values above 10 are rounded up to a multiple of 2, and values above 20 to a
 * multiple of 5. Small increases are ignored, to avoid flicker.
 */
export function steadyMinutes(shown: number, seconds: number): number {
    const exact = Math.ceil(seconds / 60);
    const step = exact > 20 ? 5 : exact > 10 ? 2 : 1;
    const minutes = Math.ceil(exact / step) * step;
    return minutes > shown && minutes <= shown + 1 + Math.floor(shown / 4) ? shown : minutes;
}

/** For example "40% done, about 9 min left: downloading kubelet". */
export function progressLine({ percent, minutesLeft }: Estimate, tasks: readonly TaskProgress[]): string {
    const activities = tasks.flatMap(({ activity }) => (activity === "" ? [] : [activity])).join(", ");
    const time = minutesLeft <= 1 ? "about a minute" : `about ${minutesLeft} min`;
    return `${percent}% done, ${time} left${activities === "" ? "" : `: ${activities}`}`;
}
