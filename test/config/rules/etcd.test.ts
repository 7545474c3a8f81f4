import assert from "node:assert/strict";
import { etcdNames } from "../../../config/rules/etcd";
import { configOf, problemsOf } from "../../support/configOf";

describe("external etcd", () => {
    it("has dedicated machines, unlike stacked etcd", () => {
        assert.deepEqual(etcdNames(configOf({ etcd: "external" })), ["etcd-1", "etcd-2", "etcd-3"]);
        assert.deepEqual(etcdNames(configOf({})), []);
    });

    it("may have 1, 3 or 5 members, of which any may be replaced", () => {
        for (const etcdNodes of [1, 3, 5]) {
            assert.deepEqual(problemsOf({ etcd: "external", etcdNodes, replace: [`etcd-${etcdNodes}`] }), []);
        }
    });

    const refused: { title: string; given: Record<string, unknown>; expected: string[] }[] = [
        {
            title: "its number of members is even",
            given: { etcd: "external", etcdNodes: 2 },
            expected: ["etcdNodes: 2 is not a supported number of members; use 1, 3 or 5"],
        },
        {
            title: "a static pod patch targets it",
            given: { etcd: "external", patches: { "etcd+merge.yaml": "spec: {priority: 1}" } },
            expected: [
                "patches: etcd+merge.yaml patches a static pod, but external etcd does not run as one; use etcdExtraArgs",
            ],
        },
        {
            title: "withoutNodes names a member",
            given: { etcd: "external", withoutNodes: ["etcd-2"] },
            expected: [
                'withoutNodes: "etcd-2" is not a node of this cluster; ' +
                    "the cluster has control-plane-1 to control-plane-3 and worker-1 to worker-2",
            ],
        },
        {
            title: "replace names an unknown member",
            given: { etcd: "external", replace: ["etcd-4"] },
            expected: [
                'replace: "etcd-4" is not a node of this cluster; the cluster has etcd-1 to etcd-3; remove etcd-4 from the list',
            ],
        },
        {
            title: "the topology is unknown",
            given: { etcd: "elsewhere" },
            expected: ['etcd: "elsewhere" is not known; use stacked or external'],
        },
    ];

    for (const { title, given, expected } of refused) {
        it(`is refused when ${title}`, () => {
            assert.deepEqual(problemsOf(given), expected);
        });
    }
});
