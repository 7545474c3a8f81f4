import type * as pulumi from "@pulumi/pulumi";
import { type Downloads, downloadValues } from "./downloads";
import { type Admin, isMachine } from "./peers";
import { RemoteScript } from "./remoteScript";
import type { Script } from "./script";

/** Installs kubectl or etcdctl on the admin machine, if there is one. Control planes and etcd members have theirs. */
export function installOnAdmin(
    name: string,
    script: Script,
    context: Downloads & { readonly admin: Admin },
    opts: pulumi.CustomResourceOptions,
): RemoteScript[] {
    const { admin } = context;
    if (!isMachine(admin)) {
        return [];
    }
    const installed = new RemoteScript(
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
    return [installed];
}
