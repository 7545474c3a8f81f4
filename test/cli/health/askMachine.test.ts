import assert from "node:assert/strict";
import { reportFrom } from "../../../cli/health/askMachine";
import { sshArguments } from "../../../cli/stack/ssh";

describe("sshArguments", () => {
    it("accepts only the pinned host key, and never prompts", () => {
        assert.deepEqual(
            sshArguments(
                { ssh: ["-i", ".state/dev/login-key", "admin@172.30.0.11"] },
                { command: "bash -s -- inspect", limitSeconds: 20 },
            ),
            [
                "-F",
                "none",
                "-T",
                "-o",
                "BatchMode=yes",
                "-o",
                "StrictHostKeyChecking=yes",
                "-o",
                "GlobalKnownHostsFile=none",
                "-o",
                "ConnectTimeout=5",
                "-o",
                "ServerAliveInterval=5",
                "-o",
                "LogLevel=ERROR",
                "-i",
                ".state/dev/login-key",
                "admin@172.30.0.11",
                "sudo --non-interactive timeout --kill-after=5 20 bash -s -- inspect",
            ],
        );
    });
});

describe("reportFrom", () => {
    const table: { title: string; ended: Parameters<typeof reportFrom>[0]; problem: string }[] = [
        {
            title: "an ssh error, using its last line",
            ended: {
                code: 255,
                stdout: "",
                stderr: "warning\nssh: connect to host 172.30.0.11 port 22: No route to host\n",
            },
            problem: "ssh: connect to host 172.30.0.11 port 22: No route to host",
        },
        {
            title: "a script failure",
            ended: {
                code: 97,
                stdout: "",
                stderr: "\nFAILED  worker-1, while: start\n  seen:    cut failed\n  cause:   …\n",
            },
            problem: "cut failed",
        },
        {
            title: "an ssh failure without output, using its exit code",
            ended: { code: 1, stdout: "", stderr: "" },
            problem: "ssh exited with code 1",
        },
        {
            title: "a remote timeout",
            ended: { code: 124, stdout: "", stderr: "" },
            problem: "no report within 20 s",
        },
        {
            title: "a local timeout",
            ended: { code: null, stdout: "", stderr: "" },
            problem: "no report within 20 s",
        },
        {
            title: "a malformed report",
            ended: { code: 0, stdout: "hello", stderr: "" },
            problem: "the health report is truncated",
        },
    ];
    table.forEach(({ title, ended, problem }) => {
        it(`returns a problem for ${title}`, () => {
            assert.deepEqual(reportFrom(ended), { problem });
        });
    });

    it("reads a report", () => {
        const learnt = reportFrom({ code: 0, stdout: "record\t3\nend\n", stderr: "" });

        assert.equal("value" in learnt ? learnt.value.recordedFiles : undefined, 3);
    });
});
