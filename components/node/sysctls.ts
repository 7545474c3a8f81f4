import * as pulumi from "@pulumi/pulumi";
import type { LocalScript } from "../machine/localScript";
import { type Machine, nodeNameOf } from "../machine/machine";
import { reversibleStep } from "../machine/overSsh";
import type { Values } from "../machine/remoteScript";
import { Script } from "../machine/script";

/** Kernel parameters by name. */
export type Sysctls = Readonly<Record<string, string>>;

export const setSysctls = new Script("components/node/set-sysctls.sh");

/** Values of set-sysctls.sh. prepare.sh sets some parameters to less, so the step follows each run of it, by its id. */
export function sysctlValues(node: pulumi.Input<string>, sysctls: Sysctls, prepared: pulumi.Input<string>): Values {
    return {
        NODE: node,
        PARAMETERS: Object.entries(sysctls).map(([name, value]) => `${name}=${value}`),
        PREPARED: prepared,
    };
}

/**
 * Sets kernel parameters on a machine, and puts them back when the key or the machine goes. Without parameters there is no such
 * step. A machine that is deleted itself needs nothing put back, and containers would put it back for each other.
 */
export function sysctlStep(
    name: string,
    machine: Machine,
    sysctls: Sysctls,
    prepared: pulumi.CustomResource,
    opts: pulumi.CustomResourceOptions,
): LocalScript[] {
    if (Object.keys(sysctls).length === 0) {
        return [];
    }
    const values = sysctlValues(nodeNameOf(machine), sysctls, prepared.id);
    const afterPrepare = pulumi.mergeOptions(opts, { dependsOn: prepared });
    return [reversibleStep(name, { machine, script: setSysctls, values }, afterPrepare)];
}
