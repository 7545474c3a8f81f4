import { setTimeout } from "node:timers/promises";
import { messageOf } from "../../../config/values/readers";
import { callApi, patchObject } from "../../health/askApi";
import { askMachine } from "../../health/askMachine";
import { etcdMember } from "../../health/etcdMember";
import type { Fix } from "../../health/fix";
import { valueOf } from "../../health/result";
import { requiredSettings } from "../../health/rules/labels";
import { ReportedError } from "../../stack/command";
import { type Etcd, freeEtcd } from "./freeEtcd";
import { type LiveNode, nodePatch } from "./patches";
import { describeFix } from "./plan";
import { rerunSteps } from "./rerunSteps";
import { actOn, machineNamed, type Target } from "./target";

/**
 * Applies the fixes in order, and returns whether all succeeded. Continues after a failure, since a later fix may
 * remove its cause.
 */
export async function applyFixes(fixes: readonly Fix[], target: Target): Promise<boolean> {
    const failures: unknown[] = [];
    const report = (error: unknown): void => {
        failures.push(error);
        target.say(error instanceof ReportedError ? "pulumi up failed" : messageOf(error));
    };
    for (const fix of fixes) {
        if (fix.kind !== "object" && fix.kind !== "step") {
            target.say(`Repairing: ${describeFix(fix)}`);
            await applyDirectly(fix, target).catch(report);
        }
    }
    const steps = fixes.flatMap((fix) => (fix.kind === "step" ? fix.name : []));
    const paths = fixes.flatMap((fix) => (fix.kind === "object" ? fix.path : []));
    if (steps.length > 0) {
        await rerunSteps(steps, paths, target).catch(report);
    }
    return failures.length === 0;
}

function applyDirectly(fix: Exclude<Fix, { kind: "object" | "step" }>, target: Target): Promise<unknown> {
    const { described, access } = target;
    switch (fix.kind) {
        case "machine":
            return actOn(machineNamed(described, fix.machine), fix.action, fix.target);
        case "etcd":
            return freeEtcd(etcdOf(target));
        case "node":
            return patchObject(access, `/api/v1/nodes/${fix.machine}`, (node) =>
                nodePatch(requiredSettings(described, machineNamed(described, fix.machine)), node as LiveNode),
            );
        case "pod":
            return callApi(access, `/api/v1/namespaces/${fix.namespace}/pods/${fix.name}`, "DELETE");
    }
}

function etcdOf({ described, say }: Target): Etcd {
    return {
        members: () =>
            Promise.all(
                described.etcdMembers.map(async (name) => {
                    const report = valueOf(await askMachine(machineNamed(described, name)));
                    return { name, ...etcdMember(report?.etcd ?? { error: "status unavailable over SSH" }) };
                }),
            ),
        act(name, action) {
            say(`  ${name}: ${action}`);
            return actOn(machineNamed(described, name), action);
        },
        pause: () => setTimeout(3000),
    };
}
