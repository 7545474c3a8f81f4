import { createReadStream } from "node:fs";
import { yamlDocument } from "../../../base/yamlDocument";
import { projectName } from "../../../config/projectName";
import { messageOf } from "../../../config/values/readers";
import { type Conversion, convert, type FieldNote } from "../../setup/import/convert";
import { parseDocuments, type SourceDocument } from "../../setup/import/documents";
import { decodeText } from "../../stack/files";

const maxMebibytes = 4;

/** Converts the files, prints the result, and returns the exit code. */
export async function runImport(files: readonly string[], { json }: { readonly json?: true }): Promise<number> {
    const documents: SourceDocument[] = [];
    for (const file of files) {
        try {
            documents.push(...parseDocuments(await readText(file)));
        } catch (error) {
            throw new Error(`${file}: ${messageOf(error)}`);
        }
    }
    const conversion = convert(documents);
    if (json) {
        console.log(JSON.stringify(conversion, undefined, 2));
    } else {
        process.stdout.write(stackFile(conversion));
        process.stderr.write(report(conversion));
    }
    return conversion.skipped.length + conversion.problems.length === 0 ? 0 : 1;
}

async function readText(file: string): Promise<string> {
    let bytes = Buffer.alloc(0);
    for await (const chunk of file === "-" ? process.stdin : createReadStream(file)) {
        bytes = Buffer.concat([bytes, chunk as Buffer]);
        if (bytes.length > maxMebibytes * 2 ** 20) {
            throw new Error(`is larger than ${maxMebibytes} MiB, so it is not a kubeadm configuration`);
        }
    }
    return decodeText(bytes);
}

function stackFile({ config }: Conversion): string {
    const entries = Object.entries(config).map(([key, value]) => [`${projectName}:${key}`, value] as const);
    return yamlDocument({ config: Object.fromEntries(entries) });
}

function report({ unneeded, notes, skipped, problems }: Conversion): string {
    const lines = (all: readonly FieldNote[]): string[] => all.map(({ field, reason }) => `${field}: ${reason}`);
    const sections = [
        ["Not needed", lines(unneeded)],
        ["Carried over, with side effects", lines(notes)],
        ["Not carried over", lines(skipped)],
        ["Correct these values, which would fail validation", problems],
    ] as const;
    return sections
        .filter(([, items]) => items.length > 0)
        .map(([title, items]) => `\n${title}:\n  ${items.join("\n  ")}\n`)
        .join("");
}
