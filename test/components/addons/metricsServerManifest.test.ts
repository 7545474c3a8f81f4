import assert from "node:assert/strict";
import { parse, parseAllDocuments } from "yaml";
import { metricsServerImage } from "../../../base/software";
import { metricsApi, metricsServerManifest, metricsService } from "../../../components/addons/metricsServerManifest";

interface Resource {
    readonly kind: string;
    readonly metadata: { readonly name: string; readonly namespace?: string };
    readonly rules?: readonly { readonly resources: readonly string[]; readonly verbs: readonly string[] }[];
}

interface Deployment extends Resource {
    readonly spec: {
        readonly replicas: number;
        readonly template: {
            readonly spec: {
                readonly affinity: { readonly podAntiAffinity: Readonly<Record<string, unknown>> };
                readonly priorityClassName: string;
                readonly tolerations: readonly { readonly key: string; readonly tolerationSeconds?: number }[];
                readonly containers: readonly { readonly image: string; readonly args: readonly string[] }[];
            };
        };
    };
}

const usual = { verifiesKubelets: true, hasOneNode: false };

function resourcesOf(args = usual): Resource[] {
    return parseAllDocuments(metricsServerManifest(args)).map((document) => document.toJS() as Resource);
}

function deploymentOf(args = usual): Deployment {
    return resourcesOf(args).at(-1) as Deployment;
}

describe("metricsServerManifest", () => {
    it("uses names that do not collide with upstream's objects", () => {
        const names = resourcesOf().map(({ metadata }) => metadata.name);

        assert.deepEqual(
            names.filter((name) => !/^pulumi-kubeadm[-:]metrics-/.test(name)),
            [],
        );
    });

    it("has read-only RBAC rules", () => {
        const verbs = resourcesOf().flatMap(({ rules = [] }) => rules.flatMap((rule) => rule.verbs));

        assert.deepEqual([...new Set(verbs)].sort(), ["get", "list", "watch"]);
    });

    it("survives the failure of a machine", () => {
        const { replicas, template } = deploymentOf().spec;
        const { affinity, priorityClassName, tolerations } = template.spec;

        assert.equal(replicas, 2);
        assert.deepEqual(Object.keys(affinity.podAntiAffinity), ["requiredDuringSchedulingIgnoredDuringExecution"]);
        assert.equal(priorityClassName, "system-cluster-critical");
        assert.deepEqual(
            tolerations.flatMap(({ key, tolerationSeconds }) => (tolerationSeconds === 10 ? [key] : [])),
            ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"],
        );
    });

    it("has one replica in a single-node cluster", () => {
        assert.equal(deploymentOf({ ...usual, hasOneNode: true }).spec.replicas, 1);
    });

    it("verifies kubelet certificates unless they are not verifiable", () => {
        const insecure = "--kubelet-insecure-tls";
        const [container] = deploymentOf().spec.template.spec.containers;
        const [other] = deploymentOf({ ...usual, verifiesKubelets: false }).spec.template.spec.containers;

        assert.equal(container?.image, metricsServerImage);
        assert.ok(!container.args.includes(insecure));
        assert.deepEqual(other?.args, [...container.args, insecure]);
    });
});

describe("metricsApi", () => {
    it("points at the manifest's Service", () => {
        const { spec } = parse(metricsApi) as { spec: { service: { name: string; namespace: string } } };
        const service = resourcesOf().find(({ kind }) => kind === "Service");

        assert.equal(`${spec.service.namespace}/${spec.service.name}`, metricsService);
        assert.equal(`${service?.metadata.namespace ?? ""}/${service?.metadata.name ?? ""}`, metricsService);
    });
});
