import assert from "node:assert/strict";
import { meansSilence, stuckSteps, type WaitingStep } from "../../../components/machine/stuckSteps";

const step = { name: "a", host: "h", limitSeconds: 900, waitedSeconds: 200, patienceSeconds: 90 };

describe("a waiting step", () => {
    const table: [string, Partial<WaitingStep>, running: number, isStuck: boolean][] = [
        ["on a frozen machine", { silentSeconds: 90 }, 1, true],
        ["on a machine that may be booting", { silentSeconds: 89 }, 1, false],
        ["past a short limit during the boot", { limitSeconds: 60, patienceSeconds: 360 }, 1, false],
        ["on a frozen machine, while another step runs", { silentSeconds: 150 }, 2, false],
        ["at its limit, although another step runs", { silentSeconds: 20, waitedSeconds: 900 }, 2, true],
        ["on a machine that answers again", {}, 1, false],
        ["at its limit after an interruption", { waitedSeconds: 900 }, 1, true],
        ["that may only be queued by --parallel", { waitedSeconds: 9000, wasInterrupted: false }, 1, false],
    ];
    for (const [title, fields, running, isStuck] of table) {
        it(`${isStuck ? "is stuck" : "goes on"} ${title}`, () => {
            const stuck = stuckSteps([{ ...step, silentSeconds: 0, wasInterrupted: true, ...fields }], running);

            assert.equal(stuck.length, Number(isStuck));
        });
    }

    for (const [error, isSilent] of [
        ["Connection timed out during banner exchange", true],
        ["Timeout, server 10.0.0.1 not responding.", true],
        ["ssh: connect to host 10.0.0.1 port 22: No route to host", true],
        ["stdio forwarding failed\r\nkex_exchange_identification: Connection closed by remote host", true],
        ["kex_exchange_identification: read: Connection reset by peer", false],
        ["Connection closed by UNKNOWN port 65535", true],
        ["ssh: connect to host 10.0.0.1 port 22: Connection refused", false],
        ["admin@10.0.0.1: Permission denied (publickey).", false],
    ] as const) {
        it(`counts "${error}" as ${isSilent ? "silence" : "an answer"}`, () => {
            assert.equal(meansSilence(error), isSilent);
        });
    }
});
