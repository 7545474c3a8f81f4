import assert from "node:assert/strict";
import { copyFileSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "../support/command";
import { project } from "../support/cluster";
import { cluster } from "../support/shared";

// The part of the example that needs no provider; `npm run test:day2 -- app` deploys the whole example.
const app = join(project, ".state", "e2e-app-reads");
const stack = "e2e";

describe("an app's stack", () => {
    before(async () => {
        await cluster.isStarted();
        mkdirSync(app, { recursive: true });
        copyFileSync(join(project, "examples", "app", "cluster.ts"), join(app, "cluster.ts"));
        writeFileSync(join(app, "Pulumi.yaml"), "name: pulumi-kubeadm-app\nruntime: nodejs\nmain: cluster.ts\n");
    });

    after(async () => {
        await pulumi("stack", "rm", "--yes", "--force", stack);
        rmSync(app, { recursive: true });
    });

    it("reads the outputs of the cluster's stack", async () => {
        await pulumi("stack", "init", stack);
        await pulumi("config", "set", "cluster", `organization/pulumi-kubeadm/${cluster.stack}`);

        await pulumi("up", "--yes", "--skip-preview");

        const outputs: unknown = JSON.parse(await pulumi("stack", "output", "--json"));
        assert.deepEqual(outputs, {
            apiServer: "https://172.31.240.5:6443",
            apps: {},
            kubeconfig: "[secret]",
            workerAddresses: ["172.31.240.101", "172.31.240.102"],
            workers: ["worker-1", "worker-2"],
        });
    });
});

/** Runs Pulumi directly, as the example's README describes. */
function pulumi(...args: string[]): Promise<string> {
    return run("pulumi", args, { environment: cluster.backendEnvironment(), folder: app });
}
