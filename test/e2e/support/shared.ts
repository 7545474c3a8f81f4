import { localCluster } from "./clusters";
import { CommandLines } from "./processes";

/** The cluster that most scenarios share. */
export const cluster = localCluster("e2e", 240, {
    controlPlaneNodes: 3,
    workerNodes: 2,
    apiServerExtraArgs: { "max-requests-inflight": "800" },
});

/** The names of its nodes. */
export const nodes = ["control-plane-1", "control-plane-2", "control-plane-3", "worker-1", "worker-2"];

/** The command lines visible to `ps` during the tests. */
export const commandLines = new CommandLines();

after(() => {
    commandLines.stop();
});
