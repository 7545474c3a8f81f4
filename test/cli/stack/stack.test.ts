import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inProjectTerms, locateStack } from "../../../cli/stack/stack";
import { writeIn } from "../../support/writeIn";

describe("a command in a message", () => {
    for (const [text, expected] of [
        ["run npm start again", "run pulumi up again"],
        ["npm start -- --refresh", "pulumi up --refresh"],
        ["npm stop", "pulumi destroy"],
        ["npm run pulumi -- stack output", "pulumi stack output"],
        ["npm run backup -- --list", "npx pulumi-kubeadm backup --list"],
        ["npm run --silent status -- --json", "npx pulumi-kubeadm status --json"],
        ["npm run reboot, or npm run status", "npx pulumi-kubeadm reboot, or npx pulumi-kubeadm status"],
    ] as const) {
        it(`"${text}" becomes "${expected}" only in the user's own project`, () => {
            assert.equal(inProjectTerms({ isProgram: false }, text), expected);
            assert.equal(inProjectTerms({ isProgram: true }, text), text);
        });
    }
});

describe("the default stack", () => {
    const [start, { PULUMI_STACK }] = [process.cwd(), process.env];
    let folder: string;

    beforeEach(() => {
        folder = mkdtempSync(join(tmpdir(), "stack-"));
        writeIn(folder, "Pulumi.yaml", "name: pulumi-kubeadm");
        process.chdir(folder);
        delete process.env.PULUMI_STACK;
    });

    afterEach(() => {
        process.chdir(start);
        Object.assign(process.env, PULUMI_STACK && { PULUMI_STACK });
        rmSync(folder, { recursive: true });
    });

    for (const [files, expected] of [
        [["Pulumi.prod.yaml", "Pulumi.old.yaml.bak"], "prod"],
        [["Pulumi.prod.yaml", "Pulumi.test.yaml"], "dev"],
        [["Pulumi.prod.yaml", ".state/dev/passphrase"], "dev"],
    ] as const) {
        it(`is ${expected} with ${files.join(" and ")}`, async () => {
            for (const file of files) {
                writeIn(folder, file, "");
            }

            assert.equal((await locateStack({})).name, expected);
        });
    }
});
