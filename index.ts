import * as pulumi from "@pulumi/pulumi";
import { leaveOutCallSites } from "./base/stackTraces";
import { lastOutputsOfStack } from "./changes/lastOutputs";
import { accessOf } from "./components/etcd/s3/bucket";
import { createPlatform } from "./components/platforms/platforms";
import { readConfig } from "./config";
import { makeCluster } from "./makeCluster";

/** How many lines of stack traces Node keeps when it is told nothing. */
const linesOfNode = 10;

// Nobody reads it when the engine was killed. The SDK writes there that it cannot, and of each such failure again, for ever.
process.stderr.on("error", () => process.exit(1));

/** Config in, one cluster, stack outputs. */
export = async () => {
    // The SDK keeps a stack trace of each of its promises, which is a quarter of the program's time.
    if (Error.stackTraceLimit === linesOfNode) {
        Error.stackTraceLimit = 0;
        leaveOutCallSites();
    }
    const config = readConfig();
    const last = await lastOutputsOfStack();
    const { cluster, platform, facts, keyOutput } = await makeCluster({ config, last, createPlatform });
    return {
        facts,
        kubeconfig: cluster.kubeconfig,
        controlPlaneEndpoint: cluster.controlPlaneEndpoint,
        caCertificate: cluster.caCertificate,
        caCertHash: cluster.caCertHash,
        nodes: cluster.nodes,
        certificatesEnd: cluster.certificatesEnd,
        loginKey: platform.loginKey,
        ...(platform.adminKey === undefined ? {} : { adminKey: platform.adminKey }),
        knownHosts: platform.knownHosts,
        sshCommands: cluster.sshCommands,
        ...keyOutput,
        ...(config.etcdSnapshots.to === undefined ? {} : { etcdSnapshotsBucket: pulumi.secret(accessOf(config)) }),
    };
};
