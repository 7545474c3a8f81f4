import { homedir } from "node:os";
import { basename, resolve } from "node:path";
import { capture } from "../../stack/process";
import { sshIsMissing } from "../../stack/ssh";
import { type Destination, flag, parseDestination, splitWords } from "./server";

/** A destination, and what the user's SSH configuration makes of it. */
export interface Route extends Destination {
    readonly hostName: string;
    readonly port: number;
    readonly user: string;
    /** The socket that `IdentityAgent` names. */
    readonly agent: string | undefined;
    readonly jump: Route | undefined;
}

/** The flags of ssh that take a value. */
const withValue = "BbcDEeFIiJLlmOoPpQRSWw";

/** Asks `ssh -G` how it would reach a destination. Connects to nothing. */
export async function resolveRoute(destination: Destination, configFile?: string, isJump = false): Promise<Route> {
    const flags = [...flag("-F", configFile), ...destination.flags];
    const { exitCode, stdout, stderr } = await capture("ssh", ["-G", "-T", ...flags, "--", destination.host]);
    if (exitCode !== 0) {
        throw new Error(exitCode === 127 ? sshIsMissing : stderr.trim().replaceAll(/\s*\n/g, "; "));
    }
    const option = (name: string): string | undefined => new RegExp(`^${name} (?!none$)(.*)`, "m").exec(stdout)?.[1];
    const [hostName = "", user = "", agent] = ["hostname", "user", "identityagent"].map(option);
    const [proxyJump, proxyCommand] = ["proxyjump", "proxycommand"].map((name) => option(name)?.replaceAll("%r", user));
    const jump = jumpHostOf(proxyJump, proxyCommand);
    if (isJump && jump !== undefined) {
        throw new Error(`the jump host ${destination.label} is behind ${jump.label}; only one jump host is supported`);
    }
    // As in Kubespray, the key that an inventory names is offered to the jump host too.
    const keys = flags.flatMap((word, index) => (word === "-i" ? flag(word, flags[index + 1]) : []));
    return {
        ...destination,
        flags,
        hostName,
        user,
        port: Number(option("port")),
        agent: agent === undefined ? undefined : agentSocket(agent),
        jump: jump && (await resolveRoute({ ...jump, flags: [...jump.flags, ...keys] }, configFile, true)),
    };
}

/** The jump host in the values of ProxyJump and ProxyCommand. Throws if `hostsJumpHost` cannot do the same. */
export function jumpHostOf(proxyJump?: string, proxyCommand?: string): Destination | undefined {
    if (proxyJump?.includes(",") === true) {
        throw new Error(`ProxyJump ${proxyJump} has several hops; only one jump host is supported`);
    }
    if (proxyCommand === undefined) {
        return proxyJump === undefined ? undefined : parseDestination(proxyJump);
    }
    const line = proxyCommand.replace(/^exec\s+/, "").replace(/\s2>\s*\/dev\/null/, "");
    const [program = "", ...words] = splitWords(line).map((word) =>
        word.replace(/^(~|\$HOME|\$\{HOME\})(?=\/)/, homedir),
    );
    const { options, operands } = parseArguments(words);
    const [host, ...command] = operands;
    const forwards =
        options.some(([name, value]) => name === "-W" && /^\[?%h\]?:%p$/.test(value)) ||
        /^(exec )?\S*(nc|ncat|netcat)( -[qw] ?\d+)* %h %p$/.test(command.join(" "));
    if (basename(program) !== "ssh" || host === undefined || !forwards) {
        throw new Error(`ProxyCommand with ${program} is supported only as ssh -W %h:%p JUMP-HOST; or use ProxyJump`);
    }
    const jump = parseDestination(host);
    return { ...jump, flags: [...jump.flags, ...options.filter(([name]) => name !== "-W").flat()] };
}

/** Splits ssh's arguments into the options that have a value, and the destination with its command. */
function parseArguments(words: readonly string[]): { options: [string, string][]; operands: string[] } {
    const [rest, options, operands]: [string[], [string, string][], string[]] = [[...words], [], []];
    for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
        const [, letter, value] = new RegExp(`^-[^${withValue}]*([${withValue}])(.+)?`).exec(word) ?? [];
        if (operands.length > 1 || !word.startsWith("-")) {
            operands.push(word);
        } else if (letter !== undefined) {
            options.push([`-${letter}`, value ?? rest.shift() ?? ""]);
        }
    }
    return { options, operands };
}

function agentSocket(value: string): string | undefined {
    if (value === "SSH_AUTH_SOCK") {
        return undefined;
    }
    return value.startsWith("$") ? process.env[value.slice(1)] : resolve(value.replace(/^~(?=\/)/, homedir));
}
