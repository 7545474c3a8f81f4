import * as pulumi from "@pulumi/pulumi";
import { RemoteScript } from "../../machine/remoteScript";
import { type Embedded, Script } from "../../machine/script";
import type { Machine } from "../../machine/machine";

const joinToken = new Script("components/platforms/aws/join-token.sh", "aws-api.sh", "bootstrap-token.sh");
const installJoinToken = new Script("components/platforms/aws/install-join-token.sh", "timer.sh");

/**
 * The lifetime of a join token. It is twice the 30-minute publishing interval, so the current token stays valid for a
 * while if publishing the next one fails.
 */
const tokenMinutes = 60;

/** A control plane that publishes join tokens. */
export type TokenPublisher = Pick<Machine, "name" | "connection" | "identity" | "surges">;

/** Renders the script that creates a join token on a control plane and writes it to an SSM parameter. */
export function joinTokenProgram(node: string, parameter: string): Embedded {
    const values = { NODE: node, PARAMETER: parameter, TOKEN_MINUTES: tokenMinutes };
    return { text: `#!/usr/bin/env bash\n${joinToken.render(values)}`.trimEnd(), intent: joinToken.intent(values) };
}

/**
 * Installs a systemd timer on a control plane to publish join tokens for autoscaling instances. Publishing starts once
 * the control plane has joined the cluster. If `parameter` is undefined, removes the timer instead.
 */
export function publishJoinTokens(
    { name, connection, identity, surges = false }: TokenPublisher,
    parameter: string | undefined,
    opts: pulumi.CustomResourceOptions,
): RemoteScript {
    const program = parameter === undefined ? "" : joinTokenProgram(name, parameter);
    return new RemoteScript(
        `${name}-join-token`,
        {
            connection,
            identity,
            surges,
            script: installJoinToken,
            values: { NODE: name, JOIN_TOKEN: program },
            limitSeconds: 120,
            onUpdate: "run",
        },
        opts,
    );
}
