import assert from "node:assert/strict";
import { hostKeys, hostsOf } from "../support/hosts";
import { destroy, type Mistake, type Owner, playMistakes, up } from "./support/mistakes";

const names = ["load-balancer", "control-plane-1", "control-plane-2", "control-plane-3", "worker-1"];
const hosts = hostsOf(names);
const first = { platform: "hosts", hosts, workerNodes: 1, kubernetesVersion: "1.35.5" };
const noWorkers = { workerNodes: 0, hosts: hostsOf(names.slice(0, 4)) };
const flag = { apiServerExtraArgs: { "max-requests-inflight": "500" } };

/** The mistakes whose refusal or remedy depends on the engine. test/mistakes.test.ts has the others. */
const mistakes: readonly Mistake[] = [
    {
        title: "a destroy",
        command: destroy,
        refusal: /dev-state-record[^]*protected/,
        wayOut: (owner) => {
            owner.stack.simulate("error", "connection refused");
            owner.runs({ deletionProtection: false });
            owner.runs({}, destroy);
            assert.ok(owner.stack.log().includes("end Command machines-control-plane-1"));
        },
    },
    { title: "a destroy that continues on errors", command: [...destroy, "--continue-on-error"], refusal: /protected/ },
    {
        title: "a destroy of one machine and its dependents",
        command: [...destroy, "--target", "**::machines-control-plane-1", "--target-dependents"],
        refusal: /protected/,
    },
    {
        title: "a merge that drops all workers",
        edit: noWorkers,
        refusal: /the pool worker would lose all of its nodes; if this is intended, add worker to confirmDeletion/,
        wayOut: (owner) => {
            assert.match(
                owner.runs({ confirmDeletion: ["worker"] }),
                /worker-1: .*data lost: .*local PersistentVolumes/,
            );
            assert.ok(owner.stack.log().includes("end Command machines-worker-1"));
            owner.runs({}, [...up, "--expect-no-changes"]);
        },
    },
    {
        title: "a merge that drops the workers and the protection, also when it continues on errors",
        edit: { ...noWorkers, deletionProtection: undefined },
        command: [...up, "--continue-on-error"],
        refusal: /add worker to confirmDeletion/,
    },
    {
        title: "an edit with an outdated state @ci",
        given: useOutdatedState,
        edit: flag,
        refusal: /state: this Pulumi state is outdated: its serial .* is 1, but the cluster has recorded serial 2/,
        wayOut: (owner) => {
            owner.stack.simulate("record", undefined);
            owner.runs();
        },
    },
    {
        title: "a destroy with a state from before the protection",
        given: useOutdatedState,
        command: destroy,
        refusal: /last updated from a Pulumi state with serial \(revision number\) 2, but this state has serial 1/,
    },
    {
        title: "a skipped minor after an upgrade with --target",
        given: (owner) => {
            const output = owner.runs({ kubernetesVersion: "1.36.4" }, [...up, "--target", "**::dev-data"]);
            assert.match(output, /the change is not recorded/);
        },
        edit: { kubernetesVersion: "1.37.1" },
        refusal: /1\.35\.5 cannot become 1\.37\.1/,
        wayOut: (owner) => owner.runs({ kubernetesVersion: "1.35.5" }, [...up, "--expect-no-changes"]),
    },
    {
        title: "a skipped minor after an upgrade that excluded the workers",
        given: (owner) => owner.runs({ kubernetesVersion: "1.36.4" }, [...up, "--exclude", "**::worker-rollout"]),
        edit: { kubernetesVersion: "1.37.1" },
        refusal: /1\.35\.5 cannot become 1\.37\.1/,
    },
    {
        title: "--replace of the CA's key",
        command: [...up, "--replace", "**::dev-pki-kubernetes-key"],
        refusal: /dev-pki-kubernetes-key[^]*protect/,
    },
    {
        title: "--replace of the service account key, without protection",
        given: useOutdatedState,
        edit: { deletionProtection: false },
        command: ["up", "--yes", "--replace", "**::dev-pki-service-account-key"],
        refusal: /the running cluster needs its original service-account-key/,
    },
];

describe("the program, when its operator makes mistakes,", () => {
    const newOwner = playMistakes({ first, second: { deletionProtection: true } }, mistakes);

    it("keeps the version when kubernetesVersion is removed, and queries no machine", () => {
        const owner = newOwner();
        owner.stack.simulate("ssh", "api foreign");

        owner.runs({ kubernetesVersion: undefined }, [...up, "--expect-no-changes"]);
    });

    it("keeps a node whose host key was rotated", () => {
        const owner = newOwner();
        owner.stack.simulate("ssh", `claim:10.0.0.5 ${hostKeys[4] ?? ""}\napi live`);

        owner.runs(withNewKeys("worker-1"));

        assert.deepEqual(
            owner.stack.log().filter((line) => /^end .*(machines-worker-1|admit|join)$/.test(line)),
            [],
        );
        owner.runs({}, [...up, "--expect-no-changes"]);
    });

    it("continues an update that stopped after the cluster got its serial, even with the edit reverted", () => {
        const owner = newOwner();
        owner.stack.failAt("change Command dev-state-record");
        assert.match(owner.tries(flag, up).output, /failed as it was told/);

        owner.runs({ apiServerExtraArgs: undefined });

        assert.ok(owner.stack.log().includes("change Command dev-state-record"));
    });
});

function useOutdatedState({ stack }: Owner): void {
    stack.load("state", "outdated");
}

function withNewKeys(...machines: readonly string[]): { readonly hosts: unknown } {
    const changed = machines.map((name, index) => [name, { ...hosts[name], hostKey: hostKeys[8 + index] }] as const);
    return { hosts: { ...hosts, ...Object.fromEntries(changed) } };
}
