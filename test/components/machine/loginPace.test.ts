import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";
import type * as pulumi from "@pulumi/pulumi";
import { loginsAtOnce } from "../../../components/machine/login";
import { LoginPace } from "../../../components/machine/loginPace";

const never = new Promise(() => undefined);

/** Declares 20 steps, and returns their turns. */
function turnsOf(pace: LoginPace, urn: Promise<unknown>, inputs?: unknown): Promise<unknown>[] {
    const declare = (turn: pulumi.Resource) =>
        ({ urn, turn }) as unknown as pulumi.Resource & { turn: Promise<unknown> };
    return Array.from({ length: 20 }, () => pace.declare(inputs, declare).turn);
}

async function started(turns: readonly Promise<unknown>[]): Promise<number> {
    const later = setTimeout(20, false);
    return (await Promise.all(turns.map((turn) => Promise.race([turn, later])))).filter(Boolean).length;
}

describe("LoginPace", () => {
    it("starts only a few steps at once, and gives no slot to steps whose inputs are missing", async () => {
        const pace = new LoginPace(3600);

        assert.equal(await started(turnsOf(pace, never, never)), 0);
        assert.equal(await started(turnsOf(pace, never)), loginsAtOnce);
    });

    it("starts the next step when one has finished", async () => {
        assert.equal(await started(turnsOf(new LoginPace(3600), Promise.resolve("urn"))), 20);
    });

    it("starts all steps although none finishes", async () => {
        assert.equal((await Promise.all(turnsOf(new LoginPace(0.001), never))).length, 20);
    });
});
