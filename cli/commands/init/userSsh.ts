/* Runs ssh with the user's configuration, but without prompts and without writing to the user's files. */
import { createHash, randomUUID } from "node:crypto";
import { join } from "node:path";
import { execa } from "execa";
import { quote } from "../../../components/machine/script";
import { hostKeyProblem } from "../../../config/values/ssh";
import { readIfPresent } from "../../stack/files";
import type { Route } from "./sshConfig";
import { parseSshLog, type SshLog } from "./sshLog";

/** A way to run ssh. */
export interface Attempt {
    readonly route: Route;
    /** Settings that override the user's, as `Name=value`. */
    readonly overrides: readonly string[];
    readonly isJumpHost: boolean;
}

const limitSeconds = 60;

const fixedSettings = [
    ...["BatchMode=yes", "PreferredAuthentications=publickey", "ConnectTimeout=20", "FingerprintHash=sha256"],
    ...["StrictHostKeyChecking=yes", "NoHostAuthenticationForLocalhost=no", "UpdateHostKeys=no", "CheckHostIP=no"],
    ...["ControlPath=none", "AddKeysToAgent=no", "RemoteCommand=none", "PermitLocalCommand=no"],
    ...["ClearAllForwardings=yes", "ForwardAgent=no", "ForwardX11=no"],
];

/** Tries to log in, and reads the server's public host keys. A jump host may have no shell, so nothing runs there. */
export async function tryLogin(attempt: Attempt): Promise<SshLog & { readonly hostKeys: readonly string[] }> {
    const args = attempt.isJumpHost
        ? ["-N", ...argumentsOf(attempt)]
        : [...argumentsOf(attempt), "cat /etc/ssh/ssh_host_ed25519_key.pub /etc/ssh/ssh_host_ecdsa_key.pub"];
    const ssh = execa("ssh", ["-v", ...args], { stdin: "ignore", reject: false, timeout: limitSeconds * 1000 });
    let log = "";
    ssh.stderr.on("data", (chunk: Buffer) => {
        log += chunk.toString();
        if (attempt.isJumpHost && parseSshLog(log).isLoggedIn) {
            // ssh can miss a SIGTERM while it sets up its main loop.
            ssh.kill("SIGKILL");
        }
    });
    const { stdout, stderr } = await ssh;
    return { ...parseSshLog(stderr), hostKeys: hostKeysIn(stdout) };
}

/**
 * Fetches an unverified ed25519 or ecdsa host key without logging in, of the type `preferred` if possible.
 * `overrides` make ssh trust that key alone.
 */
export async function scanHostKey(
    attempt: Attempt,
    folder: string,
    preferred = "",
): Promise<{ key: string; overrides: string[] }> {
    const file = join(folder, randomUUID());
    const types = ["ssh-ed25519", ...[256, 384, 521].map((bits) => `ecdsa-sha2-nistp${bits}`)];
    const overrides = [
        knownHostsSetting(file),
        "GlobalKnownHostsFile=/dev/null",
        // Under this name, neither DNS nor a KnownHostsCommand knows the key already.
        "HostKeyAlias=pulumi-kubeadm.invalid",
        "VerifyHostKeyDNS=no",
        `HostKeyAlgorithms=${types.find((type) => preferred.startsWith(type)) ?? types.join()}`,
    ];
    const scanning = ["StrictHostKeyChecking=accept-new", "PubkeyAuthentication=no"];
    const { error } = await tryLogin({
        route: attempt.route,
        isJumpHost: true,
        overrides: [...scanning, ...overrides, ...attempt.overrides],
    });
    const [key] = hostKeysIn(readIfPresent(file));
    if (key === undefined) {
        throw new Error(
            error.includes("no matching host key type")
                ? "has neither an ed25519 nor an ecdsa host key; run ssh-keygen -A there, and restart sshd"
                : error,
        );
    }
    return { key, overrides };
}

/** The setting that connects through a jump host. Unlike ProxyJump, it passes options on to the jump host's ssh. */
export function proxySetting(args: readonly string[]): string {
    return `ProxyCommand=ssh -o LogLevel=INFO -W '[%h]:%p' ${args.map(quote).join(" ").replaceAll("%", "%%")}`;
}

export function knownHostsSetting(file: string): string {
    return `UserKnownHostsFile="${file.replaceAll("%", "%%")}"`;
}

/** ssh takes the first value of each setting. It refuses -J beside a ProxyCommand, and -q would hide its log. */
export function argumentsOf({ route, overrides }: Attempt): string[] {
    const flags = route.flags.filter((word, index, all) => !/^-(J|q$)/.test(word) && all[index - 1] !== "-J");
    return ["-T", ...[...overrides, ...fixedSettings].flatMap((each) => ["-o", each]), ...flags, "--", route.host];
}

/** The fingerprint of "TYPE KEY", as ssh prints it. */
export function fingerprintOf(key: string): string {
    const hash = createHash("sha256").update(key.split(" ")[1] ?? "", "base64");
    return `SHA256:${hash.digest("base64").replace(/=+$/, "")}`;
}

function hostKeysIn(text: string): string[] {
    return (text.match(/(ssh|ecdsa)-[\w-]+ AAAA\S+/g) ?? []).filter((key) => hostKeyProblem(key, "") === undefined);
}
