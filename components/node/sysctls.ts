import { isGlob } from "../../config/values/sysctls";
import { nodeNameOf } from "../machine/machine";
import type { Values } from "../machine/remoteScript";
import type { JoiningArgs } from "./context";

type Sysctls = JoiningArgs["context"]["sysctls"];

export function hasSysctlNames({ context }: JoiningArgs): boolean {
    return namesOf(context.sysctls).length > 0;
}

export function hasSysctlGlobs({ context }: JoiningArgs): boolean {
    return globsOf(context.sysctls).length > 0;
}

/** Variables for set-sysctls.sh, which sets the parameters with exact names. */
export function sysctlValues({ machine, context: { sysctls } }: JoiningArgs): Values {
    return { NODE: nodeNameOf(machine), PARAMETERS: linesOf(sysctls, namesOf(sysctls)), PREPARED: "" };
}

/** Variables for set-sysctl-globs.sh, which sets the parameters whose names have wildcards. */
export function sysctlGlobValues({ machine, context: { sysctls } }: JoiningArgs): Values {
    const GLOBS = linesOf(sysctls, globsOf(sysctls));
    return { NODE: nodeNameOf(machine), GLOBS, EXPLICIT: namesOf(sysctls), PREPARED: "" };
}

function namesOf(sysctls: Sysctls): string[] {
    return Object.keys(sysctls).filter((name) => !isGlob(name));
}

function globsOf(sysctls: Sysctls): string[] {
    return Object.keys(sysctls).filter(isGlob);
}

function linesOf(sysctls: Sysctls, names: readonly string[]): string[] {
    return names.map((name) => `${name}=${sysctls[name] ?? ""}`);
}
