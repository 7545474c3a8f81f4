import type * as pulumi from "@pulumi/pulumi";
import { type Downloads, downloadValues } from "./downloads";
import type { Machine } from "./machine";
import { RemoteScript } from "./remoteScript";
import type { Script } from "./script";

/** Installs kubectl or etcdctl on the admin machine: the host from which scripts manage the cluster. */
export function installOnAdmin(
    name: string,
    script: Script,
    context: Downloads & { readonly admin: Machine },
    opts: pulumi.CustomResourceOptions,
): RemoteScript {
    const { admin } = context;
    return new RemoteScript(
        name,
        {
            connection: admin.connection,
            identity: admin.identity,
            script,
            values: { NODE: admin.name, ...downloadValues(context) },
            httpProxy: context.httpProxy,
            limitSeconds: 300,
            onUpdate: "run",
        },
        opts,
    );
}
