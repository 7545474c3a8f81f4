import { quoted, type Reader, text } from "./readers";

const hostKeys =
    /^(ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI[A-Za-z0-9+/]{43}|ecdsa-sha2-nistp(256|384|521) AAAAE2VjZHNhLXNoYTItbmlzdHA[A-Za-z0-9+/]{100,}={0,2})$/;

/** Extracts "<type> <key>" from a line of a .pub file or of ssh-keyscan output. */
export function hostKeyOf(line: string): string {
    const [, kind, key] = /((?:ssh|ecdsa)-\S+)\s+(\S+)/.exec(line) ?? [];
    return kind === undefined || key === undefined ? line.trim() : `${kind} ${key}`;
}

/** Validates an SSH host key. Returns the error message, or undefined if valid. */
export function hostKeyProblem(key: string, machine: string): string | undefined {
    return hostKeys.test(key)
        ? undefined
        : `"${key}" is neither an ed25519 nor an ecdsa host key; copy the key from ${machine}'s ` +
              "/etc/ssh/ssh_host_ed25519_key.pub, or in FIPS mode from ssh_host_ecdsa_key.pub";
}

/** Parses a private key for ssh: converts line endings to LF and strips a byte order mark and leading blank lines. */
export const privateKey: Reader<string> = (value) => text(value).replace(/^\s+/, "").replace(/\r\n?/g, "\n");

/**
 * Validates an SSH user name, including forms such as jane@example.com. Returns the error message, or undefined if
 * valid.
 */
export function userProblem(user: string, port = 22): string | undefined {
    // Reject shell metacharacters, because the user name becomes part of ssh's ProxyCommand.
    if (!/^\w[\w.@-]{0,255}$/.test(user)) {
        return `${quoted(user)} is not a valid user name; use a name such as admin`;
    }
    // For ports other than 22, this program passes ssh://user@host:port to ssh. That URL allows no @ in the user name.
    return user.includes("@") && port !== 22 ? `"${user}" contains @, which is supported only with port 22` : undefined;
}

/** Checks that a private key is set, well-formed and has no passphrase. Errors never include the key. */
export function privateKeyProblems(setting: string, key: string | undefined, machine: string): string[] {
    const set = `npm run pulumi -- config set --secret ${setting} < FILE`;
    if (key === undefined) {
        return [`${setting}: the SSH private key for ${machine} is missing; run ${set}`];
    }
    const [, kind = "", body = ""] = /^-----BEGIN ([A-Z ]*PRIVATE KEY)-----\r?\n(.+?)-----END/s.exec(key) ?? [];
    if (kind === "") {
        return [`${setting}: the value is not an SSH private key; run ${set}`];
    }
    // An OpenSSH private key starts with the format name, followed by the cipher name ("none" if unencrypted).
    const head = Buffer.from(body, "base64").toString("latin1");
    const isLocked = /ENCRYPTED/.test(kind + body) || (head.startsWith("openssh-key-v1") && !/^.{19}none/s.test(head));
    return isLocked
        ? [
              `${setting}: the key has a passphrase, which cannot be entered during an update; create a key without a passphrase for this cluster`,
          ]
        : [];
}
