import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { assignments, type Script } from "../../../../components/machine/script";
import { fakeNode } from "../../../support/fakeNode";
import { scriptText } from "../../../support/programScripts";

const prelude = scriptText("prelude.sh");

describe("the prelude of all scripts", () => {
    it("prints a line for each phase", () => {
        const run = runBody('phase "kubeadm init"; phase "annotating the Node"');

        assert.equal(run.stdout, "worker-1: kubeadm init\nworker-1: annotating the Node\n");
        assert.equal(run.status, 0);
    });

    it("reports a failure with its phase, symptom, cause and repair", () => {
        const run = runBody('phase "joining"; fail "no answer" "a firewall" "open port 6443"; echo not reached');

        assert.deepEqual(run.stderr.trim().split("\n"), [
            "FAILED  worker-1, while: joining",
            "  seen:    no answer",
            "  cause:   a firewall",
            "  repair:  open port 6443",
            "  retry:   `pulumi up` resumes at this step, and skips completed steps",
        ]);
        assert.equal(run.stdout, "worker-1: joining\n");
        assert.equal(run.status, 97);
    });

    it("appends the last lines of the log to the report", () => {
        const lines = 'log_file=/var/log/join.log; mkdir -p /var/log; printf "line %s\\n" {1..40} >$log_file';

        const run = runBody(`${lines}; fail a b c`);

        assert.match(run.stderr, /last lines of \S+\/join\.log:\n {4}line 16\n(?: {4}line \d+\n){23} {4}line 40\n$/);
    });

    it("reports an unhandled command failure", () => {
        const run = runBody('phase "copying"; cat /etc/missing; echo not reached');

        assert.match(run.stderr, /FAILED {2}worker-1, while: copying\n {2}seen: {4}cat \S+ failed\n/);
        assert.equal(run.stdout, "worker-1: copying\n");
        assert.equal(run.status, 97);
    });

    it("reports an unset variable", () => {
        const run = runBody('phase "copying"; echo "$missing_value"');

        assert.match(run.stderr, /missing_value: unbound variable/);
        assert.notEqual(run.status, 0);
    });

    it("reports a failure in a command substitution only once", () => {
        const run = runBody('read_it() { fail "no such file" a b; }; text=$(read_it); echo "not reached $text"');

        assert.equal(run.stderr.match(/FAILED/g)?.length, 1);
        assert.match(run.stderr, /seen: {4}no such file/);
        assert.equal(run.stdout, "");
        assert.equal(run.status, 97);
    });

    it("puts /usr/local/bin first on the PATH if sudo omits it", () => {
        const node = fakeNode();
        node.write("/usr/local/bin/kubeadm", "echo of the program", 0o755);
        const rest = script("kubeadm").render({ NODE: "worker-1" });
        const withoutLocal = { render: () => `PATH=\${PATH%:*}\n${rest}` };

        assert.equal(node.run(withoutLocal, {}).stdout, "of the program\n");
        assert.deepEqual(node.calls("kubeadm"), []);
    });

    it("waits until a command succeeds, reports progress once a minute, and keeps the command's output", () => {
        const attempts = "attempt() { echo x >>/etc/attempts; [[ $(wc -l </etc/attempts) == 3 ]] && echo enough; }";

        const run = runBody(`${attempts}; wait_for 900 "three attempts" attempt; echo "$LAST_SEEN"`);

        assert.equal(run.stdout, "enough\n");
        assert.equal(run.stderr, "worker-1: still waiting for three attempts; last seen: nothing\n");
    });

    it("shows only the last line of output in a progress message", () => {
        const run = runBody('answer() { printf "one\\ntwo\\n"; false; }; wait_for 900 "an answer" answer || true');

        assert.match(run.stderr, /^worker-1: still waiting for an answer; last seen: two\n/);
    });

    it("reports the duration, the condition and the last output when a wait times out", () => {
        const run = runBody('answer() { echo "503"; false; }; wait_for 900 "an answer" answer || echo "gave up"');

        assert.equal(
            run.stderr,
            "worker-1: still waiting for an answer; last seen: 503\n" +
                "worker-1: waited 900 s for an answer; last seen: 503\n",
        );
        assert.equal(run.stdout, "gave up\n");
    });

    it("writes a file, and returns whether it changed", () => {
        const node = fakeNode();
        const twice = "for text in a a b; do update_file /etc/x/y.conf 0600 $text && echo changed || echo same; done";

        const run = node.run(script(twice), { NODE: "worker-1" });

        assert.deepEqual([run.stdout, run.stderr], ["changed\nsame\nchanged\n", ""]);
        assert.deepEqual([node.read("/etc/x/y.conf"), node.mode("/etc/x/y.conf")], ["b\n", "600"]);
    });

    it("fails if a file cannot be written, and keeps the old content", () => {
        const node = fakeNode();
        node.write("/etc/y.conf", "as before\n");
        node.stub("install", 'echo half >"${!#}"; exit 1');

        const run = node.run(script("ensure_file /etc/y.conf 0644 changed; echo not reached"), {
            NODE: "worker-1",
        });

        assert.equal(run.status, 97);
        assert.match(run.stderr, /seen: {4}\S+\/etc\/y\.conf could not be written\n/);
        assert.equal(run.stdout, "");
        assert.equal(node.read("/etc/y.conf"), "as before\n");
        assert.equal(node.exists("/etc/y.conf.new"), false);
    });

    it("waits for another step that holds the machine's lock", () => {
        const node = fakeNode();
        node.stub("flock", { nonblock: "exit 1" });

        const run = node.run(script("one_at_a_time; phase joining"), { NODE: "worker-1" });

        assert.equal(run.stdout, "worker-1: waiting for another script on this machine to finish\nworker-1: joining\n");
        assert.deepEqual(node.calls("flock"), ["flock --nonblock 9", "flock --wait 600 9"]);
    });

    it("reports the lock file if another step never releases it", () => {
        const node = fakeNode();
        node.stub("flock", "exit 1");

        const run = node.run(script("one_at_a_time"), { NODE: "worker-1" });

        assert.match(run.stderr, /seen: {4}another script still holds \S+\/run\/pulumi-kubeadm-worker-1\.lock/);
        assert.equal(run.status, 97);
    });

    it("reports that the step reached its time limit", async () => {
        const child = spawn("timeout", ["600", "bash", "-s"]);
        let stderr = "";
        child.stderr.on("data", (data: Buffer) => (stderr += data.toString()));
        // On SIGTERM, `timeout` signals the script just as it does at the time limit.
        child.stdout.once("data", () => child.kill());
        child.stdin.end(`NODE=worker-1\n${prelude}\nphase "joining"; while true; do command sleep 0.1; done`);

        await once(child, "close");

        assert.match(stderr, /FAILED {2}worker-1, while: joining\n {2}seen: {4}the script timed out\n/);
        assert.equal(stderr.match(/FAILED/g)?.length, 1);
    });
});

function runBody(body: string) {
    return fakeNode().run(script(body), { NODE: "worker-1" });
}

/** An ad hoc script: the prelude followed by `body`. */
function script(body: string): Pick<Script, "render"> {
    return { render: (values) => [...assignments(values), prelude, body].join("\n") };
}
