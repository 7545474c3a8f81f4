import assert from "node:assert/strict";
import { setImmediate, setTimeout } from "node:timers/promises";
import { Ledger } from "../e2e/support/ledger";

type Fault = "refused" | "committed without an answer" | "acknowledged but lost";

/** Stores one ConfigMap. The third write has the fault. */
class FakeApi {
    writes = 0;
    stored = { metadata: { resourceVersion: "0" }, data: { number: "0" } };

    constructor(private readonly fault: Fault) {}

    get(): Promise<string> {
        return Promise.resolve(JSON.stringify(this.stored));
    }

    async apply(_: string, object: unknown): Promise<string> {
        await setImmediate();
        const { metadata, data } = object as FakeApi["stored"];
        const fault = ++this.writes === 3 ? this.fault : undefined;
        assert.ok([undefined, this.stored.metadata.resourceVersion].includes(metadata.resourceVersion), "409");
        assert.notEqual(fault, "refused");
        const next = { metadata: { resourceVersion: String(this.writes) }, data };
        this.stored = fault === "acknowledged but lost" ? this.stored : next;
        assert.notEqual(fault, "committed without an answer");
        return JSON.stringify(next);
    }
}

describe("the ledger of the scenarios", () => {
    it("reports a lost write although later writes succeed", async () => {
        await assert.rejects(countWith("acknowledged but lost"), /acknowledged 2, but then held 1$/);
    });

    for (const fault of ["refused", "committed without an answer"] as const) {
        it(`keeps counting after a write that was ${fault}`, async () => {
            assert.ok((await countWith(fault)) >= 4);
        });
    }
});

async function countWith(fault: Fault): Promise<number> {
    const api = new FakeApi(fault);
    const ledger = await Ledger.start({ keptAlive: () => api });
    while (api.writes < 6) {
        await setTimeout(10);
    }
    await ledger.stop();
    return Number(api.stored.data.number);
}
