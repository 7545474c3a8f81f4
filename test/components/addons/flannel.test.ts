import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { parse, parseAllDocuments } from "yaml";
import { flannelManifest } from "../../../components/addons/flannel";
import { flannelImages } from "../../../base/software";

interface Resource {
    readonly kind: string;
    readonly metadata: { readonly name: string; readonly namespace?: string; readonly labels: Record<string, string> };
}

describe("flannelManifest", () => {
    const resources = parseManifest("10.1.0.0/16");

    it("gives flanneld the node's own IPv6 address in a dual-stack cluster", () => {
        const daemonSet = parseAllDocuments(flannelManifest({ podSubnet: "10.1.0.0/16,fd00:1::/56" })).at(-1);
        const script = String(daemonSet?.getIn(["spec", "template", "spec", "containers", 0, "command", 2]));
        const flags = (NODE_ADDRESSES: string): string =>
            execFileSync("/bin/sh", ["-c", script, "sh", "/bin/echo", "a"], { env: { NODE_ADDRESSES } }).toString();

        assert.deepEqual(["10.0.0.1,fd00::1", "10.0.0.1"].map(flags), ["a --public-ipv6=fd00::1\n", "a\n"]);
    });

    it("has upstream's resources, the namespace first", () => {
        assert.deepEqual(
            resources.map(({ kind, metadata }) => [kind, metadata.namespace, metadata.name]),
            [
                ["Namespace", undefined, "kube-flannel"],
                ["ServiceAccount", "kube-flannel", "flannel"],
                ["ClusterRole", undefined, "flannel"],
                ["ClusterRoleBinding", undefined, "flannel"],
                ["ConfigMap", "kube-flannel", "kube-flannel-cfg"],
                ["DaemonSet", "kube-flannel", "kube-flannel-ds"],
            ],
        );
    });

    it("is admitted by pod security", () => {
        assert.equal(find("Namespace").metadata.labels["pod-security.kubernetes.io/enforce"], "privileged");
    });

    it("configures the pod subnet over VXLAN", () => {
        const { data } = find("ConfigMap") as ConfigMap;

        assert.deepEqual(parse(data["net-conf.json"] ?? ""), {
            Network: "10.1.0.0/16",
            EnableNFTables: false,
            Backend: { Type: "vxlan" },
        });
        assert.deepEqual(parse(data["cni-conf.json"] ?? ""), {
            name: "cbr0",
            cniVersion: "0.3.1",
            plugins: [
                { type: "flannel", delegate: { hairpinMode: true, isDefaultGateway: true } },
                { type: "portmap", capabilities: { portMappings: true } },
            ],
        });
    });

    it("changes the pod template only when the configuration changes", () => {
        const templateOf = (podSubnet: string): unknown =>
            (find("DaemonSet", parseManifest(podSubnet)) as Resource & { spec: DaemonSetSpec }).spec.template;

        assert.deepEqual(templateOf("10.1.0.0/16"), templateOf("10.1.0.0/16"));
        assert.notDeepEqual(templateOf("10.1.0.0/16"), templateOf("10.2.0.0/16"));
    });

    it("uses preloaded images, and runs on tainted nodes too", () => {
        const { spec } = find("DaemonSet") as Resource & { spec: DaemonSetSpec };
        const pod = spec.template.spec;
        const [flanneld, cniPlugin] = flannelImages;

        assert.deepEqual(
            [...pod.initContainers, ...pod.containers].map(({ image }) => image),
            [cniPlugin, flanneld, flanneld],
        );
        assert.deepEqual(pod.tolerations, [{ operator: "Exists" }]);
        assert.equal(pod.hostNetwork, true);
        assert.equal(pod.priorityClassName, "system-node-critical");
    });

    it("uses the interface with the node's IP address", () => {
        const { spec } = find("DaemonSet") as Resource & { spec: DaemonSetSpec };
        const [main] = spec.template.spec.containers;

        assert.equal(main?.command.at(-1), "--iface=$(NODE_ADDRESS)");
        assert.deepEqual(main.env?.[0], {
            name: "NODE_ADDRESS",
            valueFrom: { fieldRef: { fieldPath: "status.hostIP" } },
        });
    });

    it("is replaced on a tenth of the nodes at a time", () => {
        const { spec } = find("DaemonSet") as Resource & { spec: DaemonSetSpec };

        assert.deepEqual(spec.updateStrategy, {
            type: "RollingUpdate",
            rollingUpdate: { maxUnavailable: "10%" },
        });
    });

    it("probes flannel's readiness on a loopback port", () => {
        const { spec } = find("DaemonSet") as Resource & { spec: DaemonSetSpec };
        const [main] = spec.template.spec.containers;

        assert.deepEqual(main?.startupProbe?.httpGet, { host: "127.0.0.1", port: 10267, path: "/readyz" });
        assert.deepEqual(
            main.command.filter((flag) => flag.startsWith("--healthz")),
            ["--healthz-ip=127.0.0.1", "--healthz-port=10267"],
        );
    });

    it("mounts only volumes that it declares", () => {
        const { spec } = find("DaemonSet") as Resource & { spec: DaemonSetSpec };
        const pod = spec.template.spec;
        const mounted = [...pod.initContainers, ...pod.containers].flatMap(({ volumeMounts }) => volumeMounts);

        assert.deepEqual(
            new Set(mounted.map(({ name }) => name)),
            new Set(["run", "cni-plugin", "cni", "flannel-cfg", "xtables-lock"]),
        );
        assert.deepEqual(new Set(pod.volumes.map(({ name }) => name)), new Set(mounted.map(({ name }) => name)));
    });

    function find(kind: string, among = resources): Resource {
        const found = among.find((resource) => resource.kind === kind);
        assert.ok(found);
        return found;
    }
});

function parseManifest(podSubnet: string): Resource[] {
    return parseAllDocuments(flannelManifest({ podSubnet })).map((document) => document.toJS() as Resource);
}

type ConfigMap = Resource & { readonly data: Readonly<Record<string, string>> };

interface Container {
    readonly image: string;
    readonly command: readonly string[];
    readonly env?: readonly unknown[];
    readonly startupProbe?: { readonly httpGet: unknown };
    readonly volumeMounts: readonly { readonly name: string }[];
}

interface DaemonSetSpec {
    readonly updateStrategy: unknown;
    readonly template: {
        readonly spec: {
            readonly hostNetwork: boolean;
            readonly priorityClassName: string;
            readonly tolerations: unknown;
            readonly initContainers: readonly Container[];
            readonly containers: readonly Container[];
            readonly volumes: readonly { readonly name: string }[];
        };
    };
}
