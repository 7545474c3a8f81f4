import type { Server, ServerRole } from "./server";
import type { Settings } from "./settings";

/** A server with its place in the cluster. */
export interface Member extends Server {
    /** Its key in `hosts`. */
    readonly name: string;
    readonly role: ServerRole;
}

/** Decides the role of each server, and returns the keys that say so. `count` overrides the number of control planes. */
export function assignRoles(servers: readonly Server[], count?: number): { members: Member[]; settings: Settings } {
    const having = (role: ServerRole): Server[] => servers.filter(({ roles }) => roles?.includes(role));
    const etcd = having("etcd").every(({ roles }) => roles?.length === 1) ? having("etcd") : [];
    const nodes = [...new Set([...having("control-plane"), ...servers])].filter((server) => !etcd.includes(server));
    const controlPlaneNodes = count ?? (having("control-plane").length || (nodes.length < 3 ? 1 : 3));
    const [controlPlanes, workers] = [nodes.slice(0, controlPlaneNodes), nodes.slice(controlPlaneNodes)];
    // Without workers this is the default, but then the first worker would taint all control planes.
    const areAlsoWorkers =
        workers.length === 0 ||
        (having("control-plane").length > 0 && controlPlanes.every(({ roles }) => roles?.includes("worker")));
    return {
        members: [...named("control-plane", controlPlanes), ...named("worker", workers), ...named("etcd", etcd)],
        settings: {
            controlPlaneNodes,
            workerNodes: workers.length,
            ...(areAlsoWorkers ? { controlPlaneTaints: [] } : {}),
            ...(etcd.length === 0 ? {} : { etcd: "external", etcdNodes: etcd.length }),
        },
    };
}

/** Reports what the flags must still say about the control planes. */
export function roleProblems(members: readonly Member[], settings: Settings): string[] {
    const { controlPlaneNodes: count, virtualAddress, controlPlaneEndpoint } = settings;
    const nodes = members.filter(({ role }) => role !== "etcd").length;
    if (typeof count !== "number") {
        return [];
    }
    if (count > nodes) {
        return [`controlPlaneNodes: ${count} is more than the number of servers, ${nodes}`];
    }
    return [
        ...(count % 2 === 0 ? [`controlPlaneNodes: ${count} is even; choose 1, 3, 5 or 7 with --control-planes`] : []),
        ...(count > 1 && virtualAddress === undefined && controlPlaneEndpoint === undefined
            ? [
                  `controlPlaneEndpoint: ${count} control planes need a common address; add --virtual-address with an unused address in their subnet, --endpoint with your load balancer, or --control-planes 1`,
              ]
            : []),
    ];
}

function named(role: ServerRole, servers: readonly Server[]): Member[] {
    return servers.map((server, index) => ({ ...server, role, name: `${role}-${index + 1}` }));
}
