import { createWriteStream } from "node:fs";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";

/** A machine that runs an etcd member. */
export interface Member {
    readonly name: string;
    /** Runs a command in the login shell, and passes its stdout to `consume`. Returns whether it succeeded. */
    readonly run: (command: string, input: string, consume: Consumer) => Promise<boolean>;
}

type Consumer = (output: AsyncIterable<Buffer>) => Promise<void>;

/** Separates a command's output from anything that the login shell prints before it. */
const marker = "output of pulumi-kubeadm backup";

/** Runs a command as root on an etcd member's machine. Returns its stdout, or undefined if it fails. */
export async function askMember(member: Member, command: readonly string[], input = ""): Promise<string | undefined> {
    let answer = "";
    const isSuccess = await run(member, command, input, async (output) => {
        answer = await text(output);
    });
    return isSuccess ? answer : undefined;
}

/** Streams a file from an etcd member to disk, since a snapshot can be several gigabytes. Returns true on success. */
export function copyFromMember(member: Member, path: string, file: string): Promise<boolean> {
    return run(member, ["cat", path], "", (output) => pipeline(output, createWriteStream(file, { mode: 0o600 })));
}

function run(member: Member, command: readonly string[], input: string, consume: Consumer): Promise<boolean> {
    const remote = `echo; echo '${marker}'; sudo --non-interactive ${command.map(quoted).join(" ")}`;
    return member.run(remote, input, (output) => consume(afterMarker(output)));
}

function quoted(word: string): string {
    return /^[\w./-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;
}

/** Skips login banners in SSH output, by dropping everything up to and including the line that contains `marker`. */
export async function* afterMarker(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    const line = `\n${marker}\n`;
    let head: Buffer | undefined = Buffer.alloc(0);
    for await (const chunk of chunks) {
        if (head === undefined) {
            yield chunk;
            continue;
        }
        head = Buffer.concat([head, chunk]);
        const index: number = head.indexOf(line);
        if (index !== -1) {
            yield head.subarray(index + line.length);
            head = undefined;
        }
    }
}
