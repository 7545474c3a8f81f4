import { checkHealth } from "../../cli/health/checkHealth";
import type { Registration } from "../../cli/health/nodeObject";
import type { LiveObject, Fields } from "../../cli/health/objectEdits";
import type { Observation } from "../../cli/health/observation";
import { defaultLimits } from "../../cli/health/rules/rule";
import type { Described } from "../../cli/stack/described";
import type { Inventory } from "../../cli/stack/inventory";
import { describedCluster, healthyNodes, seenCluster, type Differences } from "./seenCluster";

export function inventoryWith(fields: Partial<Inventory>): Pick<Described, "inventory"> {
    return {
        inventory: {
            objects: [],
            nodes: new Map(),
            sysctls: {},
            serial: 1,
            digest: "d",
            claims: ["none"],
            urnOf: () => undefined,
            ...fields,
        },
    };
}

/** The findings for a cluster with these differences, as lines of `SEVERITY SUBJECT: WHAT [FIXES]`. */
export function diagnose(
    {
        objects = { value: new Map() },
        risks = { value: [] },
        ...differences
    }: Differences & Pick<Observation, "objects" | "risks">,
    more: Partial<Described> = {},
    limits = defaultLimits,
): string {
    const described = { ...describedCluster(), ...more };
    return checkHealth(described, { ...seenCluster(described, differences), objects, risks }, limits)
        .map(
            ({ severity, subject, what, fixes = [] }) =>
                `${severity} ${subject}: ${what} [${fixes.map((fix) => Object.values(fix).join(" ")).join(", ")}]`,
        )
        .join("\n");
}

export function withNode(name: string, fields: Partial<Registration>): Differences {
    const registration = { labels: {}, taints: [], hasIdentity: true, podSubnet: undefined, ...fields };
    return {
        api: healthyNodes(describedCluster()).map((node) => (node.name === name ? { ...node, registration } : node)),
    };
}

/** An object in which `manager` last wrote the field at this dotted path. */
export function editedBy(manager: string, field: string, annotations: Record<string, string> = {}): LiveObject {
    const fieldsV1 = field.split(".").reduceRight<Fields>((below, key) => ({ [`f:${key}`]: below }), {});
    return { metadata: { annotations, managedFields: [{ manager, fieldsV1 }] } };
}
