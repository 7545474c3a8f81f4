import { readFileSync } from "node:fs";
import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { apiServer, apps, kubeconfig, workerAddresses } from "./cluster";

export { apiServer, kubeconfig, workers } from "./cluster";

const image = new pulumi.Config().require("image");
const port = 8080;
const nodePort = 30080;
const labels = { app: "hello" };

// Without clusterIdentifier, a rotation of the cluster's CA would replace every resource of this provider.
const provider = new kubernetes.Provider("cluster", { kubeconfig, clusterIdentifier: apiServer });

const page = new kubernetes.core.v1.ConfigMap(
    "hello",
    { data: { "index.cgi": readFileSync("page.sh", "utf8") } },
    { provider },
);

// This PVC and the Ingress below set no class, so they use the cluster's default StorageClass and IngressClass.
const data = new kubernetes.core.v1.PersistentVolumeClaim(
    "hello",
    {
        // Do not wait for the PVC to be bound, because its volume is provisioned only when a pod uses it.
        metadata: { annotations: { "pulumi.com/skipAwait": "true" } },
        spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "10Mi" } } },
    },
    { provider },
);

new kubernetes.apps.v1.Deployment(
    "hello",
    {
        spec: {
            selector: { matchLabels: labels },
            template: {
                metadata: { labels },
                spec: {
                    // busybox httpd ignores SIGTERM as PID 1, so there is no point in waiting for it to exit.
                    terminationGracePeriodSeconds: 1,
                    automountServiceAccountToken: false,
                    securityContext: { runAsNonRoot: true, runAsUser: 65534, fsGroup: 65534 },
                    containers: [
                        {
                            name: "web",
                            image,
                            command: ["/bin/busybox", "httpd", "-f", "-p", `${port}`, "-h", "/site"],
                            ports: [{ containerPort: port }],
                            readinessProbe: { tcpSocket: { port } },
                            volumeMounts: [
                                { name: "site", mountPath: "/site/cgi-bin" },
                                { name: "data", mountPath: "/data" },
                            ],
                        },
                    ],
                    volumes: [
                        { name: "site", configMap: { name: page.metadata.name, defaultMode: 0o555 } },
                        // Without a StorageClass, use an emptyDir. The visit count is then lost with the pod.
                        apps.apply(({ storageClass }) =>
                            storageClass === undefined
                                ? { name: "data", emptyDir: {} }
                                : { name: "data", persistentVolumeClaim: { claimName: data.metadata.name } },
                        ),
                    ],
                },
            },
        },
    },
    { provider, dependsOn: data },
);

/** Allows ingress to the app's pods on their HTTP port only. */
new kubernetes.networking.v1.NetworkPolicy(
    "hello",
    { spec: { podSelector: { matchLabels: labels }, policyTypes: ["Ingress"], ingress: [{ ports: [{ port }] }] } },
    { provider },
);

const service = new kubernetes.core.v1.Service(
    "hello",
    { spec: { type: "NodePort", selector: labels, ports: [{ port, nodePort }] } },
    { provider },
);

const backend = { service: { name: service.metadata.name, port: { number: port } } };
new kubernetes.networking.v1.Ingress(
    "hello",
    {
        metadata: {
            annotations: { "pulumi.com/skipAwait": apps.apply(({ httpUrl }) => String(httpUrl === undefined)) },
        },
        spec: { rules: [{ http: { paths: [{ path: "/", pathType: "Prefix", backend }] } }] },
    },
    { provider },
);

/** The app's URL. Uses the ingress if the cluster has one, and otherwise a NodePort on the first worker. */
export const url = pulumi
    .all([apps, workerAddresses])
    .apply(([{ httpUrl }, [worker]]) => httpUrl ?? `http://${worker}:${nodePort}`);
