import assert from "node:assert/strict";
import {
    checkoutWithCluster,
    exportedComponent,
    exportedProgram,
    exportedState,
    inShop,
    outputsWithAccess,
} from "../../../support/clusterStack";
import type { ScriptFolder } from "../../../support/scriptFolder";

/** Only worker-1 responds, with a stopped kubelet. Repairs are recorded and fail, which skips the wait for recovery. */
const ssh = String.raw`#!/usr/bin/env bash
if grep -E '\b(DO|TARGET)=' >>"$FOLDER/repairs"; then exit 1; fi
[[ $* == *worker-1* ]] || { echo "No route to host" >&2; exit 255; }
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

describe("pulumi-kubeadm repair of a file that a step writes", () => {
    const component = exportedComponent("shop", outputsWithAccess());
    const commandNamed = (name: string) => ({
        urn: `urn:pulumi:prod::shop::${component.type}$kubeadm:index:Node$command:local:Command::${name}`,
        type: "command:local:Command",
        parent: component.urn,
    });
    const [prepare, other] = [commandNamed("worker-1-prepare"), commandNamed("worker-2-prepare")];
    const plan = { resourcePlans: {} };
    let checkout: ScriptFolder;

    beforeEach(() => {
        checkout = checkoutWithCluster({});
        checkout.write("state", exportedState(component, prepare));
        checkout.stub(
            "ssh",
            String.raw`[[ $* == *worker-1* ]] || { echo "No route to host" >&2; exit 255; }; printf 'record\t4\nfile\tchanged\t/etc/containerd/config.toml\nend\n'`,
        );
        // The update fails, which skips the wait for recovery.
        checkout.stub(
            "pulumi",
            'case " $* " in *" export "*) cat "$FOLDER/state" ;; *" preview "*) cat "$FOLDER/preview" ;; *) exit 1 ;; esac',
        );
    });

    afterEach(() => {
        checkout.remove();
    });

    it("replaces that step alone", () => {
        const { updates } = repair({ steps: [{ op: "same", urn: prepare.urn }] }, plan);

        assert.deepEqual(
            updates.map((call) => call.match(/--replace \S+/g)),
            [[`--replace ${prepare.urn}`]],
        );
    });

    for (const [title, printed, message] of [
        [
            "the stack has another pending change",
            [{ steps: [{ op: "create", urn: other.urn }] }, plan],
            /pending changes to worker-2-prepare/,
        ],
        [
            "the preview fails",
            [{ diagnostics: [{ severity: "error", message: "podSubnet cannot change" }] }],
            /podSubnet cannot change/,
        ],
    ] as const) {
        it(`runs no update if ${title}`, () => {
            const { status, output, updates } = repair(...printed);

            assert.deepEqual(updates, []);
            assert.match(output, message);
            assert.notEqual(status, 0);
        });
    }

    /** Repairs the cluster, while `pulumi preview` prints these documents. */
    function repair(...printed: readonly object[]) {
        checkout.write("preview", printed.map((document) => `${JSON.stringify(document, undefined, 2)}\n`).join(""));
        const { status, stdout, stderr } = checkout.bash(`${inShop} repair --yes`);
        return {
            status,
            output: stdout + stderr,
            updates: checkout.calls("pulumi ").filter((call) => / up /.test(call)),
        };
    }
});
