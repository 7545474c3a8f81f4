import { mkdirSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { makeStandIns } from "./standInPlugins";

/** Sets up a folder as Pulumi's home and backend, with stand-ins for these plugins. Returns the environment. */
export function engineEnvironment(folder: string, plugins: readonly string[]): Record<string, string> {
    ["bin", "home", "state"].forEach((each) => {
        mkdirSync(join(folder, each));
    });
    // As `disableCommandLogs` of cli/stack/pulumiHome.ts does.
    writeFileSync(join(folder, "home", "logs"), "");
    makeStandIns(folder, plugins);
    return {
        PATH: [join(folder, "bin"), process.env.PATH ?? ""].join(delimiter),
        PULUMI_HOME: join(folder, "home"),
        PULUMI_BACKEND_URL: `file://${join(folder, "state")}?metadata=skip`,
        PULUMI_CONFIG_PASSPHRASE: "test",
        // Writes the state only at the end, which matters only if the engine is killed.
        PULUMI_SKIP_CHECKPOINTS: "true",
        GOGC: "400",
        AWS_STAND_IN: folder,
    };
}
