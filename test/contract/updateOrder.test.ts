import assert from "node:assert/strict";
import { bastionKeyOf } from "../support/awsOutputs";
import { hostsOf } from "../support/hosts";
import { requireEngine } from "./support/requireEngine";
import { StandInStack } from "./support/standInStack";

const config = { controlPlaneNodes: 1, workerNodes: 3, kubernetesVersion: "1.36.4" };
const upgraded = { ...config, kubernetesVersion: "1.37.1" };

const ofWorkers = (log: readonly string[]): string[] => log.filter((line) => line.includes(" worker-"));

describe("a pool of workers under the real engine", () => {
    let stack: StandInStack;

    before(function () {
        requireEngine(this);
        stack = new StandInStack();
        stack.up(config);
    });

    after(() => {
        stack.remove();
    });

    it("is not changed while a control plane fails, even with --continue-on-error", () => {
        const log = stack.upAndFail(upgraded, "change Command control-plane-1-settle", "--continue-on-error");

        assert.deepEqual(ofWorkers(log), []);
    });

    it("is upgraded by its rollout alone", () => {
        stack.up(upgraded);

        assert.deepEqual(ofWorkers(stack.log()), ["change Command worker-rollout"]);
    });

    it("joins the other new workers when one is dead, and reports the dead one", () => {
        stack.upAndFail({ ...upgraded, workerNodes: 13 }, "make Command worker-5-prepare", "--continue-on-error");

        assert.match(stack.said, /9 of 10 joined; not joined: worker-5$/m);
        assert.ok(stack.log().includes("make Command worker-rollout"));
    });
});

describe("a cluster whose first update has not completed, under the real engine", () => {
    const three = { controlPlaneNodes: 3, workerNodes: 1 };
    const failing = "make Command control-plane-1-settle";
    let stack: StandInStack;

    before(function () {
        requireEngine(this);
        stack = new StandInStack();
    });

    after(() => {
        stack.remove();
    });

    it("settles its nodes in parallel, so that one failure does not block the others", () => {
        const log = stack.upAndFail(three, failing, "--continue-on-error");

        for (const step of ["control-plane-2-membership", "control-plane-3-membership", "worker-rollout"]) {
            assert.ok(log.includes(`make Command ${step}`), step);
        }
    });

    it("settles its nodes one at a time once the configuration has changed", () => {
        const changed = { ...three, apiServerExtraArgs: { "max-requests-inflight": "500" } };

        const log = stack.upAndFail(changed, failing, "--continue-on-error");

        assert.deepEqual(
            log.filter((line) => /^make .*-settle$/.test(line)),
            [failing],
        );
    });
});

describe("replacing the admin machine and a node in one update", () => {
    const hosts = hostsOf(["load-balancer", "control-plane-1", "worker-1"]);
    let stack: StandInStack | undefined;

    afterEach(() => {
        stack?.remove();
    });

    for (const platform of ["local", "hosts"]) {
        it(`drains the node only after the admin machine is back, on ${platform}`, function () {
            requireEngine(this);
            stack = new StandInStack();
            const machines = platform === "hosts" ? { hosts, hostsKey: stack.encrypt(bastionKeyOf("none")) } : {};
            const first = { platform, controlPlaneNodes: 1, workerNodes: 1, ...machines };
            const replaced = { ...first, replace: ["load-balancer", "worker-1"] };
            stack.up(first);
            // On `hosts`, only the second update records the dependency, which must not spread the replacement.
            stack.up(first);

            const failed = stack.upAndFail(replaced, "make Command machines-load-balancer");
            stack.up(replaced);

            assert.deepEqual(ofWorkers(failed), []);
            assert.ok(stack.log().includes("end Command worker-1-admit"));
            assert.ok(![...failed, ...stack.log()].includes("end Command machines-control-plane-1"));
        });
    }
});
