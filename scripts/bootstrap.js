"use strict";
/*
 * Runs before every command: checks the Node version, detects flags that npm swallowed because "--" was missing, and
 * installs missing npm packages. Written in ES5 without dependencies, so that any Node version can run it.
 */
var childProcess = require("child_process");
var fs = require("fs");
var path = require("path");

var root = path.join(__dirname, "..");
var found = process.versions.node.split(".").map(Number);

function readJson(file) {
    return JSON.parse(fs.readFileSync(path.join(root, file), "utf8"));
}

/* Whether the running Node.js version satisfies a semver range, such as "^20.19" or ">=22.13". */
function fits(range) {
    var least = range.replace(/^\D+/, "").split(".").map(Number);
    var isLaterMajor = range.charAt(0) === ">" && found[0] > least[0];
    return isLaterMajor || (found[0] === least[0] && found[1] >= least[1]);
}

function describeRange(range) {
    var least = range.replace(/^\D+/, "");
    return range.charAt(0) === ">" ? least + " or newer" : least + " or a newer " + least.split(".")[0] + ".x";
}

function checkNode() {
    var ranges = readJson("package.json").engines.node.split(" || ");
    if (!ranges.some(fits)) {
        var needed = ranges.map(describeRange).join(", or ");
        console.error("you are running Node " + process.versions.node + "; this project needs Node " + needed);
        process.exit(1);
    }
}

function checkFlags() {
    var refusal = require("./npm-flags.js").currentRefusal();
    if (refusal !== undefined) {
        console.error(refusal);
        // Exit with 2, because `status` and `review` use exit code 1 to report their findings.
        process.exit(2);
    }
}

/* Whether node_modules matches the lock file. Optional packages may be absent, since some are for other systems. */
function arePackagesInstalled() {
    var record = "node_modules/.package-lock.json";
    if (!fs.existsSync(path.join(root, record))) {
        return false;
    }
    var installed = readJson(record).packages;
    var locked = readJson("package-lock.json").packages;
    return Object.keys(locked).every(function (name) {
        var isCurrent = installed[name] ? installed[name].version === locked[name].version : locked[name].optional;
        return name === "" || isCurrent === true;
    });
}

/*
 * Runs `npm ci` if packages are missing. Does nothing without a lock file, as when pulumi-kubeadm is installed as a
 * dependency.
 */
function installPackages() {
    if (!fs.existsSync(path.join(root, "package-lock.json")) || arePackagesInstalled()) {
        return;
    }
    console.error("installing the npm packages listed in package-lock.json");
    var args = ["ci", "--include=dev", "--no-dry-run", "--no-audit", "--no-fund", "--loglevel", "error"];
    // npm's output goes to stderr, since stdout may be JSON.
    var status = childProcess.spawnSync("npm", args, { cwd: root, stdio: ["ignore", 2, 2] }).status;
    if (status !== 0) {
        console.error("npm ci failed in " + root + "; fix the cause, then run the command again");
        process.exit(status || 1);
    }
}

checkNode();
checkFlags();
installPackages();
