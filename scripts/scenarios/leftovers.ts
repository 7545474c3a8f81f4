import { existsSync, readdirSync, rmSync } from "node:fs";
import { execa } from "execa";
import { ensureDocker } from "../../cli/setup/docker";

/**
 * Matches the Docker networks that e2e tests create: those of the stacks `e2e` and `e2e-*`, and those that tests name
 * themselves, such as `existing-etcd-e2e` and `own-program`.
 */
const testNetwork = /^(pulumi-kubeadm-e2e(-|$)|(existing|closed|downloads)-.*e2e|own-program$)/;

/**
 * Removes the test clusters that an interrupted run left behind. Does not use Pulumi, because the clusters may be
 * broken or protected from deletion.
 */
export async function removeLeftovers(): Promise<void> {
    await ensureDocker();
    const networks = await docker("network", "ls", "--format", "{{.Name}}");
    for (const network of networks.filter((name) => testNetwork.test(name))) {
        console.error(`removing ${network}, a Docker network left over from an earlier scenario`);
        for (const container of await docker("ps", "--all", "--quiet", "--filter", `network=${network}`)) {
            await docker("rm", "--force", "--volumes", container);
        }
        await docker("network", "rm", network);
    }
    for (const stack of existsSync(".state") ? readdirSync(".state").filter((name) => /^e2e(-|$)/.test(name)) : []) {
        rmSync(`.state/${stack}`, { recursive: true });
        rmSync(`Pulumi.${stack}.yaml`, { force: true });
    }
}

async function docker(...args: string[]): Promise<string[]> {
    return (await execa("docker", args, { lines: true })).stdout;
}
