import assert from "node:assert/strict";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Settings } from "./cluster";
import { Command, type Finished, lines } from "./command";

/** A running, protected cluster with a folder as its backend: of the program, or of the component. */
export interface Guarded {
    readonly name: string;
    readonly folder: string;
    readonly environment: () => NodeJS.ProcessEnv;
    /** Writes the cluster's usual settings with this edit. Returns the file that Pulumi reads. */
    readonly configure: (edit: Settings) => Promise<string>;
    readonly cli: (command: string, ...args: string[]) => Command;
}

/** Declares tests that repeat an owner's worst mistakes, without a terminal. */
export function safeguardsHold({ name, folder, environment, configure, cli }: Guarded): void {
    const pulumi = (file: string, args: readonly string[], more: NodeJS.ProcessEnv = {}): Promise<Finished> =>
        new Command("pulumi", [...args, "--config-file", file, "--skip-plugin-pre-install", "--suppress-outputs"], {
            folder,
            environment: { ...environment(), ...more },
        }).finished;
    const up = ["up", "--yes", "--skip-preview"];
    const update = async (edit: Settings, succeeds: boolean, args = up): Promise<string> => {
        const { code, output } = await pulumi(await configure(edit), args);
        assert.equal(code === 0, succeeds, output.slice(-6000));
        return output;
    };
    const kubectl = (...args: string[]): Promise<string> => cli("kubectl", ...args).succeeds();
    const write = (secret: string): Promise<string> => kubectl("create", "secret", "generic", secret);
    const data = async (): Promise<string[]> => lines(await kubectl("get", "secrets", "--output", "name"));

    it("lets only one of two copies of the state update", async () => {
        const backend = environment()["PULUMI_BACKEND_URL"]?.replace("file://", "") ?? assert.fail("no backend");
        const copies = { one: mkdtempSync(join(tmpdir(), "state-")), two: mkdtempSync(join(tmpdir(), "state-")) };
        const use = (copy: string): void => {
            rmSync(join(backend, ".pulumi"), { recursive: true });
            cpSync(join(copy, ".pulumi"), join(backend, ".pulumi"), { recursive: true });
            rmSync(copy, { recursive: true });
        };
        for (const [label, copy] of Object.entries(copies)) {
            cpSync(await configure({ workerLabels: { copy: label } }), join(copy, "stack.yaml"));
            cpSync(backend, copy, { recursive: true });
        }

        const runs = Object.entries(copies).map(async ([label, copy]) => ({
            label,
            copy,
            ...(await pulumi(join(copy, "stack.yaml"), up, { PULUMI_BACKEND_URL: `file://${copy}` })),
        }));
        const [winner, loser] = (await Promise.all(runs)).sort((a, b) => a.code - b.code);

        assert.ok(winner?.code === 0 && loser !== undefined && loser.code !== 0, winner?.output);
        assert.match(loser.output, /another copy of this Pulumi state has claimed serial/);
        assert.equal(await kubectl("get", "node/worker-1", "--output=jsonpath={.metadata.labels.copy}"), winner.label);
        use(loser.copy);
        const { output } = await cli("status").finished;
        use(winner.copy);
        assert.match(output, /this Pulumi state is outdated/);
    });

    it("goes back after an upgrade has failed with --continue-on-error", async () => {
        // The mirror lacks this version.
        const output = await update({ kubernetesVersion: "1.37.99" }, false, [...up, "--continue-on-error"]);

        assert.match(output, /not recorded as deployed/);
        await update({}, true);
    });

    it("saves a snapshot before a restore, and refuses the restore's stack file later", async () => {
        await write("monday");
        const restore = { restoreFrom: (await cli("backup").succeeds()).trim(), confirmDeletion: [name] };
        await write("tuesday");
        const [, saved = ""] = /saved a snapshot of etcd in (\S+\.db)/.exec(await update(restore, true)) ?? [];
        await update({}, true);
        await write("wednesday");

        const [, entry] = /repeats an earlier.* add (\S+@\d+) to/.exec(await update(restore, false)) ?? [];

        assert.deepEqual(await data(), ["secret/monday", "secret/wednesday"]);
        await update({ ...restore, confirmDeletion: [entry] }, true, ["preview"]);
        await update({ ...restore, restoreFrom: saved }, true);
        assert.deepEqual(await data(), ["secret/monday", "secret/tuesday"]);
    });
}
