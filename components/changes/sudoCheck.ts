import type * as pulumi from "@pulumi/pulumi";
import pLimit from "p-limit";
import { throwAll } from "../../base/problems";
import type { ClusterConfig } from "../../config/clusterConfig";
import { askMachine } from "../machine/askMachine";
import { loginsAtOnce } from "../machine/login";
import { configuredConnection } from "../platforms/hosts/identity";
import { usedHosts } from "../platforms/hosts/rules";
import { readClaim } from "./newHostKeys";

const allow = "add the line `USER ALL=(ALL) NOPASSWD: ALL` to a file in /etc/sudoers.d";

/** The messages of sudo and sudo-rs. */
const causes = [
    {
        pattern: /^sudo(-rs)?: .*(password|authentication) is required/im,
        what: "sudo asks for a password",
        repair: allow,
    },
    { pattern: /not in the sudoers|may not run sudo|afraid I can't do that/i, what: "sudo is denied", repair: allow },
    { pattern: /must have a tty/, what: "sudo requires a terminal", repair: "remove requiretty from sudoers" },
    { pattern: /sudo: (command )?not found/, what: "sudo is missing", repair: "install it, even for root" },
];

/** Throws if sudo fails on any machine of `hosts`. A machine that does not answer passes: it may be booting, or dead. */
export async function requireSudo(config: ClusterConfig, opts: pulumi.InvokeOptions): Promise<void> {
    const answers = await pLimit(loginsAtOnce).map(usedHosts(config), async ([name, { user }]) => {
        const connection = configuredConnection(config, name);
        const output = connection === undefined ? "" : await askMachine(connection, readClaim, { NODE: name }, opts);
        return { login: `${user} on ${name}`, output };
    });
    throwAll("this environment", sudoProblems(answers));
}

/** One problem for each cause. */
export function sudoProblems(answers: readonly { readonly login: string; readonly output: string }[]): string[] {
    const failed = answers.filter(({ output }) => !/^claim:/m.test(output));
    return causes.flatMap(({ pattern, what, repair }) => {
        const logins = failed.filter(({ output }) => pattern.test(output)).map(({ login }) => login);
        return logins.length === 0 ? [] : [`hosts: ${what} for ${logins.join(", ")}; ${repair}`];
    });
}
