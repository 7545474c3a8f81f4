"use strict";
/* The library's entry point. */
require("../scripts/runInOnePiece")(module, "index.ts");

// This line never runs. Node.js scans the source for it to find the names that ES modules can import.
0 && (module.exports = { KubeadmCluster, machineUserData });
