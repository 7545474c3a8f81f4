import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { standInLog } from "../../../contract/support/standInPlugins";
import { StandInAccount, type TestRun } from "../../support/account/standInAccount";
import { waitFor } from "../../support/command";
import { killTree } from "../../support/processes";

describe("npm run test:aws leaves no resources in a fake account", () => {
    let account: StandInAccount;

    beforeEach(() => {
        account = new StandInAccount();
    });

    afterEach(() => {
        rmSync(account.folder, { recursive: true });
    });

    it("when it runs to completion", async () => {
        assert.equal(await account.testAws().ended, 0, account.ofRun("report.md"));

        const report = await leavesNothing();
        console.log(report);
        assert.deepEqual(
            [...new Set(report.match(/(?<=^- passed: )\w+/gm))],
            ["create", "kill", "replace", "scale", "upgrade", "pool", "destroy"],
        );
        assert.equal(standInLog(account.folder).filter((line) => line.startsWith("make Instance ")).length, 9);
    });

    it("after Ctrl-C while the network is being created", async () => {
        const { pid, ended } = await account.heldAt("make Vpc machines-network");

        process.kill(-pid, "SIGINT");
        await releaseWhenInterrupted();

        assert.notEqual(await ended, 0);
        assert.match(await leavesNothing(), /FAILED: the run was interrupted/);
    });

    it("when the command is killed while a claim has a volume", async () => {
        const { pid } = await account.heldAt("make Volume of-claim");

        process.kill(-pid, "SIGKILL");
        await waitFor("the interruption", Infinity, () => /== destroy/.exec(account.ofRun("log")) ?? undefined);
        account.release();

        await leavesNothing();
    });

    it("when keeper.sh is killed while a control plane is replaced", async () => {
        const { ended } = await account.heldAt("end Command control-plane-1-admit");

        process.kill(Number(account.ofRun("keeper")), "SIGKILL");
        await releaseWhenInterrupted();

        assert.equal(await ended, 1);
        await leavesNothing();
    });

    it("when the computer crashes before an instance is recorded in the state", async () => {
        await goDown(await account.heldAt("make Instance machines-worker-3"));

        assert.equal(await account.testAws("--clean").ended, 0, account.ofRun("report.md"));

        await leavesNothing();
        assert.match(String(account.ofRun("log").match(/^terminating .*/gm)), /^terminating machines-worker-3-\S+$/);
    });

    it("when the computer crashes while the cluster is being destroyed", async () => {
        await goDown(await account.heldAt("end Instance machines-control-plane-2"));

        assert.equal(await account.testAws("--clean").ended, 0, account.ofRun("report.md"));

        await leavesNothing();
    });

    async function releaseWhenInterrupted(): Promise<void> {
        await waitFor("the interruption", Infinity, () => /\^C received/.exec(account.ofRun("log")) ?? undefined);
        account.release();
    }

    async function goDown({ pid, ended }: TestRun): Promise<void> {
        process.kill(-pid, "SIGSTOP");
        killTree(Number(account.ofRun("keeper")));
        process.kill(-pid, "SIGKILL");
        await ended;
        account.release();
        assert.ok(account.left().some((each) => each.startsWith("Vpc.")));
    }

    /** Returns the report. */
    async function leavesNothing(): Promise<string> {
        await waitFor("the keeper to end", Infinity, () => account.ofRun("status"));
        const report = account.ofRun("report.md");
        assert.deepEqual(account.left(), [], report);
        assert.match(report, /\nLeft in the account: nothing\n$/);
        return report;
    }
});
