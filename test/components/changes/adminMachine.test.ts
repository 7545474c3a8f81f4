import assert from "node:assert/strict";
import { gunzipSync } from "node:zlib";
import { parseCluster } from "../../../cli/stack/parseCluster";
import { KubeadmCluster, type KubeadmClusterArgs } from "../../../components";
import { configuredProgram } from "../../support/configuredProgram";
import { hostKeys, hostsOf } from "../../support/hosts";
import { keyPair } from "../../support/keyPair";
import type { RegisteredResource } from "../../support/mockPulumi";
import { MockStack, type Program, refusesAll, simulate } from "../../support/mockStack";

const controlPlanes = ["control-plane-1", "control-plane-2", "control-plane-3"];
const hosts = hostsOf([...controlPlanes, "worker-1"]);
const spare = { address: "10.0.0.9", hostKey: hostKeys[8] };
const hostsJumpHost = { host: "jump.example.com", user: "ops", port: 2222, hostKey: hostKeys[9] };
const shared = { hosts, hostsKey: keyPair().private, hostsJumpHost, virtualAddress: "10.0.0.100" };
const settings = { ...shared, platform: "hosts", controlPlaneNodes: 3, workerNodes: 1 };

const component: Program = (args) => {
    const { kubeconfig } = new KubeadmCluster("shop", args as unknown as KubeadmClusterArgs);
    return Promise.resolve({ kubeconfig });
};

/** A variable of run-on-peer.sh in a step. */
function variableOf(resources: readonly RegisteredResource[], step: string, variable: string): string {
    const { inputs } = resources.find(({ name }) => name.endsWith(step)) ?? assert.fail(`no step ${step}`);
    const [packed] = /H4sI[^"]+/.exec(JSON.stringify(inputs.environment)) ?? assert.fail(`${step} has one machine`);
    const text = gunzipSync(Buffer.from(packed, "base64")).toString();
    return new RegExp(`^${variable}=(.*)`, "m").exec(text)?.[1]?.replaceAll(/[()']/g, "") ?? "";
}

describe("a cluster without an admin machine", () => {
    let stack: MockStack;

    afterEach(() => {
        stack.remove();
    });

    for (const [title, program, given] of [
        ["program", configuredProgram, settings],
        ["component", component, shared],
    ] as const) {
        it(`runs kubectl on any control plane through the jump host, in the ${title}`, async () => {
            stack = new MockStack(program, given);

            const resources = await stack.up();

            for (const step of [
                "-declare",
                "-upgrade-gate",
                "flannel-apply",
                "worker-1-admit",
                "-dns",
                "-state-record",
            ]) {
                assert.equal(variableOf(resources, step, "NAMES"), controlPlanes.join(" "));
                assert.equal(variableOf(resources, step, "BASTION"), "ssh://ops@jump.example.com:2222");
            }
            assert.equal(
                variableOf(resources, "control-plane-1-admit", "LOGINS"),
                "root@10.0.0.2 root@10.0.0.3 root@10.0.0.1",
            );
            for (const { name, inputs } of resources.filter(({ type }) => type === "command:remote:Command")) {
                assert.match(name, /-(prepare|init|join|settle)$/);
                assert.match(JSON.stringify(inputs.connection), /jump\.example\.com/);
            }
        });
    }

    it("runs etcdctl on the members of external etcd", async () => {
        const all = hostsOf([...Object.keys(hosts), "etcd-1", "etcd-2", "etcd-3"]);
        stack = new MockStack(configuredProgram, { ...settings, etcd: "external", hosts: all });

        assert.equal(variableOf(await stack.up(), "etcd-2-admit", "NAMES"), "etcd-1 etcd-3 etcd-2");
    });

    it("uses its only control plane as the endpoint, and tells the CLI of the jump host", async () => {
        const only = { "control-plane-1": { ...spare, host: "srv.example.com" } };
        stack = new MockStack(configuredProgram, { ...settings, controlPlaneNodes: 1, workerNodes: 0, hosts: only });

        await stack.up({ virtualAddress: undefined });

        const { endpoint, kubeconfig, machines, knownHosts = "" } = parseCluster(stack.state.outputs);
        assert.equal(endpoint, "10.0.0.9:6443");
        assert.match(kubeconfig, /server: https:\/\/srv\.example\.com:6443/);
        assert.deepEqual(
            machines.map(({ bastion }) => bastion?.destination),
            ["ssh://ops@jump.example.com:2222"],
        );
        assert.ok(knownHosts.includes(`[jump.example.com]:2222 ${hostKeys[9] ?? ""}`));
    });

    it("cannot be made from one that has an admin machine, even before its first update has completed", async () => {
        stack = new MockStack(configuredProgram, settings);
        await stack.up({ hosts: { ...hosts, admin: spare } });

        await stack.refuses({ hosts }, /hosts: .*must keep one/);
        stack.state = { ...stack.state, outputs: {} };
        await stack.refuses({ hosts }, /hosts: .*must keep one/);
    });
});

describe("an update of a cluster without an admin machine", () => {
    const replacing = { replace: ["worker-1"], confirmDeletion: ["worker-1"] };
    const withPort = (names: readonly string[]): object => ({
        ...hosts,
        ...Object.fromEntries(names.map((name) => [name, { ...hosts[name], port: 2200 }])),
    });
    const sudoErrors = [
        ["sudo: a password is required", "asks for a password"],
        ["sudo-rs: interactive authentication is required", "asks for a password"],
        ["ops is not in the sudoers file.", "is denied"],
        ["sudo: sorry, you must have a tty to run sudo", "requires a terminal"],
        ["bash: line 1: sudo: command not found", "is missing"],
    ] as const;

    refusesAll(configuredProgram, settings, [
        {
            title: "a first admin machine",
            edit: { hosts: { ...hosts, admin: spare } },
            refusal: /hosts: .*cannot be added/,
        },
        {
            title: "three control planes without an endpoint",
            edit: { virtualAddress: undefined },
            refusal: /controlPlaneEndpoint: is missing/,
        },
        { title: "two jump hosts", edit: { hostsBastion: "admin" }, refusal: /hostsJumpHost: cannot be combined/ },
        {
            title: "a name in hostsBastion",
            edit: { hostsBastion: "jump.example.com" },
            refusal: /hostsBastion: .*set hostsJumpHost/,
        },
        {
            title: "a command as the user of the jump host",
            edit: { hostsJumpHost: { ...hostsJumpHost, user: "$(id)" } },
            refusal: /hostsJumpHost: user: /,
        },
        {
            title: "to replace a node while all control planes get new logins",
            edit: { ...replacing, hosts: withPort(controlPlanes) },
            refusal: /hosts: one of .* must keep .* worker-1/,
            wayOut: (stack) => stack.up({ hosts: withPort(controlPlanes.slice(1)) }),
        },
        {
            title: "to replace a node while the jump host changes",
            edit: { ...replacing, hostsJumpHost: { ...hostsJumpHost, port: 22 } },
            refusal: /hosts: one of .* must keep .* worker-1/,
        },
        ...sudoErrors.map(([message, what]) => ({
            title: `machines that answer "${message}"`,
            given: simulate("ssh", `Welcome\n${message}\n`),
            edit: { workerLabels: { team: "shop" } },
            refusal: new RegExp(`1 problem:\n +hosts: sudo ${what} for root on control-plane-1, .* worker-1;`),
        })),
    ]);
});
