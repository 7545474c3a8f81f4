import assert from "node:assert/strict";
import type { Stack } from "@pulumi/pulumi/automation";
import program from "../../index";
import { AwsStacks } from "./support/awsStacks";
import { requireEngine } from "./support/requireEngine";

const nodes = ["control-plane-1", "control-plane-2", "control-plane-3", "worker-1", "worker-2"];

describe("kernel parameters under the real engine", () => {
    let stacks: AwsStacks;
    let stack: Stack;

    before(async function () {
        requireEngine(this);
        stacks = new AwsStacks(["aws", "command"]);
        stack = await stacks.make("sysctls", "staging", program);
        await stack.setConfig("pulumi-kubeadm:workerNodes", { value: "2" });
        await stack.up();
    });

    after(() => {
        stacks.remove();
    });

    it("are applied to running nodes in their own step, and no other step runs", async () => {
        assert.deepEqual(await withSysctls('{"vm.max_map_count":262144}'), doneWith("make"));
    });

    it("are updated in place, without being reset first", async () => {
        assert.deepEqual(await withSysctls('{"vm.max_map_count":524288}'), doneWith("change"));
    });

    it("are not reset on a machine that is being deleted, since it may be dead", async () => {
        await stack.setConfig("pulumi-kubeadm:workerNodes", { value: "1" });

        const log = await stacks.up(stack);

        assert.ok(log.includes("end Instance machines-worker-2"));
        assert.deepEqual(
            log.filter((line) => line.endsWith("-sysctls")),
            [],
        );
    });

    it("are reset on every node when they are removed from `sysctls`", async () => {
        assert.deepEqual(
            await withSysctls("{}"),
            doneWith("end").filter((line) => !line.includes("worker-2")),
        );
        await stack.up({ expectNoChanges: true });
    });

    async function withSysctls(value: string): Promise<string[]> {
        await stack.setConfig("pulumi-kubeadm:sysctls", { value });
        return (await stacks.up(stack)).sort();
    }
});

function doneWith(action: string): string[] {
    return nodes.map((node) => `${action} Command ${node}-sysctls`);
}
