import assert from "node:assert/strict";
import { busyboxImage } from "../../../base/addonSoftware";
import type { LocalCluster } from "./cluster";
import { waitFor } from "./command";
import { asks } from "./workload";

export type Family = "IPv4" | "IPv6";

const namespace = "pod-traffic";
const [port, hostPort, nodePort] = [8080, 8090, 30990];

/** Asserts that a pod on one node reaches a pod on another in every way, and that NetworkPolicies control this. */
export async function assertPodTraffic(
    cluster: LocalCluster,
    families: readonly Family[],
    nodes: { readonly server: string; readonly client: string },
): Promise<void> {
    const kubectl = (line: string) => cluster.kubectl(["--namespace", namespace, ...line.split(" ")]);
    const apply = (object: unknown) => cluster.kubectl(["apply", "--namespace", namespace, "--filename", "-"], object);
    const inClient = (script: string) =>
        cluster.kubectl(["exec", "client", "--namespace", namespace, "--", "sh", "-c", script]);
    const addresses = async (object: string, path: string): Promise<string[]> => {
        const found = (await kubectl(`get ${object} --output jsonpath={${path}}`)).split(" ");
        assert.deepEqual(found.map(familyOf), families, `${object} ${path}`);
        return found;
    };
    const expectAll = async (targets: readonly string[], expected: "open" | "closed"): Promise<void> => {
        for (const target of targets) {
            await waitFor(`${target} to be ${expected}`, 90, async () => {
                assert.equal((await inClient(`${asks(target)} && echo open || echo closed`)).trim(), expected);
                return true;
            });
        }
    };

    await kubectl(`create namespace ${namespace}`);
    await waitFor("the service account", 60, () => kubectl("get serviceaccount default"));
    await apply({
        apiVersion: "v1",
        kind: "List",
        items: [service, pod("server", nodes.server), pod("client", nodes.client)],
    });
    await kubectl("wait pods --all --for condition=Ready --timeout 180s");
    const podIps = await addresses("pod/server", ".status.podIPs[*].ip");
    const hostIps = await addresses("pod/server", ".status.hostIPs[*].ip");
    const serviceIps = await addresses("service/server", ".spec.clusterIPs[*]");
    const direct = [...podIps, ...serviceIps].map((ip) => `${ip} ${port}`);
    await expectAll([...direct, ...hostIps.flatMap((ip) => [`${ip} ${nodePort}`, `${ip} ${hostPort}`])], "open");

    // kubeadm's Service for DNS has only an IPv4 address, so also ask one of its pods in each family.
    const dnsPods = "pods --namespace kube-system --selector k8s-app=kube-dns --field-selector status.phase=Running";
    for (const resolver of ["", ...(await addresses(dnsPods, ".items[0].status.podIPs[*].ip"))]) {
        const answer = await inClient(`busybox nslookup server.${namespace}.svc.cluster.local ${resolver}`);
        assert.deepEqual(
            serviceIps.filter((ip) => answer.includes(`Address: ${ip}\n`)),
            serviceIps,
            answer,
        );
    }

    await apply(allowing("nobody"));
    await expectAll(direct, "closed");
    await apply(allowing("client"));
    await expectAll(direct, "open");
    await kubectl(`delete namespace ${namespace}`);
}

function familyOf(address: string): Family {
    return address.includes(":") ? "IPv6" : "IPv4";
}

const service = {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name: "server" },
    spec: {
        type: "NodePort",
        ipFamilyPolicy: "PreferDualStack",
        selector: { name: "server" },
        ports: [{ port, nodePort }],
    },
};

function allowing(name: string): unknown {
    return {
        apiVersion: "networking.k8s.io/v1",
        kind: "NetworkPolicy",
        metadata: { name: "server" },
        spec: {
            podSelector: { matchLabels: { name: "server" } },
            ingress: [{ from: [{ podSelector: { matchLabels: { name } } }] }],
        },
    };
}

function pod(name: string, nodeName: string): unknown {
    const command = ["sh", "-c", `echo here >/tmp/index.html; exec busybox httpd -f -p ${port} -h /tmp`];
    const container = { name, image: busyboxImage, command, ports: [{ containerPort: port, hostPort }] };
    return {
        apiVersion: "v1",
        kind: "Pod",
        metadata: { name, labels: { name } },
        spec: { nodeName, terminationGracePeriodSeconds: 0, containers: [container] },
    };
}
