import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { readOutputs, runCommand } from "./command";
import { describedBy } from "./described";
import { exitCodes } from "./finding";
import { look } from "./look";
import { help, readOptions } from "./options";
import { page } from "./page/page";
import { type Status, statusOf } from "./status";
import { text } from "./text";

const project = join(__dirname, "..");

/** Takes the stack's name, then options, and the stack's outputs with secrets on its stdin. */
async function main([stack = "", ...args]: readonly string[]): Promise<number> {
    const options = readOptions(args);
    if (options.isHelp) {
        process.stdout.write(help);
        return exitCodes.healthy;
    }
    const outputs = await readOutputs();
    return show(statusOf(stack, describedBy(outputs), await look(outputs, options), options), options.isJson);
}

function show(status: Status, isJson: boolean): number {
    const file = join(".state", status.stack, "status.html");
    process.stdout.write(isJson ? `${JSON.stringify(status, undefined, 2)}\n` : `${text(status)}\npage: ${file}\n`);
    writeFileSync(join(project, file), page(status), { mode: 0o600 });
    return status.exitCode;
}

runCommand(main);
