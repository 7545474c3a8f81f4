import * as pulumi from "@pulumi/pulumi";
import { disableResourceStackTraces } from "./base/stackTraces";
import { parseFacts } from "./components/changes/clusterFacts";
import { HiddenOutputs, lastHiddenOutputs } from "./components/changes/hiddenOutputs";
import { lastOutputsOfStack, resourcesOfStack } from "./components/changes/lastOutputs";
import { bucketAccessOf } from "./components/etcd/s3/bucket";
import { createPlatform, platforms } from "./components/platforms/platforms";
import { readConfig, typedKeys } from "./config";
import { makeCluster } from "./components/kubeadmCluster/makeCluster";

/** The default of `Error.stackTraceLimit` in Node.js. */
const defaultStackTraceLimit = 10;

// Exit if stderr is broken, as it is after the Pulumi engine is killed. Otherwise the SDK would log each failed write
// to stderr, in an endless loop.
process.stderr.on("error", () => process.exit(1));

/** The Pulumi program: declares one cluster from the stack's configuration, and returns the stack outputs. */
export = async () => {
    // Turn off stack traces: the Pulumi SDK captures one per promise, which takes a quarter of the program's run time.
    if (Error.stackTraceLimit === defaultStackTraceLimit) {
        Error.stackTraceLimit = 0;
        disableResourceStackTraces();
    }
    const [outputs, resources] = await Promise.all([lastOutputsOfStack(), resourcesOfStack()]);
    const last = { ...lastHiddenOutputs(resources), ...outputs };
    const config = readConfig(platforms, parseFacts(last.facts));
    const { cluster, platform, facts, nodes, access, keyOutput, appsOutput } = await makeCluster({
        config,
        typedKeys: typedKeys(),
        last,
        resources,
        createPlatform,
    });
    const admin = {
        kubeconfig: cluster.kubeconfig,
        loginKey: platform.loginKey,
        ...(platform.adminKey === undefined ? {} : { adminKey: platform.adminKey }),
        access,
        ...keyOutput,
        ...(config.etcdSnapshots.to === undefined
            ? {}
            : { etcdSnapshotsBucket: pulumi.secret(bucketAccessOf(config)) }),
    };
    const isHidden = config.adminOutputs === false && (await new HiddenOutputs("admin-outputs", admin).exists);
    return {
        facts,
        controlPlaneEndpoint: cluster.controlPlaneEndpoint,
        caCertificate: cluster.caCertificate,
        caCertHash: cluster.caCertHash,
        nodes,
        certificatesEnd: cluster.certificatesEnd,
        knownHosts: platform.knownHosts,
        sshCommands: cluster.sshCommands,
        ...appsOutput,
        ...(cluster.kubeconfigs === undefined ? {} : { kubeconfigs: cluster.kubeconfigs }),
        ...(isHidden ? {} : admin),
    };
};
