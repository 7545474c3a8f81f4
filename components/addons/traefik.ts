import { ingressHealthPath, ingressNodePorts } from "../../base/ports";
import type { KubernetesObject } from "./releases/objects";
import { builtIn, type ManifestRelease } from "./releases/release";
import { entryPoints, finishSeconds, type TraefikFlagArgs, traefikFlags } from "./traefikFlags";

export interface TraefikArgs extends TraefikFlagArgs {
    readonly image: string;
    readonly replicas: number;
}

/** The name of both the IngressClass and the GatewayClass. */
export const traefikClass = "traefik";

const labels = { "k8s-app": "pulumi-kubeadm-traefik" };
const metadata = { name: "traefik", namespace: "pulumi-kubeadm-ingress" };
const role = "pulumi-kubeadm:traefik";
const rbac = "rbac.authorization.k8s.io";
const gatewayGroup = "gateway.networking.k8s.io";

/** Traefik, exposed on fixed NodePorts. ADR 35 explains why it runs as a Deployment and does not use the Helm chart. */
export function traefikRelease(args: TraefikArgs): ManifestRelease {
    // If the cluster has another ingress controller, these flags limit Traefik to its own IngressClass.
    // By default, Traefik also serves Ingresses that have no class.
    const ownClassOnly = traefikFlags({
        ...args,
        flags: { "providers.kubernetesIngress.ingressClass": traefikClass, ...args.flags },
    });
    const path = ["spec", "template", "spec", "containers", 0, "args"];
    return {
        ...builtIn,
        kind: "manifests",
        name: "traefik",
        namespace: metadata.namespace,
        downloads: [],
        objects: [
            ...access(args),
            service,
            deployment(args),
            budget,
            ingressClass,
            ...(args.hasGatewayApi ? [gatewayClass] : []),
        ],
        defaultClass: {
            kind: "IngressClass",
            name: traefikClass,
            besideOthers: [{ kind: "Deployment", name: metadata.name, path, value: ownClassOnly }],
        },
    };
}

function access({ hasGatewayApi, flags }: TraefikArgs): KubernetesObject[] {
    const read = (group: string, ...resources: string[]): object => ({
        apiGroups: [group],
        resources,
        verbs: ["get", "list", "watch"],
    });
    const report = (group: string, ...resources: string[]): object => ({
        apiGroups: [group],
        resources: resources.map((name) => `${name}/status`),
        verbs: ["update"],
    });
    const gatewayKinds = [
        "gatewayclasses",
        "gateways",
        "httproutes",
        "grpcroutes",
        "tlsroutes",
        "tcproutes",
        "backendtlspolicies",
    ];
    const usesOwnCrds = Object.keys(flags).some((name) => /^providers\.kubernetescrd/i.test(name));
    const rules = [
        read("", "services", "secrets", "configmaps", "nodes", "namespaces"),
        read("discovery.k8s.io", "endpointslices"),
        read("networking.k8s.io", "ingresses", "ingressclasses"),
        report("networking.k8s.io", "ingresses"),
        ...(hasGatewayApi
            ? [read(gatewayGroup, ...gatewayKinds, "referencegrants"), report(gatewayGroup, ...gatewayKinds)]
            : []),
        ...(usesOwnCrds ? [read("traefik.io", "*")] : []),
    ];
    return [
        {
            apiVersion: "v1",
            kind: "Namespace",
            metadata: { name: metadata.namespace, labels: { "pod-security.kubernetes.io/enforce": "restricted" } },
        },
        { apiVersion: "v1", kind: "ServiceAccount", metadata },
        { apiVersion: `${rbac}/v1`, kind: "ClusterRole", metadata: { name: role }, rules },
        {
            apiVersion: `${rbac}/v1`,
            kind: "ClusterRoleBinding",
            metadata: { name: role },
            roleRef: { apiGroup: rbac, kind: "ClusterRole", name: role },
            subjects: [{ kind: "ServiceAccount", ...metadata }],
        },
    ];
}

const service = {
    apiVersion: "v1",
    kind: "Service",
    metadata,
    spec: {
        type: "NodePort",
        // Preserve the load balancer's source IP. Traefik uses it to decide whether to trust a PROXY protocol header.
        externalTrafficPolicy: "Local",
        selector: labels,
        ports: [
            { name: "http", port: entryPoints.web, nodePort: ingressNodePorts.http },
            { name: "https", port: entryPoints.websecure, nodePort: ingressNodePorts.https },
            { name: "health", port: entryPoints.traefik, nodePort: ingressNodePorts.health },
        ],
    },
};

function deployment(args: TraefikArgs): KubernetesObject {
    // The anti-affinity applies only between pods of the same revision, so that a rollout can start a new pod on the
    // same node as an old one.
    const apart = {
        topologyKey: "kubernetes.io/hostname",
        labelSelector: { matchLabels: labels },
        matchLabelKeys: ["pod-template-hash"],
    };
    const pod = {
        serviceAccountName: metadata.name,
        priorityClassName: "system-cluster-critical",
        terminationGracePeriodSeconds: args.drainSeconds + finishSeconds + 5,
        affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [apart] } },
        securityContext: {
            runAsNonRoot: true,
            runAsUser: 65532,
            runAsGroup: 65532,
            seccompProfile: { type: "RuntimeDefault" },
            sysctls: [{ name: "net.ipv4.ip_unprivileged_port_start", value: "0" }],
        },
        containers: [container(args)],
        volumes: [{ name: "tmp", emptyDir: {} }],
    };
    return {
        apiVersion: "apps/v1",
        kind: "Deployment",
        metadata,
        spec: {
            replicas: args.replicas,
            // During a rollout, keep the old pod running until the load balancer has had time to notice the new one.
            minReadySeconds: args.drainSeconds,
            strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } },
            selector: { matchLabels: labels },
            template: { metadata: { labels }, spec: pod },
        },
    };
}

function container(args: TraefikArgs): object {
    const httpGet = { path: ingressHealthPath, port: entryPoints.traefik };
    return {
        name: "traefik",
        image: args.image,
        args: traefikFlags(args),
        // `successThreshold` delays readiness, because Traefik passes its health check before it has loaded its routes.
        // `failureThreshold` keeps a terminating pod ready for `drainSeconds`. Otherwise kube-proxy would drop the
        // connections that still arrive.
        readinessProbe: {
            httpGet,
            periodSeconds: 1,
            timeoutSeconds: 3,
            successThreshold: 5,
            failureThreshold: args.drainSeconds,
        },
        livenessProbe: { httpGet, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6 },
        resources: { requests: { cpu: "100m", memory: "100Mi" } },
        securityContext: {
            allowPrivilegeEscalation: false,
            readOnlyRootFilesystem: true,
            capabilities: { drop: ["ALL"] },
        },
        volumeMounts: [{ name: "tmp", mountPath: "/tmp" }],
    };
}

const budget = {
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
    metadata,
    spec: { maxUnavailable: 1, unhealthyPodEvictionPolicy: "AlwaysAllow", selector: { matchLabels: labels } },
};

const ingressClass = {
    apiVersion: "networking.k8s.io/v1",
    kind: "IngressClass",
    metadata: { name: traefikClass },
    spec: { controller: "traefik.io/ingress-controller" },
};

const gatewayClass = {
    apiVersion: `${gatewayGroup}/v1`,
    kind: "GatewayClass",
    metadata: { name: traefikClass },
    spec: { controllerName: "traefik.io/gateway-controller" },
};
