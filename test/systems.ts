/*
 * `npm run test:systems`: runs tests with the programs of newer Debian releases, as an ordinary user.
 * Arguments: the releases, by default all; `--quick` for only the tests that log in with OpenSSH or call npm.
 */
import { statSync } from "node:fs";
import { parseArgs } from "node:util";
import { execa } from "execa";
import { messageOf } from "../config/values/readers";
import { DebianSystem, type Suite, suites } from "./support/systems/debianSystem";

const logins = ["login", "sshAgent"].map((name) => `test/components/machine/${name}.sh.test.ts`);
const contract = ["connection", "copyToRemote", "localCommand", "remoteCommand"].map(
    (name) => `test/contract/${name}.test.ts`,
);
const quick = [["test", ...logins, "test/scripts/npmFlags.test.ts"]];
const full = [
    ["run", "test:machines"],
    ["run", "test:commands"],
    ["run", "test:contract", ...contract],
];

const versions = 'echo "$(ssh -V 2>&1), bash $BASH_VERSION, Node $(node --version), npm $(npm --version)"';

async function main(): Promise<void> {
    // Mocha only warns of a missing file.
    [...logins, ...contract].forEach((file) => statSync(file));
    const { values, positionals } = parseArgs({
        options: { quick: { type: "boolean" }, online: { type: "boolean" }, offline: { type: "boolean" } },
        allowPositionals: true,
    });
    const unknown = positionals.filter((name) => !suites.some((suite) => suite === name));
    if (unknown.length > 0) {
        throw new Error(`unknown release ${unknown.join(", ")}; use ${suites.join(" or ")}`);
    }
    const failures: string[] = [];
    for (const suite of suites.filter((name) => positionals.length === 0 || positionals.includes(name))) {
        failures.push(...(await test(suite, values.quick === true ? quick : full)));
    }
    if (failures.length > 0) {
        throw new Error(failures.join("\n"));
    }
}

/** Runs npm with each list of arguments, and returns a line for each failure. */
async function test(suite: Suite, runs: readonly (readonly string[])[]): Promise<string[]> {
    const system = await DebianSystem.create(suite);
    const failures: string[] = [];
    try {
        const { stdout: plugin } = await execa("which", ["pulumi-resource-command"], { reject: false });
        if (plugin !== "") {
            await system.copy(plugin, "bin/pulumi-resource-command");
        }
        console.log(`== Debian ${suite}: ${(await execa(...system.commandLine("bash", "-c", versions))).stdout}`);
        for (const args of runs) {
            const { failed } = await execa(...system.commandLine("npm", ...args), { stdio: "inherit", reject: false });
            failures.push(...(failed ? [`failed in Debian ${suite}: npm ${args.join(" ")}`] : []));
        }
    } finally {
        system.remove();
    }
    return failures;
}

main().catch((error: unknown) => {
    console.error(messageOf(error));
    process.exitCode = 1;
});
