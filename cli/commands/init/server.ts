import { portProblem } from "../../../config/rules/addresses";

/** Something that the user's ssh can log in to. */
export interface Destination {
    /** The user's name for it, for messages. */
    readonly label: string;
    /** A host name, an address, or an alias of the SSH configuration. */
    readonly host: string;
    /** Arguments of ssh, such as `-l ops`. */
    readonly flags: readonly string[];
}

/** A server from the command line or an inventory. */
export interface Server extends Destination {
    /** The node's address, if the inventory sets one. */
    readonly address?: string | undefined;
    /** What the inventory's groups say that the server is. */
    readonly roles?: readonly ServerRole[];
}

export type ServerRole = "control-plane" | "worker" | "etcd";

/** Parses `[ssh://][user@]host[:port]`. */
export function parseDestination(text: string): Destination {
    const [, user, host, port] = /^(?:ssh:\/\/)?(?:(\w[\w.@-]*)@)?\[?(\w[\w.+-]*)\]?(?::(\d+))?\/?$/.exec(text) ?? [];
    if (host === undefined || (port !== undefined && portProblem(Number(port)) !== undefined)) {
        throw new Error(
            `${JSON.stringify(text.replace(/:[^/]*@/, ":…@"))} is not [user@]host[:port] with a host name or an IPv4 address; for example ops@10.0.0.11`,
        );
    }
    return {
        label: port === undefined ? host : `${host}:${port}`,
        host,
        flags: [...flag("-l", user), ...flag("-p", port)],
    };
}

/** A flag with its value; nothing if there is no value. */
export function flag(name: string, value: string | undefined): string[] {
    return value === undefined ? [] : [name, value];
}

/** Splits a line at spaces outside quotes, up to a comment. Expands nothing. */
export function splitWords(line: string): string[] {
    const words: string[] = line.match(/(?:"(?:\\.|[^"\\])*"|'[^']*'|\{\{.*?\}\}|\\.|\S)+/g) ?? [];
    const comment = words.findIndex((word) => word.startsWith("#"));
    return words.slice(0, comment < 0 ? undefined : comment).map((word) =>
        word.replaceAll(/"(?:\\.|[^"\\])*"|'[^']*'|\\./g, (part) => {
            if (part.startsWith("\\")) {
                return part.slice(1);
            }
            return part.startsWith("'") ? part.slice(1, -1) : part.slice(1, -1).replaceAll(/\\(["\\])/g, "$1");
        }),
    );
}
