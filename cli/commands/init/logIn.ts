/* Finds out, with the user's ssh, which host key each server has and which of the user's keys it accepts. */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { isatty } from "node:tty";
import { isConfirmed } from "../../stack/confirm";
import type { LoginKey } from "../../stack/loginKeys";
import type { TemporaryAgent } from "../../stack/temporaryAgent";
import type { Findings } from "./findings";
import type { Route } from "./sshConfig";
import type { SshLog } from "./sshLog";
import { argumentsOf, type Attempt, fingerprintOf, proxySetting, scanHostKey, tryLogin } from "./userSsh";

export interface LoginContext {
    /** A private folder for temporary files. */
    readonly folder: string;
    readonly agent: TemporaryAgent;
    readonly acceptsHostKeys: boolean;
    readonly problems: Findings;
}

/** A login that worked. */
export interface Access extends Attempt {
    readonly label: string;
    readonly hostKey: string;
    readonly key: LoginKey;
}

interface Contact extends Attempt {
    readonly label: string;
    readonly log: Awaited<ReturnType<typeof tryLogin>>;
    /** Set once the key is trusted. */
    readonly hostKey?: string | undefined;
}

/** Logs in to the jump host, if there is one, and then to the servers. Leaves out those with a problem. */
export async function logIn(
    routes: readonly Route[],
    context: LoginContext,
): Promise<{ jump: Access | undefined; servers: Access[] }> {
    const jumps = new Map(
        routes.flatMap(({ jump }) => (jump ? [[`${jump.hostName}:${jump.port}`, jump] as const] : [])),
    );
    if (jumps.size > 1) {
        context.problems.add(
            "hostsJumpHost",
            `the servers are behind ${[...jumps.keys()].join(" and ")}; use one jump host for all`,
        );
        return { jump: undefined, servers: [] };
    }
    const [jump] = await logInToAll(
        [...jumps.values()].map((route) => ({ route, overrides: [], isJumpHost: true })),
        context,
    );
    const attempts = routes
        .filter((route) => route.jump === undefined || jump !== undefined)
        .map((route) => ({
            route,
            overrides: route.jump && jump ? [proxySetting(argumentsOf(jump))] : [],
            isJumpHost: false,
        }));
    return { jump, servers: await logInToAll(attempts, context) };
}

/** Works in rounds, so that no connection times out while the user answers a question. */
async function logInToAll(attempts: readonly Attempt[], context: LoginContext): Promise<Access[]> {
    const { problems, agent } = context;
    const labelled = attempts.map((each) => ({
        ...each,
        label: (each.isJumpHost ? "jump host " : "") + each.route.label,
    }));
    const contacted = await problems.attempt(labelled, (each) => connect(each));
    const trusted = await settleHostKeys(contacted, ({ log }) => log.trust === "unknown", context);
    const unlocked = await problems.attempt(trusted, (contact) => {
        if (!contact.log.isLoggedIn) {
            agent.add(lockedKey(contact.log));
        }
        return contact;
    });
    const loggedIn = await problems.attempt(unlocked, async (first) => {
        const contact = first.log.isLoggedIn
            ? first
            : await connect(first, [`IdentityAgent=${agent.socket}`, ...offerPem(first.log)]);
        const { isLoggedIn, hostKeys, hostKey } = contact.log;
        if (!isLoggedIn) {
            throw loginError(contact.log);
        }
        return { ...contact, hostKey: contact.hostKey ?? hostKeys.find((key) => fingerprintOf(key) === hostKey) };
    });
    const pinned = await settleHostKeys(loggedIn, ({ hostKey }) => hostKey === undefined, context);
    return problems.attempt(pinned, ({ log, hostKey = "", ...contact }) => {
        const used = log.keys.at(-1);
        if (used === undefined) {
            throw new Error("ssh logged in without a key; add your public key to authorized_keys there");
        }
        const key = { fingerprint: used.fingerprint, file: privateKeyFile(used.name), agent: contact.route.agent };
        return { ...contact, hostKey, key };
    });
}

async function connect(earlier: Omit<Contact, "log">, more: readonly string[] = []): Promise<Contact> {
    const attempt = { ...earlier, overrides: [...more, ...earlier.overrides] };
    const log = await tryLogin(attempt);
    if (log.hostKey === undefined) {
        const isForbidden = log.error.includes("administratively prohibited");
        throw new Error(
            isForbidden
                ? "the jump host refuses to forward; check AllowTcpForwarding and PermitOpen there"
                : `cannot connect: ${log.error}`,
        );
    }
    if (log.trust === "changed") {
        throw new Error(
            `its host key ${log.hostKey} is revoked, or differs from the one in known_hosts; if the server was reinstalled, remove the old key with ssh-keygen -R`,
        );
    }
    return { ...attempt, log };
}

/** Fetches the host keys of the selected contacts, and asks once about all that known_hosts does not vouch for. */
async function settleHostKeys(
    contacts: readonly Contact[],
    isSelected: (contact: Contact) => boolean,
    { folder, problems, acceptsHostKeys }: LoginContext,
): Promise<Contact[]> {
    const scanned = await problems.attempt(contacts.filter(isSelected), async (contact) => {
        const { trust, hostKey, hostKeyType, hostKeys } = contact.log;
        const { key, overrides } = await scanHostKey(contact, folder, hostKeyType);
        // If known_hosts has only an RSA key, the verified session has listed the server's other keys.
        const isKnown = trust === "known" && (fingerprintOf(key) === hostKey || hostKeys.includes(key));
        return { ...contact, hostKey: key, pinning: overrides, isKnown };
    });
    const unknown = scanned.filter(({ isKnown }) => !isKnown);
    const isAccepted = unknown.length === 0 || (await areAccepted(unknown, acceptsHostKeys));
    const settled = await problems.attempt(scanned, async (contact): Promise<Contact> => {
        if (!contact.isKnown && !isAccepted) {
            throw new Error(
                "the host key is unknown; verify it, then accept it in a terminal or with --accept-host-keys",
            );
        }
        return contact.log.isLoggedIn ? contact : connect(contact, contact.pinning);
    });
    return [...contacts.filter((contact) => !isSelected(contact)), ...settled];
}

async function areAccepted(servers: readonly Pick<Access, "label" | "hostKey">[], hasFlag: boolean): Promise<boolean> {
    const lines = servers.map(
        ({ label, hostKey }) => `${label}: ${hostKey.replace(/ .*/, "")} ${fingerprintOf(hostKey)}`,
    );
    console.error(["These host keys are not in known_hosts:", ...lines].join("\n  "));
    return hasFlag || (isatty(0) && (await isConfirmed("Type yes to trust them:", "yes")));
}

/** The file of the key that ssh could not use for lack of its passphrase. Throws if the login failed otherwise. */
function lockedKey(log: SshLog): string {
    const accepted = log.keys.filter(({ fingerprint }) => fingerprint !== undefined);
    const file = [...accepted, ...log.keys].map(({ name }) => privateKeyFile(name)).find((each) => each !== undefined);
    if (file === undefined) {
        throw loginError(log);
    }
    return file;
}

/** ssh cannot tell that a key of the agent is a PEM IdentityFile, and so would not offer it with IdentitiesOnly. */
function offerPem({ keys }: SshLog): string[] {
    return keys.every(({ fingerprint }) => fingerprint === undefined) ? ["IdentitiesOnly=no"] : [];
}

function loginError({ error }: SshLog): Error {
    return new Error(
        `cannot log in with a key (${error.replace(/@\S+:/, ":")}); check the user name, and that authorized_keys there has your key`,
    );
}

/** ssh names a key by its file, its public key's file, or the comment that an agent has for it. */
function privateKeyFile(name: string): string | undefined {
    const file = resolve(name.replace(/(-cert)?\.pub$/, ""));
    try {
        return readFileSync(file, "utf8").includes("PRIVATE KEY-----") ? file : undefined;
    } catch {
        return undefined;
    }
}
