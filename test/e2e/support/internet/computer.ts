import { createHash } from "node:crypto";
import { appendFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pulumiVersion } from "../../../../cli/setup/pulumiCli";
import { project } from "../cluster";
import { Command, run, waitFor } from "../command";
import type { Fault } from "./sites";

const script = join(__dirname, "computer.sh");
const sites = [
    "get.pulumi.com",
    "dl.k8s.io",
    "cdn.dl.k8s.io",
    "github.com",
    "release-assets.githubusercontent.com",
    "raw.githubusercontent.com",
    "registry.k8s.io",
    "ghcr.io",
    "registry-1.docker.io",
    "harbor.example.com",
];
const proxy = { address: "10.0.2.100", port: 3128 };

/** A new user's computer with a clone of the project, and fakes of all vendor sites. */
export class Computer {
    private readonly folder = mkdtempSync(join(tmpdir(), "new-computer-"));
    private readonly running: Command[] = [];
    private environment: readonly string[] = [];

    async start(): Promise<void> {
        writeFileSync(join(this.folder, "sites"), `${sites.join("\n")}\n`);
        await run(join(__dirname, "fill-sites.sh"), [this.folder, pulumiVersion]);
        this.running.push(new Command(script, ["start", this.folder]));
        await waitFor("the computer", 30, () => existsSync(join(this.folder, "pid")) || undefined);
        this.serve("docker-registry", "serve", join(this.folder, "registry.yml"));
        this.serve(...program("sites.ts"), this.folder);
        await this.run("curl", "--retry", "9", "--retry-all-errors", "--silent", "https://get.pulumi.com");
        await this.run("git", "clone", "--quiet", project, "cluster");
        this.pin();
        // Nodes trust the CAs of real registries, but not that of the fakes.
        const cas = JSON.stringify({ "docker.io": readFileSync(join(this.folder, "ca.pem"), "utf8") });
        appendFileSync(
            join(this.folder, "home", "cluster", "Pulumi.dev.yaml"),
            `  pulumi-kubeadm:registryCas: ${cas}\n`,
        );
    }

    /** Kills all its processes and deletes its files. */
    async end(): Promise<void> {
        await run(script, ["end", this.folder]);
        await Promise.all(this.running.map(({ finished }) => finished));
        rmSync(this.folder, { recursive: true });
    }

    /** Runs npm in the clone, as a user would. */
    npm(...args: string[]): Command {
        return new Command(script, ["run", this.folder, "env", "--chdir=cluster", ...this.environment, "npm", ...args]);
    }

    run(...command: string[]): Promise<string> {
        return run(script, ["run", this.folder, ...command]);
    }

    /** Injects a fault into a site. Without `fault`, clears it. */
    fail(site: string, fault?: Fault): void {
        writeFileSync(join(this.folder, "faults"), fault === undefined ? "" : `${site} ${fault}\n`);
    }

    /** Disables name resolution, leaving a proxy as the only egress. */
    moveBehindProxy(): void {
        const url = `http://${proxy.address}:${proxy.port}`;
        this.running.push(
            new Command(script, ["beside", this.folder, ...program("proxy.ts"), this.folder, String(proxy.port)]),
        );
        writeFileSync(join(this.folder, "hosts"), "127.0.0.1 localhost\n");
        writeFileSync(join(this.folder, "resolv.conf"), "nameserver 127.0.0.1\n");
        this.environment = [`http_proxy=${url}`, `https_proxy=${url}`, "no_proxy=localhost,127.0.0.1"];
    }

    private serve(...command: string[]): void {
        this.running.push(new Command(script, ["run", this.folder, ...command]));
    }

    /** Pins the checksums of the fake releases in the clone, since they differ from the vendors'. */
    private pin(): void {
        const file = join(this.folder, "home", "cluster", "base", "checksums.ts");
        const pinned = readFileSync(file, "utf8").replaceAll(/"([^"\s]+)":\s+"[0-9a-f]{64}"/g, (line, path: string) => {
            const release = join(this.folder, path);
            return existsSync(release) ? `"${path}": "${sha256(release)}"` : line;
        });
        writeFileSync(file, pinned);
    }
}

function program(file: string): [string, ...string[]] {
    return ["node", "--import", join(project, "node_modules", "tsx", "dist", "loader.mjs"), join(__dirname, file)];
}

function sha256(file: string): string {
    return createHash("sha256").update(readFileSync(file)).digest("hex");
}
