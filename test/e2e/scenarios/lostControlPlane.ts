import { controlPlanes } from "../support/clusters";
import { survivesCrashOf } from "../support/deadControlPlane";
import { cluster } from "../support/shared";

describe("a control plane that dies", () => {
    before(() => cluster.isStarted());

    for (const machine of controlPlanes) {
        it(`leaves the API available, and rejoins by itself: ${machine}`, () => survivesCrashOf(cluster, machine));
    }
});
