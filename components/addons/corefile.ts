import { yamlDocument } from "../../base/yamlDocument";
import type { ClusterConfig } from "../../config/clusterConfig";

type DnsConfig = Pick<ClusterConfig, "dnsDomain" | "dnsUpstreams" | "dnsStubDomains">;

const annotation = "pulumi-kubeadm/corefile";
const volume = "pulumi-kubeadm-corefile";
const folder = "/etc/pulumi-kubeadm";

/**
 * A kubeadm patch that makes CoreDNS forward to the user's DNS servers; empty if there are none. The Corefile is
 * mounted from a pod annotation, because kubeadm may overwrite the coredns ConfigMap.
 */
export function corefilePatch(config: DnsConfig): Record<string, string> {
    const { dnsUpstreams = [], dnsStubDomains = {} } = config;
    if (dnsUpstreams.length === 0 && Object.keys(dnsStubDomains).length === 0) {
        return {};
    }
    const items = [{ path: "Corefile", fieldRef: { fieldPath: `metadata.annotations['${annotation}']` } }];
    const volumeMounts = [{ name: volume, mountPath: folder, readOnly: true }];
    const template = {
        metadata: { annotations: { [annotation]: corefile(config) } },
        spec: {
            containers: [{ name: "coredns", args: ["-conf", `${folder}/Corefile`], volumeMounts }],
            volumes: [{ name: volume, downwardAPI: { items } }],
        },
    };
    return { "corednsdeployment#servers+strategic.yaml": yamlDocument({ spec: { template } }) };
}

/**
 * Renders kubeadm's Corefile with the user's DNS servers. Each stub domain is a `forward` rule in the main server
 * block, because a separate server block for a domain such as `local` would also capture queries for `cluster.local`.
 * Longer domains come first, because CoreDNS uses the first `forward` that matches.
 */
export function corefile({ dnsDomain, dnsUpstreams = [], dnsStubDomains = {} }: DnsConfig): string {
    const stubs = Object.entries(dnsStubDomains).sort(([a], [b]) => b.length - a.length || (a < b ? -1 : 1));
    const others = [".", dnsUpstreams.length === 0 ? ["/etc/resolv.conf"] : dnsUpstreams] as const;
    const reverse = "in-addr.arpa ip6.arpa";
    return block(".:53", [
        "errors",
        ...block("health", ["lameduck 5s"]),
        "ready",
        ...block(`kubernetes ${dnsDomain} ${reverse}`, ["pods insecure", `fallthrough ${reverse}`, "ttl 30"]),
        "prometheus :9153",
        ...[...stubs, others].flatMap(([domain, servers]) =>
            block(`forward ${domain} ${servers.join(" ")}`, ["max_concurrent 1000"]),
        ),
        ...block("cache 30", [`disable success ${dnsDomain}`, `disable denial ${dnsDomain}`]),
        "loop",
        "loadbalance",
    ]).join("\n");
}

function block(head: string, lines: readonly string[]): string[] {
    return [`${head} {`, ...lines.map((line) => `    ${line}`), "}"];
}
