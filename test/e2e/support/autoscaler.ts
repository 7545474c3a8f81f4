import type { LocalCluster } from "./cluster";
import { waitFor } from "./command";

/** As long as metrics take to tell of a node or pod that is new: two looks at it, 15 s apart, and a controller's own turn. */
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

/** A pod that takes more than it asks for, which has another one come. */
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
