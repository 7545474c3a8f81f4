import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { text as readAll } from "node:stream/consumers";
import { parse } from "yaml";
import * as library from "../components";
import { declarations } from "../scripts/declarations";
import { buildTarball, sourceFiles } from "../scripts/release/tarball";
import { writeIn } from "./support/writeIn";

interface Manifest {
    readonly version: string;
    readonly bin: Readonly<Record<string, string>>;
    readonly scripts: Readonly<Record<string, string>>;
    readonly dependencies: Readonly<Record<string, string>>;
    readonly devDependencies: Readonly<Record<string, string>>;
}

const root = join(__dirname, "..");
const manifest = manifestOf(root);
const exported = `${Object.keys(library).sort().join()}\n`;

const consumer = `
    import { KubeadmCluster, machineUserData } from "pulumi-kubeadm";
    import type { KeyPair, KubeadmClusterArgs, KubeadmHost, KubeadmNode, MachineUserDataArgs } from "pulumi-kubeadm";
    // @ts-expect-error: internal
    import type { ClusterData } from "pulumi-kubeadm";

    declare const key: KeyPair;
    const host: KubeadmHost = { address: "10.0.0.1", hostKey: key.publicKeyOpenssh };
    const args: KubeadmClusterArgs = { hosts: { "control-plane-1": host }, hostsKey: key.privateKeyOpenssh };
    const machine: MachineUserDataArgs = { name: "a", hostKey: key, loginKey: key };
    machineUserData(machine).apply((text) => text.length);
    new KubeadmCluster("a", args).nodes.apply((nodes: KubeadmNode[]) => nodes.length);
    // @ts-expect-error: not a boolean
    new KubeadmCluster("b", { ...args, hardened: "yes" });
`;

describe("the package", () => {
    let folder: string;
    let sources: string[];

    before(() => {
        folder = mkdtempSync(join(tmpdir(), "package-"));
        sources = sourceFiles(root);
    });

    after(() => {
        rmSync(folder, { recursive: true });
    });

    it("has the declarations that npm run fix generates", () => {
        assert.equal(readFileSync(join(root, "components/package.d.ts"), "utf8"), declarations());
    });

    it("has all files that the program and the CLI read, and no tests", () => {
        const needed = ["base", "cli", "components", "config", "offline", "policy", "scripts"].flatMap((part) =>
            readdirSync(join(root, part), { recursive: true, encoding: "utf8" })
                .filter((file) => /\.(ts|js|sh)$|Dockerfile$|go\.(mod|sum)$/.test(file))
                .map((file) => `${part}/${file}`),
        );

        assert.deepEqual(
            [...needed, "stack.schema.json"].filter((file) => !sources.includes(file)),
            [],
        );
        assert.deepEqual(
            sources.filter((path) => /^(test|dist|node_modules|\.state)\/|^package-lock/.test(path)),
            [],
        );
    });

    describe("from a release tarball", () => {
        let project: string;

        before(() => {
            // Without esbuild, only the bundles can run.
            project = newProject("release", ["esbuild"]);
            const { filename } = buildTarball(root, sources, folder);
            execFileSync("tar", ["-xzf", join(folder, filename), "--strip-components=1", "-C", installedIn(project)]);
        });

        itWorksIn(() => project);

        it("has a CLI whose help and errors name pages that can be opened", () => {
            const bin = join(installedIn(project), "cli/bin.js");
            cpSync(join(root, "examples/cluster/Pulumi.yaml"), join(project, "Pulumi.yaml"));
            const pageIn = (text: string): string =>
                readFileSync(resolve(project, /\S+\.md/.exec(text)?.[0] ?? assert.fail(text)), "utf8");

            const refused = spawnSync(process.execPath, [bin, "pulumi", "stack", "rename", "b"], { cwd: project });

            assert.match(pageIn(String(refused.stderr)), /^## Rename a stack/m);
            assert.match(pageIn(node(project, bin, "--help")), /^# Manual/);
        });

        it("has bundles that require only declared dependencies", () => {
            const dist = join(installedIn(project), "dist");
            const text = readdirSync(dist).map((file) => readFileSync(join(dist, file), "utf8"));
            const required = [...text.join().matchAll(/\b(?:require|import)\("(?!node:)((?:@[\w-]+\/)?[\w.-]+)/g)];

            const undeclared = required.map(([, name = ""]) => name).filter((name) => !(name in manifest.dependencies));

            assert.deepEqual([...new Set(undeclared)].sort(), ["@pulumi/aws", "@pulumi/pulumi"]);
        });

        it("has the types of all exports, and no internal types", () => {
            writeIn(project, "commonjs.cts", consumer);
            writeIn(project, "module.mts", consumer);
            const tsc = [require.resolve("typescript/bin/tsc"), "--noEmit", "--strict", "--module", "node16"];

            // Checking the SDK's declarations would be slow. An unresolved type of ours still fails a @ts-expect-error.
            assert.equal(node(project, ...tsc, "--skipLibCheck", "commonjs.cts", "module.mts"), "");
        });
    });

    describe("from git, without a build", () => {
        let project: string;

        before(() => {
            project = newProject("git", []);
            for (const file of sources) {
                cpSync(join(root, file), join(installedIn(project), file));
            }
            for (const name of ["library", "program", "cli", "policy"]) {
                writeIn(installedIn(project), `dist/${name}.js`, 'throw new Error("a stale bundle ran");');
            }
        });

        itWorksIn(() => project);
    });

    /** Creates a project with links to the package's dependencies and its required peer, but not to @pulumi/aws. */
    function newProject(name: string, omitted: readonly string[]): string {
        const project = join(folder, name);
        const packages = [...Object.keys(manifest.dependencies), "@pulumi/pulumi"];
        for (const each of packages.filter((dependency) => !omitted.includes(dependency))) {
            const link = join(project, "node_modules", each);
            mkdirSync(dirname(link), { recursive: true });
            symlinkSync(join(root, "node_modules", each), link);
        }
        mkdirSync(installedIn(project));
        return project;
    }
});

describe("the template in examples/cluster", () => {
    const folder = join(root, "examples/cluster");
    const { scripts, dependencies } = manifestOf(folder);

    it("has a clone's npm scripts for the CLI", () => {
        const ofClone = Object.entries(manifest.scripts).filter(([, line]) => line.startsWith("node cli/bin.js "));

        assert.deepEqual(
            scripts,
            Object.fromEntries(
                ofClone.map(([name, line]) => [name, line.replace("node cli/bin.js", "pulumi-kubeadm")]),
            ),
        );
    });

    it("has a clone's project name and SDK versions, which are part of URNs", () => {
        const settings = [folder, root].map((each) => {
            const { name, runtime } = parse(readFileSync(join(each, "Pulumi.yaml"), "utf8")) as Record<string, unknown>;
            return { name, runtime };
        });

        assert.deepEqual(settings[0], settings[1]);
        assert.deepEqual(dependencies, {
            "@pulumi/aws": manifest.devDependencies["@pulumi/aws"],
            "@pulumi/pulumi": manifest.devDependencies["@pulumi/pulumi"],
            "pulumi-kubeadm": `file:pulumi-kubeadm-${manifest.version}.tgz`,
        });
    });
});

function itWorksIn(project: () => string): void {
    it("loads with require, and so does the template's program", () => {
        cpSync(join(root, "examples/cluster/main.js"), join(project(), "main.js"));
        const text = `
            console.log(Object.keys(require("pulumi-kubeadm")).sort().join());
            console.log(typeof require("./main.js"));`;

        assert.equal(node(project(), "--eval", text), `${exported}function\n`);
    });

    it("has named exports for ES modules", () => {
        const names = exported.trim();
        writeIn(
            project(),
            "named.mjs",
            `import { ${names} } from "pulumi-kubeadm"; console.log([${names}].map((each) => each.name).join());`,
        );

        assert.equal(node(project(), "named.mjs"), exported);
    });

    it("has a CLI that prints its version", () => {
        const bin = join(installedIn(project()), manifest.bin["pulumi-kubeadm"] ?? "");

        assert.equal(node(project(), bin, "--version"), `${manifest.version}\n`);
    });

    it("has an executable policy pack that prints its port, as Pulumi expects", async () => {
        const pack = spawn(join(installedIn(project()), "policy/kubeadm-policy"), { cwd: project() });
        const errors = readAll(pack.stderr);
        try {
            const [first] = (await Promise.race([once(pack.stdout, "data"), errors.then((all) => [all])])) as unknown[];

            assert.match(String(first), /^\d+\n/);
        } finally {
            pack.kill();
        }
    });
}

function node(cwd: string, ...args: readonly string[]): string {
    const { status, stdout, stderr } = spawnSync(process.execPath, ["--no-global-search-paths", ...args], {
        cwd,
        encoding: "utf8",
    });
    assert.equal(status, 0, stdout + stderr);
    return stdout;
}

function installedIn(project: string): string {
    return join(project, "node_modules/pulumi-kubeadm");
}

function manifestOf(folder: string): Manifest {
    return JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Manifest;
}
