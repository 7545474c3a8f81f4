import { Resource } from "@pulumi/pulumi";

/** Has the SDK register resources without the stack trace that it otherwise parses for each, and has the state keep. */
export function leaveOutCallSites(): void {
    // It has no setting for that, and its types leave the method out.
    Object.assign(Resource, { callsites: () => [] });
}
