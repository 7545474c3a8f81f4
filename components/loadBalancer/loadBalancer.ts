import * as pulumi from "@pulumi/pulumi";
import type { HaproxySettings } from "../../config/values/haproxy";
import { type Backend, haproxyCaFile, haproxyConfig } from "./haproxyConfig";
import { type Machine, nodeNameOf } from "../machine/machine";
import { RemoteScript } from "../machine/remoteScript";
import { Script } from "../machine/script";
import type { HttpProxy } from "../machine/httpProxy";

const installHaproxy = new Script("components/loadBalancer/install-haproxy.sh", "packages.sh", "drift.sh", "edits.sh");

export interface LoadBalancerArgs {
    readonly machine: Machine;
    readonly controlPlanes: readonly Machine[];
    /** The cluster's CA certificate as PEM. HAProxy's health checks use it to verify the API servers' certificates. */
    readonly caCertificate: pulumi.Input<string>;
    /** Extra lines for haproxy.cfg. */
    readonly settings: HaproxySettings;
    readonly hasHealthEndpoint: boolean;
    /** The nodes that receive HTTP and HTTPS traffic, and the connection limit per port. Undefined without Traefik. */
    readonly ingress?: { readonly nodes: readonly Machine[]; readonly maxConnections: number } | undefined;
    /** The proxy for installing packages. */
    readonly httpProxy?: HttpProxy | undefined;
}

/** HAProxy in TCP mode in front of the API servers and the ingress controller. */
export class LoadBalancer extends pulumi.ComponentResource {
    constructor(name: string, args: LoadBalancerArgs, opts?: pulumi.ComponentResourceOptions) {
        const config = haproxyConfigOf(args);
        super("kubeadm:index:LoadBalancer", name, { "haproxy.cfg": config }, opts);

        new RemoteScript(
            `${name}-haproxy`,
            {
                connection: args.machine.connection,
                script: installHaproxy,
                values: {
                    NODE: args.machine.name,
                    HAPROXY_CONFIG: config,
                    CA_CERTIFICATE: args.caCertificate,
                    CA_FILE: haproxyCaFile,
                },
                httpProxy: args.httpProxy,
                limitSeconds: 900,
                identity: args.machine.identity,
                onUpdate: "run",
            },
            { parent: this },
        );
        this.registerOutputs();
    }
}

function haproxyConfigOf({
    controlPlanes,
    ingress,
    settings,
    hasHealthEndpoint,
}: LoadBalancerArgs): pulumi.Output<string> {
    const backendsOf = (machines: readonly Machine[]): pulumi.Output<readonly Backend[]> =>
        pulumi.output(machines.map((machine) => ({ name: nodeNameOf(machine), address: machine.address })));
    return pulumi
        .all([backendsOf(controlPlanes), backendsOf(ingress?.nodes ?? [])])
        .apply(([backends, nodes]) =>
            haproxyConfig({ backends, settings, hasHealthEndpoint, ingress: ingress && { ...ingress, nodes } }),
        );
}
