import { join } from "node:path";
import { intentOnlyEnvironment } from "../../../components/machine/intent";
import { quote } from "../../../components/machine/script";
import { patchObject } from "../../health/askApi";
import { type LiveObject, repairingAnnotation } from "../../health/objectEdits";
import { reviewOf } from "../../review/review";
import { previewStack } from "../../review/runPreview";
import { openStack } from "../../setup/openStack";
import { displayPath, resultsFolder } from "../../stack/clusterFiles";
import { replaceFile } from "../../stack/files";
import { type OwnedObject, pathOf, stubOf } from "../../stack/ownedObjects";
import { runPulumi } from "../../stack/pulumi";
import { recoverFromKill } from "../../stack/recover";
import { takeOverPatch, withoutAnnotations } from "./patches";
import { pendingChanges } from "./pendingChanges";
import type { Target } from "./target";

/**
 * Reruns the Command resources named in `steps` with `pulumi up --replace`. A repair thus gets the same ordering, etcd
 * quorum checks and locking as a normal update. Throws if the stack has other pending changes.
 * `paths` are the REST paths of the Kubernetes objects that those Commands should restore.
 */
export async function rerunSteps(steps: readonly string[], paths: readonly string[], target: Target): Promise<void> {
    const { stack, access, described, say } = target;
    const urns = steps.flatMap((step) => described.inventory?.urnOf(step) ?? []);
    const objects = described.inventory?.objects.filter(({ path }) => paths.includes(path)) ?? [];
    if (objects.some(({ manager }) => manager === "kubeadm")) {
        // kubeadm reapplies its objects, such as CoreDNS, only if these checksum annotations are outdated or missing.
        // Remove them before the checks below: if a check fails, the user may finish the repair with `pulumi up`.
        await patchObject(access, pathOf(stubOf("ConfigMap", "kubeadm-config")), () =>
            withoutAnnotations("pulumi-kubeadm/described", "pulumi-kubeadm/addons"),
        );
    }
    say("Checking that the stack has no pending changes besides the repair.");
    await openStack(stack);
    await recoverFromKill(stack);
    await refuseOtherChanges(target, urns);
    for (const object of objects) {
        await takeOver(object, target);
    }
    const quiet = ["--suppress-outputs", "--suppress-progress"];
    await runPulumi(stack, ["up", "--yes", "--skip-preview", ...quiet, ...urns.flatMap((urn) => ["--replace", urn])]);
    for (const { path } of objects) {
        await patchObject(access, path, () => withoutAnnotations(repairingAnnotation));
    }
}

async function refuseOtherChanges({ stack }: Target, urns: readonly string[]): Promise<void> {
    // The repair runs `pulumi up --replace`, but this preview omits that flag. With the flag, every input of a replaced
    // resource would look new, even if the user changed nothing.
    const preview = await previewStack(stack, [], intentOnlyEnvironment);
    const { refused } = reviewOf(stack.name, preview);
    if (refused.length > 0 || preview.plan === undefined) {
        throw new Error(["the repair did not run pulumi up, because the preview failed:", ...refused].join("\n  "));
    }
    const pending = pendingChanges(preview);
    if (pending.length > 0) {
        const flags = urns.map((urn) => ` --replace ${quote(urn)}`).join("");
        throw new Error(
            `the repair stopped: it needs pulumi up, which would also apply pending changes to ${pending.slice(0, 3).join(", ")}${pending.length > 3 ? " and more" : ""}.\n` +
                "See them with npm run review. Revert or apply them, then rerun npm run repair.\n" +
                `If they cannot be applied to the broken cluster, apply them together with the repair: npm start --${flags}`,
        );
    }
}

function takeOver(object: OwnedObject, { stack, cluster, access, say }: Target): Promise<void> {
    const name = `edited-${new Date().toISOString()}-${object.title}.json`.replaceAll(/[^\w.-]/g, "-");
    const file = join(resultsFolder(stack, cluster), name);
    return patchObject(access, object.path, (live) => {
        replaceFile(file, JSON.stringify(live, undefined, 2));
        say(`A copy of the edited ${object.title} is in ${displayPath(stack, file)}.`);
        return takeOverPatch(object, live as LiveObject);
    });
}
