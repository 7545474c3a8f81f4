import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { type LocalCluster, startDocker } from "./cluster";
import { run, waitFor } from "./command";
import { processesWith } from "./processes";

/**
 * Declares a hook that stops a running cluster, and tests that nothing of it remains.
 *
 * @param marker - NAME=value in the environment of the commands that operated the cluster
 */
export function leavesNothing(cluster: LocalCluster, stop: () => Promise<unknown>, marker: string): void {
    let volumesOfMachines: string[];
    let networksOfMachines: string[];
    let strayBefore: boolean[];

    before(async () => {
        strayBefore = stray().map(existsSync);
        const containers = (await cluster.machines()).map((machine) => cluster.container(machine));
        volumesOfMachines = await inspect("{{range .Mounts}}{{println .Name}}{{end}}", containers);
        assert.ok(volumesOfMachines.length >= containers.length);
        networksOfMachines = await inspect(
            "{{range $name, $_ := .NetworkSettings.Networks}}{{println $name}}{{end}}",
            containers,
        );
        assert.ok(networksOfMachines.length >= containers.length);

        await stop();
        await startDocker();
    });

    it("leaves no container", async () => {
        assert.deepEqual(await cluster.machines(), []);
    });

    it("leaves no network", async () => {
        const networks = words(await run("docker", ["network", "ls", "--format", "{{.Name}}"]));

        assert.deepEqual(
            networksOfMachines.filter((name) => networks.includes(name)),
            [],
        );
    });

    it("leaves no volume", async () => {
        const volumes = words(await run("docker", ["volume", "ls", "--quiet"]));

        assert.deepEqual(
            volumesOfMachines.filter((name) => volumes.includes(name)),
            [],
        );
    });

    it("leaves no process", async () => {
        // ssh-agent checks every 10 s whether its command has ended.
        await waitFor("ssh-agent to exit", 30, () => processesWith(marker).length === 0 || undefined).catch(
            () => undefined,
        );

        assert.deepEqual(processesWith(marker), []);
    });

    it("leaves no file outside the cache", () => {
        assert.ok(!existsSync(cluster.folder), `${cluster.folder} is still there`);
        assert.deepEqual(stray().map(existsSync), strayBefore);
    });
}

async function inspect(template: string, containers: readonly string[]): Promise<string[]> {
    return words(await run("docker", ["inspect", "--format", template, ...containers]));
}

/** Paths that pulumi, kubectl and ssh write to by default. */
function stray(): string[] {
    return [".pulumi", ".kube", ".ssh/known_hosts"].map((name) => join(homedir(), name));
}

function words(text: string): string[] {
    return text.split(/\s+/).filter(Boolean);
}
