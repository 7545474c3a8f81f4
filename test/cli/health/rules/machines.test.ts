import assert from "node:assert/strict";
import { machineRule } from "../../../../cli/health/rules/machines";
import { findings } from "../../../support/findings";
import { describedCluster, seenCluster } from "../../../support/seenCluster";

const containerd = { name: "containerd", state: "active", running: "2.3.7", installed: "2.3.7" };

describe("the health rule for machines", () => {
    it("reports nothing for a healthy cluster", () => {
        assert.deepEqual(findings({}), []);
    });

    it("notes a machine that needs a reboot", () => {
        assert.deepEqual(findings({ machines: { "worker-1": { needsReboot: true } } }), [
            "note, nodes, worker-1: OS updates require a reboot",
        ]);
    });

    it("reports a kubelet that was stopped", () => {
        const kubelet = { name: "kubelet", state: "inactive", running: "", installed: "1.37.1" };

        assert.deepEqual(findings({ machines: { "worker-1": { services: [kubelet, containerd] } } }), [
            "wrong, nodes, worker-1: kubelet is not running (inactive)",
        ]);
    });

    it("reports a service that waits for its restart after another version was installed", () => {
        const old = { name: "containerd", state: "active", running: "2.3.6", installed: "2.3.7" };
        const kubelet = { name: "kubelet", state: "active", running: "1.37.1", installed: "1.37.1" };

        assert.deepEqual(findings({ machines: { "worker-1": { services: [kubelet, old] } } }), [
            "wrong, nodes, worker-1: containerd 2.3.6 is running, but 2.3.7 is installed",
        ]);
    });

    it("reports a failed HAProxy, but not its backends", () => {
        const haproxy = { name: "haproxy", state: "failed", running: "", installed: "2.6.12" };

        assert.deepEqual(findings({ machines: { "load-balancer": { services: [haproxy], backends: [] } } }), [
            "wrong, load balancers, load-balancer: haproxy is not running (failed)",
        ]);
    });

    it("reports a machine that returns no report as unknown", () => {
        assert.deepEqual(findings({ machines: { "worker-1": "Host key verification failed." } }), [
            "unknown, nodes, worker-1: SSH check failed: Host key verification failed.",
        ]);
    });

    it("advises replacing a lost machine, except for a bastion", () => {
        const described = describedCluster();
        const bastion = { name: "bastion", role: "bastion", ssh: [], keyFolder: "." } as const;
        const repairs = [...described.machines, bastion].map((machine) => {
            const alone = { ...described, machines: [machine] };
            const found = machineRule(alone, seenCluster(alone, { machines: { [machine.name]: "timed out" } }), {
                certificateDays: 30,
            });
            return /add (\S+) to the "replace" list/.exec(found[0]?.repair ?? "")?.[1];
        });

        assert.deepEqual(repairs, [...described.machines.map(({ name }) => name), undefined]);
    });

    it("reports checks that a machine could not run", () => {
        assert.deepEqual(findings({ machines: { "load-balancer": { problems: ["HAProxy's statistics: refused"] } } }), [
            "unknown, load balancers, load-balancer: HAProxy's statistics: refused",
        ]);
    });
});
