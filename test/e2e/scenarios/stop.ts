import { leavesNothing } from "../support/leftovers";
import { cluster } from "../support/shared";

describe("npm stop", () => {
    before(() => cluster.isStarted());

    leavesNothing(cluster, () => cluster.stop(), `PULUMI_STACK=${cluster.stack}`);
});
