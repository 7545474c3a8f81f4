import type { Finding } from "../finding";
import { repairedBy, rerun } from "../fix";
import { isUp } from "../report";
import { reportOf } from "../observation";
import type { Rule } from "./rule";

/** Reports load balancer backends that are down, missing or unexpected. */
export const loadBalancerRule: Rule = ({ machines }, seen) => {
    const controlPlanes = machines.filter(({ role }) => role === "control-plane").map(({ name }) => name);
    return machines
        .filter(({ role }) => role === "load-balancer")
        .flatMap((machine): Finding[] => {
            const subject = machine.name;
            const report = reportOf(seen, subject);
            if (
                report === undefined ||
                report.problems.length > 0 ||
                report.services.some(({ state }) => state !== "active")
            ) {
                return [];
            }
            const finding = { severity: "wrong", section: "load balancers", subject } as const;
            const down = report.backends
                .filter((backend) => controlPlanes.includes(backend.name) && !isUp(backend))
                .map(({ name, state, check }) => ({
                    ...finding,
                    what: `does not route to ${name}: ${state}${check === "" ? "" : `, ${check}`}`,
                    repair: `check the API server on ${name}, and make sure that the load balancer can reach it on port 6443`,
                }));
            const names = report.backends.map(({ name }) => name);
            const missing = controlPlanes
                .filter((name) => !names.includes(name))
                .map((name) => ({
                    ...finding,
                    what: `has no backend for the control plane ${name}`,
                    ...repairedBy([rerun(machine, "settle")]),
                }));
            const unexpected = names
                .filter((name) => !controlPlanes.includes(name))
                .map((name) => ({
                    ...finding,
                    what: `routes to ${name}, which is not a configured control plane`,
                    ...repairedBy([rerun(machine, "settle")]),
                }));
            return [...down, ...missing, ...unexpected];
        });
};
