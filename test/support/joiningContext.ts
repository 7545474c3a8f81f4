import * as pulumi from "@pulumi/pulumi";
import { caCertHash } from "../../components/pki/certificates";
import { type JoiningContext, joiningContext } from "../../components/node/context";
import type { PkiFile } from "../../components/pki/pki";
import { configOf } from "./configOf";

/** The settings that all nodes share, for a cluster that is known only by its outputs. */
export interface KnownCluster {
    readonly settings: Record<string, unknown>;
    /** `host:port`. */
    readonly endpoint: string;
    /** PEM. */
    readonly caCertificate: string;
    readonly mirror: string;
}

/** The context of a node that joins a known cluster without any CA key. */
export function contextOf({ settings, endpoint, caCertificate, mirror }: KnownCluster): JoiningContext {
    const platform = {
        endpoint: pulumi.output({ forNodes: endpoint, forOperator: endpoint }),
        kubelet: { failSwapOn: false },
        kubeProxy: {},
        apiServerExtraArgs: {},
    };
    const noKey = pulumi.secret("a worker has no key of a CA");
    return joiningContext(configOf({ ...settings, mirror }), platform, {
        ca: () => ({
            certPem: pulumi.output(caCertificate),
            bundlePem: pulumi.output(caCertificate),
            keyPem: noKey,
            version: 1,
        }),
        caCertHash: pulumi.output(caCertHash(caCertificate)),
        controlPlaneFiles: pulumi.secret<Record<string, PkiFile>>({}),
    });
}
