import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { execa } from "execa";
import { packageRoot } from "../../../base/packageRoot";

/** Debian 13, and Debian's unstable release, which has the newest programs. */
export const suites = ["trixie", "sid"] as const;
export type Suite = (typeof suites)[number];

/** A root file system of Debian, whose ordinary user has a copy of this checkout, with its uncommitted changes. */
export class DebianSystem {
    /** The user's home, as this computer sees it. */
    readonly home = mkdtempSync(join(tmpdir(), "debian-home-"));
    readonly project = join(this.home, "project");

    private constructor(readonly root: string) {}

    static async create(suite: Suite): Promise<DebianSystem> {
        if (process.getuid?.() !== 0) {
            throw new Error(`the tests in Debian ${suite} mount file systems; run them as root`);
        }
        const { stdout: root } = await execa(join(__dirname, "root.sh"), [suite], { stderr: "inherit" });
        const system = new DebianSystem(root);
        await system.copyProject();
        await giveToUser(system.home);
        return system;
    }

    /** The program and arguments that run a command as the user, in the project's folder. */
    commandLine(...command: string[]): [file: string, args: string[]] {
        return [join(__dirname, "enter.sh"), [this.root, this.home, ...command]];
    }

    /** Copies a file or folder of this computer to a path that is relative to the user's home. */
    async copy(source: string, target: string): Promise<void> {
        const path = join(this.home, target);
        const firstNewParent = mkdirSync(dirname(path), { recursive: true });
        await execa("cp", ["--archive", "--no-target-directory", source, path]);
        await giveToUser(firstNewParent ?? path);
    }

    remove(): void {
        rmSync(this.home, { recursive: true });
    }

    private async copyProject(): Promise<void> {
        const git = execa({ cwd: packageRoot });
        await git`git clone --quiet --no-hardlinks --no-checkout . ${this.project}`;
        const { stdout } = await git`git ls-files -z --cached --others --exclude-standard`;
        for (const file of stdout.split("\0").filter((name) => name !== "" && existsSync(join(packageRoot, name)))) {
            cpSync(join(packageRoot, file), join(this.project, file), { verbatimSymlinks: true });
        }
        await git`git -C ${this.project} add --all`;
        // The file may name a mirror of npm's registry.
        if (existsSync(join(homedir(), ".npmrc"))) {
            cpSync(join(homedir(), ".npmrc"), join(this.home, ".npmrc"), { dereference: true });
        }
    }
}

async function giveToUser(path: string): Promise<void> {
    await execa("chown", ["--recursive", "--no-dereference", "1000:1000", path]);
}
