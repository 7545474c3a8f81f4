import { dirname, join } from "node:path";
import { putOnPath } from "../stack/pulumiHome";
import { downloadPulumiCli, findPulumiCli } from "./pulumiCli";
import { planScript, runScript, type ScriptPlan } from "./script";
import type { Source } from "./source";

const buildToolchain = { path: "offline/build-toolchain.sh" };

/**
 * Downloads or builds the Pulumi CLI if needed, and puts it first on PATH. In online mode, Pulumi downloads the plugins
 * itself.
 */
export async function useToolchain({ mode }: Source): Promise<void> {
    if (mode === "online") {
        putOnPath((await findPulumiCli()) ?? (await downloadPulumiCli()));
    } else {
        const bin = await runScript(buildToolchain);
        putOnPath(bin);
        process.env["PULUMI_KUBEADM_PLUGINS"] = join(dirname(bin), "plugins");
        process.env["PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION"] = "1";
    }
    process.env["PULUMI_SKIP_UPDATE_CHECK"] = "1";
}

/** What `useToolchain` would download or build. */
export async function planToolchain({ mode }: Source): Promise<ScriptPlan> {
    if (mode === "offline") {
        return planScript(buildToolchain);
    }
    return { work: (await findPulumiCli()) === undefined ? ["download-pulumi"] : [], problems: [] };
}
