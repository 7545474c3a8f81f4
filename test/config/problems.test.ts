import assert from "node:assert/strict";
import { readStackFile } from "../../cli/setup/checks/stackFile";
import { assertProblem } from "../support/assertProblem";
import { problemsOf } from "../support/configOf";
import { hostsOf } from "../support/hosts";

type Case = [given: Record<string, unknown>, expected: RegExp];

describe("several mistakes are reported together", () => {
    const cases: Case[] = [
        [
            { charts: [{ name: "a" }, { name: "b", url: "x" }, { name: "C" }] },
            /^charts: a: .*\ncharts: b: .*\ncharts: "C"/,
        ],
        [
            { charts: [{ name: "a", x: 1, y: 2, wait: 3, namespace: "_" }] },
            /"x", "y" are not known.*\n.*a: wait.*\n.*a: namespace/,
        ],
        [
            { workerPools: { a: { count: "x", labels: { b: [], c: [] } } } },
            /a: count.*\n.*a: labels: b.*\n.*a: labels: c/,
        ],
        [{ kubeconfigs: { A: { days: 0 } } }, /role is missing.*\n.*days.*\n.*"A"/],
        [{ platform: "x", hosts: "x", kubeletExtraArgs: { z: 1 } }, /^platform.*\nhosts.*\nkubeletExtraArgs/],
        [{ hosts: { a: { port: "x" } } }, /address is missing.*\n.*hostKey is missing.*\n.*port/],
        [{ awsMachines: { a: { disk: "x", spot: "y" } } }, /a: disk.*\n.*a: spot/],
        [{ dnsUpstreams: ["a", "b"] }, /"a".*\n.*"b"/],
        [{ software: { runc: "x", helm: "y" } }, /runc.*\n.*helm/],
        [{ kubelet: { featureGates: { Abc: true, Xyz: true } } }, /Abc.*Xyz/],
        [
            { workerPools: "x", kubelet: { maxPod: 1 }, workerLabels: { a: "/" } },
            /^workerPools.*\nkubelet.*\nworkerLabels/,
        ],
        [
            { etcdExtraArgs: "x", replace: ["y"], schedulerExtraArgs: { z: 1 } },
            /^etcdExtraArgs.*\nreplace.*\nscheduler/,
        ],
    ];
    for (const [given, expected] of cases) {
        it(JSON.stringify(given), () => {
            assert.match(problemsOf(given).join("\n"), expected);
        });
    }
});

describe("one cause gives one error", () => {
    const workers = (value: unknown) =>
        Object.fromEntries(Array.from({ length: 50 }, (_, index) => [`worker-${index + 1}`, value]));
    const chart = (name: string, after: string) => ({ name, file: "a.tgz", after });
    const hosts = hostsOf(["load-balancer", "control-plane-1", "worker-1", "worker-2"]);
    const onHosts = { platform: "hosts", hosts, hostsAgent: true, controlPlaneNodes: 1 };
    const cases: Record<string, Case> = {
        "a wrong field in each machine": [{ hosts: workers({ ip: "a" }) }, /worker-1: "ip" .*worker-2, .* 37 more/],
        "a subnet that contains the machines": [
            { ...onHosts, podSubnet: "10.0.0.0/16" },
            /lies in podSubnet.*worker-2/,
        ],
        "a pool that is too small": [{ nodes: workers({}) }, /"worker-3" is not a node/],
        "a pool's duplicate taint": [
            { workerTaints: "a:NoExecute,a:NoExecute", nodes: { "worker-1": {} } },
            /^workerTaints/,
        ],
        "a misspelt required field": [{ kubeconfigs: { a: { roles: "view" } } }, /"roles"/],
        "a dependency cycle": [
            { charts: [chart("a", "b"), chart("b", "a"), chart("c", "b")] },
            /^charts: a, b: .*cycle/,
        ],
    };
    for (const [title, [given, expected]] of Object.entries(cases)) {
        it(title, () => {
            assertProblem(problemsOf(given), expected);
        });
    }

    it("a file without config:", () => {
        const { problems } = readStackFile("dev", "cni: none\netcd: external\nworkerNodes: 1\nhardened: true\n");

        assertProblem(problems, /^line 1: .*line 2, line 3, line 4/);
    });
});

describe("a value of the wrong form gets its own example", () => {
    const cases: Case[] = [
        [{ rotation: "trust" }, /\{version: 2, phase: trust\}$/],
        [{ kubeconfigs: { alice: "view" } }, /alice: .*\{role: edit/],
        [{ kubeletExtraArgs: ["--max-pods=250"] }, /\{max-pods: 200\}$/],
        [{ workerPools: { gpu: 2 } }, /\{count: 2/],
        [{ workerPools: { gpu: { count: 1, kubelet: "x" } } }, /\{maxPods: 50\}$/],
        [{ etcdSnapshots: "1h" }, /\{every: 1h/],
        [{ charts: { a: {} } }, /\[\{name: /],
        [{ awsVpc: "vpc-1" }, /\{cidr: /],
    ];
    for (const [given, expected] of cases) {
        it(JSON.stringify(given), () => {
            assertProblem(problemsOf(given), expected);
        });
    }
});
