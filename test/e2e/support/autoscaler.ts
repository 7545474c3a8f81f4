import type { LocalCluster } from "./cluster";
import { waitFor } from "./command";

/** Time allowed for metrics of a new node or pod to appear: two scrapes 15 s apart, plus a controller sync. */
export const metricsSeconds = 180;
const name = "busy";

/** Waits until a HorizontalPodAutoscaler has scaled a busy Deployment up. */
export async function autoscalerWorks(cluster: LocalCluster): Promise<void> {
    await cluster.kubectl(["apply", "--filename", "-"], busyDeployment(await cluster.imageWithShell()));
    try {
        await waitFor("a second pod", metricsSeconds, async () => {
            const replicas = "jsonpath={.status.readyReplicas}";
            return (await cluster.kubectl(["get", "deployment", name, "--output", replicas])) === "2" || undefined;
        });
    } finally {
        await cluster.kubectl(["delete", "deployment,horizontalpodautoscaler", name, "--now"]);
    }
}

/** A Deployment that uses more CPU than it requests, and an autoscaler that therefore adds a second pod. */
function busyDeployment(image: string): unknown {
    const metadata = { name, labels: { app: name } };
    const container = {
        name,
        image,
        command: ["/bin/busybox", "sh", "-c", "while true; do :; done"],
        resources: { requests: { cpu: "20m" }, limits: { cpu: "200m" } },
    };
    return {
        apiVersion: "v1",
        kind: "List",
        items: [
            {
                apiVersion: "apps/v1",
                kind: "Deployment",
                metadata,
                spec: {
                    selector: { matchLabels: metadata.labels },
                    template: { metadata, spec: { terminationGracePeriodSeconds: 0, containers: [container] } },
                },
            },
            {
                apiVersion: "autoscaling/v2",
                kind: "HorizontalPodAutoscaler",
                metadata,
                spec: {
                    scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name },
                    maxReplicas: 2,
                    metrics: [
                        {
                            type: "Resource",
                            resource: { name: "cpu", target: { type: "Utilization", averageUtilization: 100 } },
                        },
                    ],
                },
            },
        ],
    };
}
