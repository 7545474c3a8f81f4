import { isDualStack } from "../../base/subnet";
import { distance, nearest } from "../../base/names";
import type { ClusterConfig } from "../clusterConfig";
import { severalNumbers, singleNumbers, texts } from "../tables/kernelParameters";
import { goInteger } from "../values/goSyntax";
import { isGlob } from "../values/sysctls";

const numbers = new Set(
    Object.entries(singleNumbers).flatMap(([group, names]) =>
        names
            .trim()
            .split(/\s+/)
            .map((name) => `${group}.${name}`),
    ),
);
const known = [...numbers, ...Object.keys(severalNumbers), ...texts];

/**
 * The form of a parameter name: a top-level directory of /proc/sys, followed by dot-separated names. A dot in an
 * interface name is written as a slash.
 */
const form = /^(abi|crypto|debug|dev|fs|kernel|net|sunrpc|user|vm|xen)(\.[\w-]+(\/[\w-]+)*)+$/;
/** Matches a sysctl name with a wildcard in its network interface, such as net.ipv4.conf.lxc*.rp_filter. */
const globForm = /^net\.\w+\.(conf|neigh)\.([\w*?-]|\[!?[\w-]+\])+(\/[\w*?-]+)*\.\w+$/;
const interfacePrefix = /^(net\.ipv4\.(?:conf|neigh))\.[^.]+\./;

/** Kernel parameters that components/node/prepare.sh and the kubelet set. Nodes do not work with other values. */
const needed: Readonly<Record<string, string>> = {
    "kernel.keys.root_maxbytes": "25000000",
    "kernel.keys.root_maxkeys": "1000000",
    "kernel.panic": "10",
    "kernel.panic_on_oops": "1",
    "net.bridge.bridge-nf-call-ip6tables": "1",
    "net.bridge.bridge-nf-call-iptables": "1",
    "net.ipv4.conf.all.forwarding": "1",
    "net.ipv4.conf.default.forwarding": "1",
    "net.ipv4.ip_forward": "1",
    "vm.overcommit_memory": "1",
    "vm.panic_on_oom": "0",
};

/** Kernel parameters that prepare.sh sets. The user may raise these values, but not lower them. */
const least: Readonly<Record<string, number>> = {
    "fs.inotify.max_user_instances": 8192,
    "fs.inotify.max_user_watches": 1048576,
};

const conntrackSize = "conntrack: {min: 524288}";

/** Parameters that kube-proxy overwrites on every start, each with the kube-proxy setting to use instead. */
const setByKubeProxy: Readonly<Record<string, string>> = {
    "net.netfilter.nf_conntrack_max": conntrackSize,
    "net.nf_conntrack_max": conntrackSize,
    "net.netfilter.nf_conntrack_tcp_timeout_close_wait": "conntrack: {tcpCloseWaitTimeout: 1h}",
    "net.netfilter.nf_conntrack_tcp_timeout_established": "conntrack: {tcpEstablishedTimeout: 24h}",
};

/** Validates the names and values of kernel parameters, and rejects values that would break the cluster. */
export function sysctlRules(config: ClusterConfig): string[] {
    const { sysctls = {}, kubeProxyMode } = config;
    return Object.entries(sysctls).flatMap(([name, value]) => {
        const problem =
            nameProblem(name) ??
            dualStackProblem(name, value, config) ??
            managedParameterProblem(name, value, kubeProxyMode) ??
            valueProblem(name, value);
        return problem === undefined ? [] : [`sysctls: ${name}${problem}`];
    });
}

/**
 * Rejects a sysctl name that is malformed or looks like a typo. Whether the kernel has the parameter is checked later,
 * on each node.
 */
function nameProblem(name: string): string | undefined {
    if (isGlob(name) && !globForm.test(name)) {
        return " can have a wildcard only in the network interface name, as in net.ipv4.conf.lxc*.rp_filter";
    }
    if (!isGlob(name) && !form.test(name)) {
        const like = nearest(name, known) ?? "vm.max_map_count";
        return ` is not a valid kernel parameter name; use a name such as ${like}`;
    }
    const general = withInterfaceWildcard(name);
    if (known.includes(general)) {
        return undefined;
    }
    const group = general.slice(0, general.lastIndexOf(".") + 1);
    const neighbours = known.filter((each) => each.startsWith(group) && !each.slice(group.length).includes("."));
    const like = nearest(general, neighbours);
    return like === undefined || distance(general, like) > 2
        ? undefined
        : ` is not a kernel parameter; did you mean ${like}?`;
}

function dualStackProblem(name: string, value: string, config: ClusterConfig): string | undefined {
    const setting = /^net\.ipv6\.conf\.(?:all|default|\*)\.(forwarding|disable_ipv6)$/.exec(name)?.[1];
    const required = setting === "forwarding" ? 1 : 0;
    return setting !== undefined && isDualStack(config) && goInteger(value) !== required
        ? ` must stay ${required} for dual stack; leave it out`
        : undefined;
}

function managedParameterProblem(name: string, value: string, kubeProxyMode: string): string | undefined {
    const must = needed[isGlob(name) ? name.replace(interfacePrefix, "$1.all.") : name];
    if (must !== undefined && goInteger(value) !== Number(must)) {
        return ` must stay ${must} for the cluster to work; leave it out`;
    }
    if (name === "kernel.hostname") {
        return " would give all nodes the same hostname; leave it out";
    }
    const field = setByKubeProxy[name];
    if (field !== undefined && kubeProxyMode !== "none") {
        return ` is set by kube-proxy; use the key kubeProxy instead, for example {${field}}`;
    }
    const minimum = least[name] ?? -Infinity;
    return Number(value) < minimum ? `: ${value} is too low for the cluster; use ${minimum} or more` : undefined;
}

function valueProblem(name: string, value: string): string | undefined {
    const example = severalNumbers[name];
    if (example !== undefined) {
        const count = example.split(" ").length;
        return new RegExp(`^-?\\d+([ \\t]+-?\\d+){${count - 1}}$`).test(value)
            ? undefined
            : `: ${JSON.stringify(value)} is not ${count} whole numbers; for example "${example}"`;
    }
    if (numbers.has(withInterfaceWildcard(name))) {
        return /^-?(\d+|0x[\da-f]+)$/i.test(value) ? undefined : `: ${JSON.stringify(value)} is not a whole number`;
    }
    return /^[^\n]+$/.test(value) ? undefined : `: ${JSON.stringify(value)} is not a single line of text`;
}

function withInterfaceWildcard(name: string): string {
    return name.replace(interfacePrefix, "$1.*.");
}
