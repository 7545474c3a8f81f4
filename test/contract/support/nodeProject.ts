import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { packageRoot } from "../../../base/packageRoot";
import { writeIn } from "../../support/writeIn";
import { engineEnvironment } from "./engineEnvironment";

/** A temporary Pulumi project for Node.js, with the stack `dev` and stand-ins for `plugins`. */
export class NodeProject {
    readonly folder = mkdtempSync(join(tmpdir(), "node-project-"));
    readonly env: NodeJS.ProcessEnv;

    constructor(runtime: string | object, plugins: readonly string[] = []) {
        this.env = { ...process.env, ...engineEnvironment(this.folder, plugins) };
        this.write("Pulumi.yaml", JSON.stringify({ name: "shop", runtime }));
        this.write("package.json", "{}");
        symlinkSync(join(packageRoot, "node_modules"), join(this.folder, "node_modules"));
        this.pulumi("stack", "init", "dev");
    }

    write(file: string, text: string): void {
        writeIn(this.folder, file, text);
    }

    preview(program: string): { status: number | null; output: string } {
        this.write("index.js", program);
        return this.pulumi("preview");
    }

    remove(): void {
        rmSync(this.folder, { recursive: true });
    }

    private pulumi(...args: string[]): { status: number | null; output: string } {
        const options = { cwd: this.folder, env: this.env, encoding: "utf8" } as const;
        const { status, stdout, stderr } = spawnSync("pulumi", args, options);
        return { status, output: stdout + stderr };
    }
}
