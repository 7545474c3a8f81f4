import type { ClusterConfig } from "../../../config/clusterConfig";
import { adoptionRules } from "../../../config/rules/adoption";
import { adoptable } from "../../support/adoptedCluster";
import { assertProblem } from "../../support/assertProblem";
import { configOf, problemsOf } from "../../support/configOf";

describe("adoptionRules", () => {
    const rotation = { version: 2, phase: "trust" } as const;
    const cases: [Partial<ClusterConfig>, RegExp?][] = [
        [{ adoption: "observe" }],
        [{ adoption: "manage", rotation, restoreFrom: "a.db", replace: ["worker-1"] }],
        [{ adoption: "manage", etcd: "external" }, /etcd: stacked/],
        [{ adoption: "observe", rotation }, /^rotation: cannot be used/],
        [{ adoption: "observe", restoreFrom: "a.db" }, /^restoreFrom: cannot be used/],
        [{ adoption: "observe", replace: ["worker-1"] }, /^replace: cannot be used/],
    ];
    for (const [given, problem] of cases) {
        it(`${problem ? "refuses" : "accepts"} ${JSON.stringify(given)}`, () => {
            assertProblem(adoptionRules({ ...configOf(adoptable), ...given }), problem);
        });
    }

    it("refuses another platform", () => {
        assertProblem(problemsOf({ adoption: "observe" }), /only a cluster with "platform: hosts"/);
    });
});
