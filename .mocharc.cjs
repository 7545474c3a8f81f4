"use strict";
/*
 * Mocha's configuration for the hermetic tests. It runs the files named on the command line, or else those of `npm
 * test`. Tests of machine scripts and of the CLI start thousands of processes, so they have separate npm scripts.
 */
const { availableParallelism } = require("node:os");

const namesFiles = process.argv.some((argument) => argument.endsWith(".test.ts"));

// Keeps bash from reading the user's ~/.bashrc. Bash assumes a remote login if it is the top-level shell and its stdin
// is a socket, and Node's pipes are sockets.
process.env.SHLVL ??= "1";

// The program refuses a stale socket, and no test may depend on the agent of whoever runs it.
delete process.env.SSH_AUTH_SOCK;

module.exports = {
    // Enlarges V8's young generation. With the default size, mock tests spend a third of their time collecting garbage.
    "node-option": [
        "import=tsx",
        "min-semi-space-size=64",
        "max-semi-space-size=64",
        "disable-warning=ExperimentalWarning",
    ],
    require: ["./test/support/fakeNodesFolder.ts", "./test/support/withoutProgramLog.ts"],
    spec: namesFiles ? [] : ["test/**/*.test.ts"],
    ignore: namesFiles
        ? []
        : ["test/e2e/**", "test/contract/**", "test/{scripts,offline}/**", "test/**/*.{sh,cli}.test.ts"],
    "forbid-only": true,
    parallel: true,
    jobs: Math.max(2, availableParallelism()),
    // Long enough that only a hanging test reaches it, even on a slow machine.
    timeout: "10m",
};
