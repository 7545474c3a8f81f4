import type { Effect } from "../../config/effects";

/**
 * A structured message that the Pulumi program logs as JSON during a preview. `npm run review` reads it from the log.
 */
export interface Announcement {
    readonly effect?: Effect;
    readonly advice?: string;
}

/**
 * The environment variable that `npm run review` sets for its preview. It makes the Pulumi program log each
 * `Announcement` as JSON instead of text.
 */
export const reviewEnvironment = { PULUMI_KUBEADM_REVIEW: "1" } as const;

const prefix = "pulumi-kubeadm:review ";

export function isReview(): boolean {
    return process.env["PULUMI_KUBEADM_REVIEW"] === reviewEnvironment.PULUMI_KUBEADM_REVIEW;
}

export function encodeAnnouncement(announcement: Announcement): string {
    return prefix + JSON.stringify(announcement);
}

/** Parses the log messages that `encodeAnnouncement` wrote. Throws on a damaged message instead of skipping it. */
export function announcementsIn(diagnostics: readonly { readonly message: string }[]): Announcement[] {
    return diagnostics
        .filter(({ message }) => message.startsWith(prefix))
        .map(({ message }) => JSON.parse(message.slice(prefix.length)) as Announcement);
}
