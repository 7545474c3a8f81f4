import assert from "node:assert/strict";
import { readFileSync, existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { mock } from "node:test";
import { packageRoot } from "../../../base/packageRoot";
import { costOf } from "../../../cli/setup/costs";
import { nextEstimate, secondsLeft, steadyMinutes } from "../../../cli/setup/estimate";
import { reportProgress, withProgress } from "../../../cli/setup/progress";
import { Sandbox, stderrOf } from "./sandbox";

describe("the estimate of progress", () => {
    it("trusts the observed speed more, the longer it has been observed", () => {
        const cases = [
            [1200, 0, 0],
            [1200, 0, 120],
            [1200, 300, 300],
            [1200, 600, 1200],
            [1200, 1200, 900],
        ] as const;

        assert.deepEqual(
            cases.map(([total, finished, elapsed]) => secondsLeft(total, finished, elapsed)),
            [1200, 2400, 900, 1100, 0],
        );
    });

    it("rounds the remaining minutes, and raises them only after a clear increase", () => {
        const cases = [
            [0, 1340],
            [25, 1250],
            [20, 1290],
            [20, 1600],
            [12, 500],
            [9, 570],
            [2, 55],
        ] as const;

        assert.deepEqual(
            cases.map(([shown, seconds]) => steadyMinutes(shown, seconds)),
            [25, 25, 20, 30, 9, 9, 1],
        );
    });

    it("counts a task that reports no progress as at most 90% done, and never decreases", () => {
        const task = { task: "cluster", percent: "by-time", activity: "", runningSeconds: 900 } as const;

        assert.equal(nextEstimate({ percent: 0, minutesLeft: 0 }, [task], 900).percent, 89);
        assert.equal(nextEstimate({ percent: 95, minutesLeft: 0 }, [task], 900).percent, 95);
    });

    for (const [script, tasks] of [
        ["build-toolchain.sh", "pulumi language-nodejs providers command"],
        [
            "build-mirror.sh",
            "base kubernetes etcd coredns containerd runc cni-plugins cni-flannel flannel images archives shared",
        ],
    ] as const) {
        it(`is within 15% of the documented time of ${script}`, () => {
            const page = readFileSync(join(packageRoot, "docs", "contributing", "benchmarks.md"), "utf8");
            const minutes = Number(new RegExp(`^\\| .offline/${script}[^|]+\\| ([\\d.]+) min`, "m").exec(page)?.[1]);

            const ratio = costOf(tasks.split(" ")).seconds / 60 / minutes;

            assert.ok(Math.abs(ratio - 1) < 0.15, `the estimate is ${ratio} times the measurement`);
        });
    }

    it("finds the cost of a task by the longest known prefix of its name", () => {
        const tasks = ["pulumi-kubernetes", "pulumi-1", "pull-kube-proxy:v1.37.1", "constructor"];

        assert.deepEqual(
            tasks.map((task) => costOf([task]).seconds),
            [150, 330, 5, 5],
        );
    });
});

describe("the display of progress", () => {
    new Sandbox();

    afterEach(() => {
        mock.timers.reset();
    });

    it("prints one whole line a minute in a log, with the reports of scripts", async () => {
        mock.timers.enable({ apis: ["setInterval", "Date"] });
        const work = (): Promise<void> => {
            reportProgress("pulumi-1", 100);
            const file = join(process.env["PROGRESS"] ?? "", "kubernetes-1.37.1");
            for (let second = 0; second < 130; second++) {
                // A script truncates its file before it writes the next report.
                writeFileSync(file, second < 100 ? "10 kubernetes 1.37.1 (200 of 2000 packages)\n" : "");
                mock.timers.tick(1000);
            }
            return Promise.resolve();
        };

        const stderr = await stderrOf(() => withProgress(["pulumi-1", "kubernetes-1.37.1"], work));

        assert.match(stderr, /^(34% done, about \d+ min left: kubernetes 1\.37\.1 \(200 of 2000 packages\)\n){2}$/);
    });

    it("leaves nothing behind, also after an error", async () => {
        const listeners = process.listenerCount("SIGINT");
        let folder = "";
        const fail = (): Promise<void> => {
            folder = process.env["PROGRESS"] ?? "";
            return Promise.reject(new Error(`exists: ${existsSync(folder)}`));
        };

        const stderr = await stderrOf(() => assert.rejects(withProgress(["store"], fail), /exists: true/));

        assert.deepEqual(
            [stderr, existsSync(folder), process.env["PROGRESS"], process.listenerCount("SIGINT")],
            ["", false, undefined, listeners],
        );
    });
});
