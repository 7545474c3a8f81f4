import assert from "node:assert/strict";
import { checkoutWithCluster, exportedProgram, outputsWithAccess } from "../../../support/clusterStack";
import type { ScriptFolder } from "../../../support/scriptFolder";

/** Only worker-1 responds, with a stopped kubelet. Repairs are recorded and fail, which skips the wait for recovery. */
const ssh = String.raw`#!/usr/bin/env bash
if grep -E '\b(DO|TARGET)=' >>"$FOLDER/repairs"; then exit 1; fi
[[ $* == *worker-1* ]] || exit 255
printf 'service\tkubelet\tinactive\t-\t1.37.1\nrecord\t4\nend\n'
`;

describe("pulumi-kubeadm repair", () => {
    let checkout: ScriptFolder;

    beforeEach(() => {
        checkout = checkoutWithCluster({});
        checkout.write("state", exportedProgram(outputsWithAccess()));
        checkout.write("bin/ssh", ssh);
        checkout.write("repairs", "");
    });

    afterEach(() => {
        checkout.remove();
    });

    for (const [title, flags, code, message, repairs] of [
        ["changes nothing without a terminal or --yes", "", 2, /confirming requires a terminal/, /^$/],
        [
            "only shows the plan with --dry-run",
            "--dry-run",
            1,
            /WILL\n {2}enable and start kubelet on worker-1\n/,
            /^$/,
        ],
        ["refuses --dry-run with --yes", "--dry-run --yes", 2, /cannot be used with/, /^$/],
        [
            "runs the fix with --yes, and reports its failure",
            "--yes",
            1,
            /A repair failed/,
            /^.*DO=\W?start\W?\n.*TARGET=\W?kubelet\W?\n$/,
        ],
    ] as const) {
        it(title, () => {
            const run = checkout.bash(`pulumi-kubeadm repair ${flags}`);

            assert.equal(run.status, code, run.stderr);
            assert.match(run.stdout + run.stderr, message);
            assert.match(checkout.read("repairs"), repairs);
            assert.deepEqual(
                checkout.calls("pulumi ").filter((call) => !call.includes("stack export")),
                [],
            );
        });
    }
});
