import assert from "node:assert/strict";
import { stateFormat } from "../components/changes/clusterFacts";
import { bastionKeyOf } from "./support/awsOutputs";
import { caCertificate } from "./support/caCertificate";
import { configuredProgram } from "./support/configuredProgram";
import { configMap, etcdDatabase } from "./support/etcdDatabase";
import { hostKeys, hostsOf } from "./support/hosts";
import { type Mistake, type MockStack, refusesAll, simulate, useOutdatedState } from "./support/mockStack";
import { programLog } from "./support/programLog";
import { localVolume } from "./support/simulatedCluster";
import { snapshot, snapshotFile } from "./support/snapshot";

const names = ["load-balancer", "control-plane-1", "control-plane-2", "control-plane-3", "worker-1"];
const hosts = hostsOf(names);
const settings = { platform: "hosts", hosts, hostsKey: bastionKeyOf("none"), workerNodes: 1 };
const noWorkers = { workerNodes: 0, hosts: hostsOf(names.slice(0, 4)) };
const flag = { apiServerExtraArgs: { "max-requests-inflight": "500" } };
const restoreFrom = snapshotFile(snapshot());
const restore = { restoreFrom, confirmDeletion: ["stack"] };
const otherDatabase = etcdDatabase([configMap("kube-root-ca.crt", { "ca.crt": caCertificate })]);

const mistakes: readonly Mistake[] = [
    {
        title: "a merge that drops all workers",
        edit: noWorkers,
        refusal: /the pool worker would lose all of its nodes.* add worker to confirmDeletion/,
        wayOut: (stack) => stack.up({ confirmDeletion: ["worker"] }),
    },
    {
        title: "a merge that drops the workers and the protection",
        edit: { ...noWorkers, deletionProtection: undefined },
        refusal: /add worker to confirmDeletion/,
    },
    {
        title: "withoutNodes with the last worker",
        edit: { withoutNodes: ["worker-1"] },
        refusal: /add worker to confirmDeletion/,
    },
    {
        title: "a smaller etcd, with only one of two members confirmed",
        edit: {
            controlPlaneNodes: 1,
            hosts: { ...hostsOf(names.slice(0, 2)), "worker-1": hosts["worker-1"] },
            confirmDeletion: ["control-plane-2"],
        },
        refusal: /has 1 problem:\s+deletionProtection: etcd would shrink from 3 members to 1 and lose control-plane-3/,
    },
    {
        title: "replacing a node with a local volume",
        given: simulate("volume", localVolume),
        edit: { replace: ["worker-1"] },
        refusal: /worker-1 holds the local volumes of shop\/orders/,
    },
    {
        title: "a confirmation that is left over from an earlier update",
        given: (stack) => {
            stack.simulate("volume", localVolume);
            return stack.up({ replace: ["worker-1"], confirmDeletion: ["worker-1"] });
        },
        edit: { hosts: { ...hosts, "worker-1": { address: "10.0.0.9", hostKey: hostKeys[9] } } },
        refusal: /add worker-1@3 to confirmDeletion/,
        wayOut: (stack) => stack.up({ confirmDeletion: ["worker-1@3"] }),
    },
    {
        title: "a restore over the live cluster",
        edit: { restoreFrom },
        refusal: /the cluster stack is running, and the restore discards its data/,
        wayOut: async (stack) => {
            stack.simulate("error", "connection refused");
            const log = await programLog("preview", () => stack.up());
            assert.match(JSON.stringify(log), /\(restoreFrom\)/);
        },
    },
    {
        title: "an old stack file with a restore and its confirmation",
        given: carriesOut(restore),
        edit: restore,
        refusal: /repeats an earlier request.* add stack@3 to confirmDeletion/,
        wayOut: async (stack) => {
            const again = { restoreFrom, confirmDeletion: ["stack@3"] };
            await carriesOut(again)(stack);
            await stack.refuses(again, /add stack@4 to/);
        },
    },
    {
        title: "the same snapshot under another name, while the API is down",
        given: async (stack) => {
            await carriesOut(restore)(stack);
            stack.simulate("error", "connection refused");
        },
        edit: { ...restore, restoreFrom: snapshotFile(snapshot()) },
        refusal: /add stack@3 to/,
    },
    {
        title: "an old stack file that drops all workers again",
        given: carriesOut({ withoutNodes: ["worker-1"], confirmDeletion: ["worker"] }),
        edit: { withoutNodes: ["worker-1"], confirmDeletion: ["worker"] },
        refusal: /add worker@4 to/,
    },
    {
        title: "a revert of a restore that has almost finished",
        given: (stack) => stack.up(restore, "stack-state-record"),
        edit: { restoreFrom: undefined },
        refusal: /restoreFrom: .* cannot be cancelled; set restoreFrom to \S+etcd\.db again/,
        wayOut: (stack) => stack.up({ restoreFrom }),
    },
    {
        title: "a revert of an unfinished replacement, whose new machine has a volume",
        given: async (stack) => {
            await stack.up({ replace: ["worker-1"] }, "stack-state-record");
            stack.simulate("volume", localVolume);
        },
        edit: { replace: undefined },
        refusal: /worker-1 holds the local volumes.* add worker-1@2 to/,
    },
    {
        title: "an outdated state that still has a removal to do",
        given: async (stack) => {
            const { resources } = stack.state;
            await stack.up({ withoutNodes: ["worker-1"], confirmDeletion: ["worker"] });
            const failed = { ...stack.state, resources: { ...resources, ...stack.state.resources } };
            await stack.up({ withoutNodes: undefined });
            stack.state = failed;
        },
        edit: { withoutNodes: ["worker-1"] },
        refusal: /this Pulumi state is outdated/,
    },
    {
        title: "another cluster's snapshot",
        edit: { ...restore, restoreFrom: snapshotFile(snapshot({ database: otherDatabase })) },
        refusal: /another cluster.* set restoreFromCluster to kubernetes/,
        wayOut: (stack) => stack.up({ restoreFromCluster: "kubernetes" }),
    },
    {
        title: "a restore because the VPN is down",
        given: simulate("ssh", "ssh: Connection timed out"),
        edit: { restoreFrom },
        refusal: /the cluster stack cannot be reached but may be running/,
    },
    {
        title: "an edit with an outdated state",
        given: useOutdatedState,
        edit: flag,
        refusal: /state: this Pulumi state is outdated: its serial .* is 1, but the cluster has recorded serial 2/,
        wayOut: (stack) => {
            stack.simulate("record", undefined);
            return stack.up();
        },
    },
    {
        title: "a confirmed restore with an outdated state",
        given: useOutdatedState,
        edit: { restoreFrom, confirmDeletion: ["stack"] },
        refusal: /state: this Pulumi state is outdated/,
    },
    {
        title: "the state of an earlier cluster on the same machines",
        given: simulate("error", "x509: certificate signed by unknown authority"),
        edit: flag,
        refusal: /the running cluster has a different CA/,
    },
    {
        title: "a state from before a newer release",
        given: simulate("record", JSON.stringify({ format: String(stateFormat + 1), serial: "3" })),
        edit: flag,
        refusal: new RegExp(`a newer pulumi-kubeadm release .* with state format ${stateFormat + 1}`),
    },
    {
        title: "a state from which the encryption seed was deleted",
        given: (stack) => {
            const kept = Object.entries(stack.state.resources).filter(([urn]) => !urn.endsWith("-encryption-seed"));
            stack.state = { ...stack.state, resources: Object.fromEntries(kept) };
        },
        refusal: /the running cluster needs its original encryption-seed/,
    },
    {
        title: "a rotation that signs with keys that no node trusts yet",
        edit: { rotation: { version: 2, phase: "sign" } },
        refusal: /rotation: .*phase: trust/,
        wayOut: (stack) => stack.up({ rotation: { version: 2, phase: "trust" } }),
    },
    {
        title: "another key algorithm without a rotation",
        edit: { keyAlgorithm: "RSA-2048" },
        refusal: /keyAlgorithm: .* RSA-2048/,
    },
    {
        title: "a wrong host key",
        given: simulate("ssh", "Host key verification failed."),
        edit: withNewKeys("worker-1"),
        refusal: /worker-1 has a new hostKey, but SSH with that key failed \(Host key verification failed/,
    },
    {
        title: "two reinstalled control planes",
        given: simulate("ssh", "claim:"),
        edit: withNewKeys("control-plane-1", "control-plane-2"),
        refusal: /2 of 3 etcd members would lose their disks/,
    },
    {
        title: "two control planes",
        edit: { controlPlaneNodes: 2 },
        refusal: /controlPlaneNodes: 2 is even/,
    },
    {
        title: "swapped entries of hosts",
        edit: { hosts: { ...hosts, "worker-1": hosts["control-plane-3"], "control-plane-3": hosts["worker-1"] } },
        refusal: /worker-1 cannot take over the machine of control-plane-3/,
    },
];

describe("the program, when its operator makes mistakes,", () => {
    refusesAll(configuredProgram, settings, mistakes);
});

/** For `given`: applies an edit, and then removes its lines in a second update. */
function carriesOut(edit: Readonly<Record<string, unknown>>): (stack: MockStack) => Promise<void> {
    return async (stack) => {
        await stack.up(edit);
        await stack.up(Object.fromEntries(Object.keys(edit).map((key) => [key, undefined])));
    };
}

function withNewKeys(...machines: readonly string[]): { readonly hosts: unknown } {
    const changed = machines.map((name, index) => [name, { ...hosts[name], hostKey: hostKeys[8 + index] }] as const);
    return { hosts: { ...hosts, ...Object.fromEntries(changed) } };
}
