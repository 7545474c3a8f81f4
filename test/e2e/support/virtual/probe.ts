import type { LocalCluster } from "../cluster";
import { pause, waitFor } from "../command";
import { slowSeconds } from "./machine";

let probes = 0;

/**
 * Starts a pod on a node, waits until it has resolved a name and reached a Service, and returns its AppArmor profile.
 * The pod keeps running, and runs the shell command `atEnd` on SIGTERM. Its /host is the machine's /var/tmp.
 */
export async function runProbe(cluster: LocalCluster, nodeName: string, atEnd = "true"): Promise<string> {
    probes += 1;
    const name = `probe-${probes}`;
    const script = `trap '${atEnd}; exit' TERM
        until busybox nslookup kubernetes.default.svc.cluster.local && busybox nc -w 10 $KUBERNETES_SERVICE_HOST 443; do
            busybox sleep 3
        done
        echo "works with $(busybox cat /proc/self/attr/current)"
        busybox sleep 100000 & wait`;
    const image = await slowly("the API", () => cluster.imageWithShell());
    const command = ["/bin/busybox", "sh", "-c", script];
    const spec = {
        nodeName,
        restartPolicy: "Never",
        tolerations: [{ operator: "Exists" }],
        terminationGracePeriodSeconds: 60,
        containers: [{ name, image, command, volumeMounts: [{ name: "host", mountPath: "/host" }] }],
        volumes: [{ name: "host", hostPath: { path: "/var/tmp" } }],
    };
    const pod = { apiVersion: "v1", kind: "Pod", metadata: { name }, spec };
    await slowly(name, () => cluster.kubectl(["apply", "--validate=false", "--filename", "-"], pod));
    return slowly(
        `${name} on ${nodeName}`,
        async () => /^works with (.*)/m.exec(await cluster.kubectl(["logs", name]))?.[1],
    );
}

/** Polls only every 10 s, because each request takes scarce CPU time from an emulated machine. */
function slowly<T>(what: string, check: () => Promise<T | undefined>): Promise<T> {
    return waitFor(what, slowSeconds, () => pause(10_000).then(check));
}
