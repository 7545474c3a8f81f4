import { join } from "node:path";
import { parseDocument } from "yaml";
import { packageRoot } from "../../base/packageRoot";
import { readEnvironment } from "./ensureStack";
import { replaceFile } from "./files";
import { stackText } from "./settings";
import { makeStackFolder, type Stack } from "./stack";

/** Whether the stack's configuration turns the policy pack on. */
export function hasPolicies(stack: Stack): boolean {
    return parseDocument(stackText(stack)).hasIn(["config", "kubeadm-policy:levels"]);
}

/** The flags that apply the policy pack to an update or a preview. Empty if `args` already has a --policy-pack flag. */
export async function policyFlags(stack: Stack, args: readonly string[]): Promise<string[]> {
    await readEnvironment(stack);
    if (!hasPolicies(stack) || args.some((argument) => argument.startsWith("--policy-pack"))) {
        return [];
    }
    const { levelsIn } = await import("../../policy/levels.js");
    const levels = levelsIn(stackText(stack));
    const file = join(stack.folder, "policy.json");
    makeStackFolder(stack);
    replaceFile(file, `${JSON.stringify(levels)}\n`);
    return ["--policy-pack", join(packageRoot, "policy", "kubeadm-policy"), "--policy-pack-config", file];
}
