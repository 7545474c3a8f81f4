import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import {
    cpSync,
    existsSync,
    mkdirSync,
    mkdtempSync,
    readdirSync,
    readFileSync,
    rmSync,
    symlinkSync,
    writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { makeStandIns } from "../../../contract/support/standInPlugins";
import { lines, waitFor } from "../command";

const repository = join(__dirname, "../../../..");

/** A run of `npm run test:aws`, in a process group of its own as in a terminal. */
export interface TestRun {
    readonly pid: number;
    /** Its exit code; null after a signal. */
    readonly ended: Promise<unknown>;
}

/** A copy of the project that uses the real engine, but fakes AWS and everything that would connect to a machine. */
export class StandInAccount {
    readonly folder = mkdtempSync(join(tmpdir(), "account-"));
    readonly project = join(this.folder, "project");

    constructor() {
        const files = execFileSync("git", ["ls-files", "--cached", "--others", "--exclude-standard", ":!test"], {
            cwd: repository,
            encoding: "utf8",
        });
        for (const file of lines(files)) {
            cpSync(join(repository, file), join(this.project, file));
        }
        symlinkSync(join(repository, "node_modules"), join(this.project, "node_modules"));
        const commands = ["aws", "kubectl", "ssh", "timeout", "sleep", "docker", "curl"].map((name) => `bin/${name}`);
        cpSync(join(this.project, "cli/bin.js"), join(this.project, "cli/realBin.js"));
        for (const each of [...commands, "project/cli/bin.js"]) {
            cpSync(join(__dirname, "commands.sh"), join(this.folder, each));
        }
        makeStandIns(this.folder, ["aws", "command"]);
        mkdirSync(join(this.folder, "account"));
        writeFileSync(join(this.folder, "image"), "ami-1");
    }

    /** Runs `npm run test:aws` without the user's credentials or backend. */
    testAws(...args: readonly string[]): TestRun {
        const env = {
            PATH: [join(this.folder, "bin"), process.env["PATH"]].join(delimiter),
            HOME: this.folder,
            TMPDIR: this.folder,
            PULUMI_KUBEADM_SOURCE: "online",
            PULUMI_KUBEADM_PLUGINS: process.env["PULUMI_KUBEADM_PLUGINS"],
            AWS_STAND_IN: this.folder,
            AWS_PROFILE: "stand-in",
            TEST_AWS_CONFIRM: "make and destroy",
            TEST_AWS_CIDR: "198.51.100.9/32",
            npm_config_update_notifier: "false",
        };
        const child = spawn("npm", ["run", "test:aws", "--", ...args], {
            cwd: this.project,
            env,
            detached: true,
            stdio: ["ignore", "ignore", "inherit"],
        });
        return { pid: child.pid ?? NaN, ended: once(child, "exit").then(([code]: unknown[]) => code) };
    }

    /**
     * Starts a run and waits until the fake AWS has done the operation `line`. Its response is held until `release`.
     */
    async heldAt(line: string): Promise<TestRun> {
        writeFileSync(join(this.folder, "hold"), line);
        const run = this.testAws();
        const isHeld = (): boolean => existsSync(join(this.folder, "held"));
        await waitFor(line, Infinity, () => (isHeld() ? true : this.ofRun("status")));
        if (!isHeld()) {
            throw new Error(`the run never came to ${line}:\n${this.ofRun("report.md")}`);
        }
        return run;
    }

    release(): void {
        rmSync(join(this.folder, "held"));
    }

    /** Reads a file written by the last run. */
    ofRun(name: string): string {
        return readFileSync(join(this.project, ".state/awstest-run", name), "utf8");
    }

    /** Lists leftovers: resources in the account and stack files in the project. */
    left(): string[] {
        const files = ["Pulumi.awstest.yaml", ".state/awstest", ".state/awstest-run/unfinished"];
        return [
            ...readdirSync(join(this.folder, "account")),
            ...files.filter((file) => existsSync(join(this.project, file))),
        ];
    }
}
