import type { CommandDefinition } from "../../stack/command";
import type { GivenOptions } from "./options";

export const mirrorCommand: CommandDefinition = {
    name: "mirror",
    summary: "populate and verify the mirrors of an air-gapped cluster",
    description:
        "Copies the files and images that the cluster needs to its file mirror and registry mirrors, then checks that nothing is missing. Images are pushed with skopeo, to the first mirror that registryMirrors lists for their registry.",
    examples: [
        ["--into /srv/www/mirror", "Add missing files and images"],
        ["--check", "Only list what is missing"],
    ],
    exitCodes: { 0: "nothing is missing", 1: "something is missing", 2: "a mirror could not be checked or filled" },
    errorCode: 2,
    configure: (command) => {
        const append = (name: string, earlier: readonly string[] = []): string[] => [...earlier, name];
        command
            .option("--into <folder>", "the folder that the mirror's web server serves")
            .option("--from <folder>", "copy from a folder filled by scripts/download-mirror.sh, not from upstream")
            .option("--architecture <name>", "architecture of the binaries: amd64 or arm64 (repeatable)", append)
            .option("--authfile <file>", "skopeo or docker credentials file for pushing; overrides registryLogins")
            .option("--check", "list what the mirrors lack, without adding anything");
    },
    run: async (stack, command) => (await import("./main.js")).mirror(stack, command.opts<GivenOptions>()),
};
