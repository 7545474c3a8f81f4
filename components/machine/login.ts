import * as pulumi from "@pulumi/pulumi";
import { type Connection, knownHost, loginOf } from "./machine";

/** By default, sshd starts to drop connections when ten logins are in progress (MaxStartups). */
export const loginsAtOnce = 6;

/** The input variables that ssh.sh needs to reach a machine from the user's computer. */
export function loginValues(connection: Connection): Readonly<Record<string, pulumi.Input<string>>> {
    const { proxy } = connection;
    return {
        LOGIN: loginOf(connection),
        // If there is no private key, ssh uses the user's SSH agent.
        LOGIN_KEY: pulumi.output(connection.privateKey).apply((key) => key ?? ""),
        BASTION_KEY: pulumi.output(proxy?.privateKey).apply((key) => key ?? ""),
        KNOWN_HOSTS:
            proxy === undefined
                ? knownHost(connection)
                : pulumi.interpolate`${knownHost(connection)}\n${knownHost(proxy)}`,
        BASTION: proxy === undefined ? "" : loginOf(proxy),
    };
}
