import assert from "node:assert/strict";
import { missingPrograms } from "../../../scripts/scenarios/requirements";

describe("the check for programs that scenarios need", () => {
    const cases = [
        { title: "ignores the needs of other scenarios", names: ["upgrade"], installed: [], missing: [] },
        { title: "accepts installed programs", names: ["s3"], installed: ["minio", "mc"], missing: [] },
        {
            title: "reports all missing programs at once",
            names: ["s3", "repair"],
            installed: ["minio"],
            missing: ["promtool (part of Prometheus), for repair", "mc (MinIO client), for s3"],
        },
        {
            title: "reports a shared program once",
            names: ["ownSettings", "closedNetwork"],
            installed: ["docker-registry"],
            missing: ["skopeo (Debian package), for closedNetwork and ownSettings"],
        },
    ];
    for (const { title, names, installed, missing } of cases) {
        it(title, () => {
            const programs = new Set<string>(installed);

            assert.deepEqual(
                missingPrograms(names, (program) => programs.has(program)),
                missing,
            );
        });
    }
});
