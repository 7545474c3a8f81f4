import assert from "node:assert/strict";
import { localChanges, localFacts } from "../../../../components/platforms/local/facts";
import { configOf } from "../../../support/configOf";

describe("localChanges", () => {
    const on = { ingress: "traefik" };

    for (const [title, before, after, keys] of [
        ["ingress is turned on", {}, on, ["ingress"]],
        ["ingress is turned off", on, {}, ["ingress"]],
        ["a published port changes", on, { ...on, localHttpPort: 8080 }, ["localHttpPort"]],
        ["an unused port changes", {}, { localHttpPort: 8080 }, []],
    ] as const) {
        it(`${keys.length === 0 ? "keeps" : "replaces"} the load balancer when ${title}`, () => {
            assert.deepEqual(
                localChanges(localFacts(configOf(before)), localFacts(configOf(after))).balancerKeys,
                keys,
            );
        });
    }
});
