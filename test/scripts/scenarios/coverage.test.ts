import assert from "node:assert/strict";
import { reducedCoverage } from "../../../scripts/scenarios/coverage";

describe("the coverage of a scenario run", () => {
    const options = {
        E2E_KILLS: { full: [undefined, "2", "10", "1-2", "1-10"], reduced: ["0", "1", "1-1", "4-10"] },
        E2E_YEARS: { full: [undefined, "1", "5"], reduced: ["0", "-1", "0.5", "two", ""] },
    };
    for (const [name, { full, reduced }] of Object.entries(options)) {
        for (const value of full) {
            it(`is full with ${name}=${value ?? "(unset)"}`, () => {
                assert.deepEqual(reducedCoverage({ [name]: value }), {});
            });
        }
        for (const value of reduced) {
            it(`is reduced by ${name}=${value}`, () => {
                assert.deepEqual(reducedCoverage({ [name]: value }), { reducedBy: `${name}=${value}` });
            });
        }
    }
});
