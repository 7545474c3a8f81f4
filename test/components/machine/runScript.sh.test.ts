import assert from "node:assert/strict";
import { mock } from "node:test";
import timers from "node:timers/promises";
import { runLocally, runRemotely } from "../../../components/machine/runScript";
import { programScript } from "../../support/programScripts";
import { stubComputer } from "../../support/stubComputer";

const { signal } = new AbortController();

describe("runLocally", () => {
    it("returns stdout, and reports the lines of both streams", async () => {
        const lines: string[] = [];

        const stdout = await runLocally("echo a; echo b >&2; echo c", { signal, onLine: (line) => lines.push(line) });

        assert.deepEqual([stdout, lines.sort()], ["a\nc", ["a", "b", "c"]]);
    });

    it("fails with stderr, or else with the exit code", async () => {
        await assert.rejects(runLocally("echo a; echo b >&2; exit 3", { signal }), { message: "b" });
        await assert.rejects(runLocally("exit 3", { signal }), { message: "exit code 3" });
    });

    it("starts nothing after an abort", async () => {
        const onLine = mock.fn();

        await assert.rejects(runLocally("echo a", { signal: AbortSignal.abort(new Error("ended")), onLine }), /ended/);
        assert.equal(onLine.mock.callCount(), 0);
    });

    for (const [title, rest] of [
        ["the script and its children", "& wait"],
        ["children that outlive the script", "&"],
    ] as const) {
        it(`stops ${title} on an abort`, async () => {
            const stop = new AbortController();
            const onLine = (): void => {
                stop.abort(new Error("ended"));
            };
            const first = rest === "&" ? "while kill -0 $$ 2>/dev/null; do sleep 0.1; done" : "true";

            const result = runLocally(`(${first}; while echo; do sleep 1; done) ${rest}`, {
                signal: stop.signal,
                onLine,
            });

            await assert.rejects(result, /ended/);
        });
    }
});

describe("runRemotely", () => {
    const computer = stubComputer();
    const { setTimeout } = timers;
    const run = {
        connection: { host: "node.invalid", user: "admin", privateKey: "sesame", hostKey: "key", dialErrorLimit: 3 },
        script: programScript("record-rollout"),
        values: { NODE: "worker-1", KUBECONFIG_TEXT: "sesame", PATCH: "{}" },
        limitSeconds: 60,
    };

    afterEach(() => {
        mock.restoreAll();
    });

    it("sends the script on stdin, with no secret in the command line", async () => {
        ssh("base64 --decode | gunzip");

        assert.equal(await runRemotely(run, { signal }), run.script.render(run.values).trimEnd());
        const call = computer.lines("calls").join("\n");
        assert.match(call, /StrictHostKeyChecking=yes .* admin@node\.invalid .* sudo .* 60 bash -s -- create$/);
        assert.doesNotMatch(call, /sesame/);
    });

    it("retries until the machine accepts the connection", async () => {
        mock.method(timers, "setTimeout", () => Promise.resolve());
        ssh('[[ -e $TMPDIR/booted ]] || { : >"$TMPDIR/booted"; exit 255; }; echo done');

        assert.equal(await runRemotely(run, { signal }), "done");
        assert.equal(computer.lines("calls").length, 2);
    });

    for (const [title, body, attempts, message] of [
        ["gives up at dialErrorLimit", "echo refused >&2; exit 255", 3, "SSH to admin@node.invalid failed: refused"],
        ["does not repeat a script that failed", "echo report >&2; exit 97", 1, "report"],
        [
            "does not repeat a script that lost its connection",
            "echo phase; echo lost >&2; exit 255",
            1,
            /^FAILED {2}worker-1, .*\n.*was lost: lost/,
        ],
    ] as const) {
        it(title, async () => {
            mock.method(timers, "setTimeout", () => Promise.resolve());
            ssh(`cat >/dev/null; ${body}`);

            await assert.rejects(runRemotely(run, { signal }), { message });
            assert.equal(computer.lines("calls").length, attempts);
        });
    }

    it("stops waiting for the next attempt on an abort", async () => {
        const stop = new AbortController();
        mock.method(timers, "setTimeout", (_: number, value: unknown, options: object) => {
            const waiting = setTimeout(3_600_000, value, options);
            stop.abort();
            return waiting;
        });
        ssh("exit 255");

        await assert.rejects(runRemotely(run, { signal: stop.signal }), { name: "AbortError" });
        assert.equal(computer.lines("calls").length, 1);
    });

    function ssh(body: string): void {
        computer.stub("ssh", `echo "$*" >>"$TMPDIR/calls"\n${body}`);
    }
});
