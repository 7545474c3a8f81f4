import {
    existsSync,
    mkdirSync,
    mkdtempSync,
    readdirSync,
    readFileSync,
    realpathSync,
    renameSync,
    rmSync,
    writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { execa, type ResultPromise } from "execa";
import { defaultKubernetes } from "../../../../base/kubernetes";
import { DebianSystem } from "../../../support/systems/debianSystem";
import { cacheFolder } from "../cacheFolder";
import { project } from "../cluster";
import { pause, run } from "../command";

/** What the quick start would build first. The guest is too slow for that, and has no network. */
const builds = [
    ["offline/build-mirror.sh", defaultKubernetes],
    ["offline/build-addon.sh", "traefik", "local-path"],
    ["offline/build-kubernetes-provider.sh"],
    ["scripts/machine-image.sh"],
];

const guestOptions = { all: true, reject: false, killSignal: "SIGKILL" } as const;

/**
 * A computer with Debian 13, only cgroup v2 and a kernel without /proc/config.gz, in User-Mode Linux. Its user is in the
 * group `docker`, has no sudo, and has a copy of this checkout with its npm packages and offline builds.
 */
export class UserComputer {
    private readonly folder = mkdtempSync(join(tmpdir(), "user-computer-"));
    private readonly jobs = join(this.folder, "jobs");
    private guest: ResultPromise<typeof guestOptions> | undefined;
    private jobCount = 0;

    async start(): Promise<void> {
        const kernel = (await run(join(__dirname, "kernel.sh"), [])).trim();
        const system = await DebianSystem.create("trixie");
        mkdirSync(this.jobs);
        try {
            await run(...system.commandLine("sh", "-c", "npm ci && cd examples/app && npm ci --ignore-scripts"));
            await copyBuilds(system);
            await run("docker", ["save", "--output", join(this.jobs, "image.tar"), "pulumi-kubeadm/machine:bookworm"]);
            await run("chmod", ["a+r", join(this.jobs, "image.tar")]);
            const args = [kernel, system.root, system.home, this.folder];
            this.guest = execa(join(__dirname, "boot.sh"), args, guestOptions);
            await this.succeeds("docker load --input /mnt/image.tar");
        } finally {
            system.remove();
        }
    }

    async stop(): Promise<void> {
        this.guest?.kill();
        await this.guest;
        rmSync(this.folder, { recursive: true });
    }

    /** Runs a command line in the user's copy of the project, and returns its stdout and stderr. Throws if it fails. */
    async succeeds(command: string): Promise<string> {
        const job = join(this.jobs, String((this.jobCount += 1)));
        writeFileSync(job, command);
        renameSync(job, `${job}.job`);
        while (!existsSync(`${job}.code`)) {
            const ended = await Promise.race([this.guest, pause(500)]);
            if (ended !== undefined) {
                throw new Error(`the computer stopped:\n${ended.all.slice(-4000)}`);
            }
        }
        const [code, output] = [readFileSync(`${job}.code`, "utf8").trim(), readFileSync(`${job}.output`, "utf8")];
        if (code !== "0") {
            throw new Error(`exit code ${code} of ${command}:\n${output.slice(-8000)}`);
        }
        return output;
    }
}

async function copyBuilds(system: DebianSystem): Promise<void> {
    for (const [script = "", ...args] of builds) {
        await run(join(project, script), args);
    }
    const [cache, mirror] = [".cache/pulumi-kubeadm", join(cacheFolder(), "mirror")];
    const files = readdirSync(mirror).filter((name) => !name.startsWith("containerd-"));
    for (const path of ["offline/toolchain", ...files.map((name) => `mirror/${name}`)]) {
        await system.copy(join(cacheFolder(), path), join(cache, path));
    }
    // The files of the unpacked images must keep their owners.
    await run("cp", ["--archive", realpathSync(join(mirror, "containerd")), join(system.home, cache, "mirror")]);
}
