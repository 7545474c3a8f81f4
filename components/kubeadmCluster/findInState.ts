import { parseFacts } from "../changes/clusterFacts";
import type { Resources } from "../changes/lastOutputs";
import type { LastOutputs } from "../changes/remembered";
import { hostKeyOf } from "../platforms/hosts/identity";
import { isMap } from "./values";

/** The Pulumi type of `KubeadmCluster`. */
export const componentType = "pulumi-kubeadm:index:KubeadmCluster";

/**
 * Finds a KubeadmCluster's saved outputs and child resources in the Pulumi state, by URN. If the URN is not there, the
 * component may have been renamed or moved to a new parent. It is then found by the SSH host keys of its machines.
 */
export function findInState(
    all: Resources,
    urn: string,
    hosts: unknown,
): { readonly last: LastOutputs; readonly resources: Resources } {
    const found = [urn, ...predecessors(all, hosts)].find((each) => all[each]?.outputs?.["facts"] !== undefined) ?? urn;
    const below = `${found.slice(0, found.lastIndexOf("::"))}$`;
    return {
        last: all[found]?.outputs ?? {},
        resources: Object.fromEntries(Object.entries(all).filter(([each]) => each.startsWith(below))),
    };
}

function predecessors(all: Resources, hosts: unknown): string[] {
    const machines = Object.entries(isMap(hosts) ? hosts : {});
    return Object.keys(all).filter((urn) => {
        const facts = urn.includes(`${componentType}::`) ? parseFacts(all[urn]?.outputs?.["facts"]) : undefined;
        return machines.some(([name, host]) => {
            const [known, given] = [hostKeyOf(facts ?? {}, name), isMap(host) ? host["hostKey"] : undefined];
            return known !== undefined && typeof given === "string" && given.includes(known);
        });
    });
}
