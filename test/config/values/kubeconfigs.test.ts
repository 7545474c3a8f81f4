import assert from "node:assert/strict";
import { kubeconfigs } from "../../../config/values/kubeconfigs";

describe("the key kubeconfigs", () => {
    it("defaults to the whole cluster and a year, and drops repeated namespaces", () => {
        assert.deepEqual(
            kubeconfigs({ a: { role: "view" }, b: { role: "my:role", namespaces: "y, x, y", days: "7" } }),
            {
                a: { role: "view", days: 365 },
                b: { role: "my:role", namespaces: ["y", "x"], days: 7 },
            },
        );
    });

    for (const [entry, message] of [
        [{}, /a: role is missing/],
        [{ role: "view, edit" }, /not the name of a single ClusterRole/],
        [{ role: "view", namespace: "x" }, /"namespace" is not known/],
        [{ role: "view", namespaces: [] }, /the list is empty/],
        [{ role: "view", namespaces: null }, /the list is empty/],
        [{ role: "view", namespaces: ["*"] }, /not a valid namespace/],
        [{ role: "view", days: 0 }, /from 1 to 3650/],
        [{ role: "view", days: 3651 }, /from 1 to 3650/],
    ] as const) {
        it(`refuses ${JSON.stringify(entry)}`, () => {
            assert.throws(() => kubeconfigs(JSON.stringify({ a: entry })), message);
        });
    }

    for (const name of ["Alice", "system:admin", "a".repeat(33)]) {
        it(`refuses the name ${name}`, () => {
            assert.throws(() => kubeconfigs({ [name]: { role: "view" } }), /is not a valid name/);
        });
    }
});
