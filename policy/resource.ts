/** A resource that Pulumi passes to the policy pack. */
export interface Resource {
    readonly type: string;
    readonly name: string;
    readonly props: Readonly<Record<string, unknown>>;
}

/** One policy of the pack. */
export interface Rule {
    readonly name: string;
    /** What the policy requires, and why. */
    readonly description: string;
    readonly enforcementLevel: "mandatory" | "advisory";
    /** Whether the rule checks the API server's flags or version. */
    readonly checksApiServer?: boolean;
    /** Lists a resource's violations, each with its fix. Empty if the resource complies. */
    readonly problems: (resource: Resource, settings: Settings) => readonly string[];
}

/** The current time and the policy configuration, which are passed to each rule. */
export interface Settings {
    readonly now: Date;
    /** Start warning this many days before the cluster's Kubernetes version reaches end of life. */
    readonly days: number;
}

/** Reads a property. Returns undefined if its value is unknown in a preview. */
export function known(props: Readonly<Record<string, unknown>>, key: string): unknown {
    try {
        return props[key];
    } catch (error) {
        if (error instanceof Error && error.message.endsWith("can't be known during preview")) {
            return undefined;
        }
        throw error;
    }
}
