import * as pulumi from "@pulumi/pulumi";
import { type Connection, knownHost, loginOf } from "./machine";

/**
 * The variables that ssh.sh needs to reach a machine from the user's computer. `OVER` and `OVER_KEY` hold the SSH login
 * and private key for the bastion host, if there is one. If `LOGIN_KEY` is empty, ssh uses the user's SSH agent.
 */
export function loginValues(connection: Connection): Readonly<Record<string, pulumi.Input<string>>> {
    const { proxy } = connection;
    return {
        LOGIN: loginOf(connection),
        LOGIN_KEY: pulumi.output(connection.privateKey).apply((key) => key ?? ""),
        OVER_KEY: pulumi.output(proxy?.privateKey).apply((key) => key ?? ""),
        KNOWN_HOSTS:
            proxy === undefined
                ? knownHost(connection)
                : pulumi.interpolate`${knownHost(connection)}\n${knownHost(proxy)}`,
        OVER: proxy === undefined ? "" : loginOf(proxy),
    };
}
