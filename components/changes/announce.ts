import * as pulumi from "@pulumi/pulumi";
import { type Effect, effectLine } from "../../config/effects";
import { type Announcement, encodeAnnouncement, isReview } from "./announcement";

/**
 * The KubeadmCluster resource to attach a log message to; Pulumi prints the resource's name beside the message.
 * Undefined if the program has no KubeadmCluster.
 */
type Component = pulumi.Resource | undefined;

/** Logs the update's effects on running machines. An effect that loses data is a warning. */
export async function announceEffects(effects: readonly Effect[], component?: Component): Promise<void> {
    for (const effect of effects) {
        await announce({ effect }, effect.dataLost === undefined ? "info" : "warn", effectLine(effect), component);
    }
}

/** Logs a warning. A new or changed warning does not invalidate a review saved with `npm run review`. */
export async function advise(line: string, component?: Component): Promise<void> {
    await announce({ advice: line }, "warn", line, component);
}

/**
 * Logs the results of checking the configured mirrors. Missing files and images cause only warnings: a machine may
 * already have the files, and may pull the images from upstream.
 */
export async function adviseOfMirrors(
    { missing, unchecked }: Readonly<Record<"missing" | "unchecked", readonly string[]>>,
    component?: Component,
): Promise<void> {
    for (const line of missing) {
        await advise(line, component);
    }
    for (const line of unchecked) {
        await announce({ advice: line }, "info", line, component);
    }
}

function announce(
    announcement: Announcement,
    level: "info" | "warn",
    line: string,
    component: Component,
): Promise<void> {
    return isReview()
        ? pulumi.log.info(encodeAnnouncement(announcement), component)
        : pulumi.log[level](line, component);
}
