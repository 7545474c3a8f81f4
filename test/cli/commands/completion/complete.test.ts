import assert from "node:assert/strict";
import { Command } from "commander";
import { completionCommand } from "../../../../cli/commands/completion/command";
import { complete, type Names } from "../../../../cli/commands/completion/complete";
import { logsCommand } from "../../../../cli/commands/logs/command";
import { sshCommand } from "../../../../cli/commands/ssh/command";
import { statusCommand } from "../../../../cli/commands/status/command";

describe("completion", () => {
    const program = new Command().enablePositionalOptions().option("-s, --stack <name>");
    for (const definition of [completionCommand, logsCommand, sshCommand, statusCommand]) {
        definition.configure(program.command(definition.name));
    }
    const names: Names = (kind, { stack = "dev" }) => Promise.resolve([`${kind}-${stack}`]);

    for (const [line, expected] of Object.entries({
        s: "ssh status",
        "-s ": "stacks-dev",
        "-s logs ssh ": "machines-logs",
        "--stack = prod logs a ": "machines-prod",
        "ssh a ": "",
        "status --j": "--json",
        "status --serv": "",
        "status --format p": "prometheus",
        "status --format=p": "--format=prometheus",
        "status --format = p": "prometheus",
        "logs -o ": "",
        "completion ": "bash zsh fish",
    })) {
        it(`of "${line}" is "${expected}"`, async () => {
            assert.equal((await complete(program, line.split(" "), names)).map(([word]) => word).join(" "), expected);
        });
    }
});
