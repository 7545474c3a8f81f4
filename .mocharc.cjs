"use strict";
/*
 * Mocha's configuration for the hermetic tests: those of `npm test`, or the files that are named. Tests of scripts, those that run
 * on machines and those of the `npm` commands, start thousands of processes, so they have commands of their own.
 */
const { availableParallelism } = require("node:os");

const namesFiles = process.argv.some((argument) => argument.endsWith(".test.ts"));

// A bash whose input is a socket, as Node's are, takes itself for one on a remote machine unless another shell is above it, and
// reads files of the user.
process.env.SHLVL ??= "1";

module.exports = {
    // The mocks make so much that is soon forgotten that a third of their time went into collecting it, bit by bit.
    "node-option": [
        "import=tsx",
        "min-semi-space-size=64",
        "max-semi-space-size=64",
        "disable-warning=ExperimentalWarning",
    ],
    require: ["./test/support/fakeNodesFolder.ts", "./test/support/withoutProgramLog.ts"],
    spec: namesFiles ? [] : ["test/**/*.test.ts"],
    ignore: namesFiles ? [] : ["test/e2e/**", "test/contract/**", "test/{scripts,offline}/**", "test/**/*.sh.test.ts"],
    "forbid-only": true,
    parallel: true,
    jobs: Math.max(2, availableParallelism()),
    // Only what hangs takes so long, on any machine.
    timeout: "10m",
};
