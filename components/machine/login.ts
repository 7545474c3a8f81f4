import * as pulumi from "@pulumi/pulumi";
import { type Connection, knownHost, loginOf } from "./machine";

/**
 * The values that ssh.sh requires to reach a machine from the operator's computer. `OVER` is the bastion. An empty
 * `LOGIN_KEY` selects the operator's SSH agent.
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
