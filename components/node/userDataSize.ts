import { createHash } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import { resolveKnown } from "../../base/resolveOutputs";
import type { ClusterConfig } from "../../config/clusterConfig";
import { autoscalingPools } from "../../config/pools";
import type { PkiFile } from "../pki/pki";
import { type JoiningContext, joiningContext } from "./context";
import { userData, userDataArgs } from "./userData";

/**
 * Throws if the user data of an auto scaling pool cannot fit EC2's limit. Call it before any resource is declared: the
 * real user data needs the CA, and an error in an output does not stop the rest of the update.
 */
export async function checkUserDataSize(config: ClusterConfig): Promise<void> {
    for (const pool of autoscalingPools(config)) {
        const args = userDataArgs({ ...pool, parameter: "", group: "", hook: "" }, minimalContext(config));
        userData(await resolveKnown(args));
    }
}

/** Has placeholders for the CA and the platform. They are smaller than real values, so a pool that fits is accepted. */
function minimalContext(config: ClusterConfig): JoiningContext {
    const endpoint = pulumi.output({ forNodes: "api:6443", forOperator: "api:6443" });
    const pem = pulumi.output(createHash("shake256", { outputLength: 256 }).digest("base64"));
    return joiningContext(
        config,
        { endpoint, kubelet: {}, kubeProxy: {}, apiServerExtraArgs: {} },
        {
            ca: () => ({ certPem: pem, bundlePem: pem, keyPem: pem, version: 1 }),
            caCertHash: pulumi.output(""),
            controlPlaneFiles: pulumi.output<Record<string, PkiFile>>({}),
        },
    );
}
