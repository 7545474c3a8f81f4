import * as pulumi from "@pulumi/pulumi";
import { isGlob } from "../../config/values/sysctls";
import type { LocalScript } from "../machine/localScript";
import { type Machine, nodeNameOf } from "../machine/machine";
import { reversibleStep } from "../machine/overSsh";
import { Script } from "../machine/script";

/** Kernel parameters by name. */
export type Sysctls = Readonly<Record<string, string>>;

const setSysctls = new Script("components/node/set-sysctls.sh");
const setSysctlGlobs = new Script("components/node/set-sysctl-globs.sh");

/** A script that sets kernel parameters, and its input variables. `suffix` is added to the Pulumi resource name. */
interface SysctlScript {
    readonly suffix: string;
    readonly script: Script;
    readonly values: Readonly<Record<string, readonly string[]>>;
}

/** The scripts needed to apply `sysctls`: one for exact parameter names, and one for names with wildcards. */
export function sysctlScripts(sysctls: Sysctls): SysctlScript[] {
    const globs = Object.keys(sysctls).filter(isGlob);
    const names = Object.keys(sysctls).filter((name) => !isGlob(name));
    const line = (name: string): string => `${name}=${sysctls[name] ?? ""}`;
    return [
        ...(names.length === 0 ? [] : [{ suffix: "", script: setSysctls, values: { PARAMETERS: names.map(line) } }]),
        ...(globs.length === 0
            ? []
            : [{ suffix: "-globs", script: setSysctlGlobs, values: { GLOBS: globs.map(line), EXPLICIT: names } }]),
    ];
}

/** Declares the resources that set kernel parameters on a machine. Deleting them restores the original values. */
export function sysctlStep(
    name: string,
    machine: Machine,
    sysctls: Sysctls,
    prepared: pulumi.CustomResource,
    opts: pulumi.CustomResourceOptions,
): LocalScript[] {
    const steps: LocalScript[] = [];
    for (const { suffix, script, values: own } of sysctlScripts(sysctls)) {
        // prepare.sh may overwrite the user's sysctls with defaults. Its resource gets a new ID on each run, so passing
        // `prepared.id` makes Pulumi set the sysctls again.
        const values = { NODE: nodeNameOf(machine), ...own, PREPARED: prepared.id };
        const inOrder = pulumi.mergeOptions(opts, { dependsOn: [prepared, ...steps] });
        // The values are not restored when the machine itself is deleted, because it may be a container that shares its
        // kernel with the remaining nodes.
        steps.push(reversibleStep(`${name}${suffix}`, { machine, script, values }, inOrder));
    }
    return steps;
}
