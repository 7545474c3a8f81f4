"use strict";
/*
 * Finds the flags that npm kept for itself because no "--" preceded them. This is plain JavaScript without
 * dependencies, because it runs before node_modules exists.
 *
 * npm's arguments are read from its debug log, because the other sources are unreliable:
 * - npm overwrites its /proc/PID/cmdline.
 * - The npm_config_* variables also hold settings from .npmrc and the environment.
 * - npm sets no such variable for a flag that is already on by default, such as --save.
 */
const { existsSync, readdirSync, readFileSync, readlinkSync } = require("node:fs");

const words = (text) => text.trim().split(/\s+/);

/** Options that are meant for npm itself. */
const npmSwitches = words(`audit color foreground-scripts fund if-present ignore-scripts include-workspace-root
    prefer-offline progress strict-ssl timing unicode unsafe-perm update-notifier workspaces`);
const npmValues = words(`cache cafile globalconfig https-proxy loglevel logs-dir logs-max node-options noproxy prefix
    proxy registry script-shell userconfig workspace`);
/**
 * npm 9 to 12 always export some of these settings as npm_config_* variables, so their presence does not mean that the
 * user typed a flag.
 */
const alwaysExported = words(`allow-scripts global-ignore-file global-prefix globalignorefile init-module local-prefix
    metrics-registry node-gyp npm-version user-agent`);
/**
 * This file reads the user's flags from npm's debug log, where npm has expanded short flags: `-n` appears as
 * `--no-yes`. This map restores the short flags, so that error messages show what the user typed.
 */
const shortFlags = new Map(Object.entries({ "--no-yes": "-n", "--long": "-l", "--call": "-c", "--parseable": "-p" }));

const isFlag = (argument) => /^-./.test(argument);

/**
 * Splits npm's arguments into those `before` and `after` "--", dropping npm's own options. `swallowed` lists the flags
 * that were meant for the script but came before "--".
 */
function splitArguments(argv) {
    const end = argv.includes("--") ? argv.indexOf("--") : argv.length;
    const rest = [];
    for (let index = 0; index < end; index++) {
        const name = /^--(?:no-)?(.+)/.exec(argv[index])?.[1];
        if (npmValues.includes(name)) {
            index += argv[index].startsWith("--no-") ? 0 : 1;
        } else if (npmSwitches.includes(name)) {
            index += /^(true|false|always)$/.test(argv[index + 1]) ? 1 : 0;
        } else {
            rest.push(shortFlags.get(argv[index]) ?? argv[index]);
        }
    }
    return { swallowed: rest.filter(isFlag), before: rest, after: argv.slice(end + 1) };
}

/**
 * The corrected command to suggest. It shows the placeholder ARGUMENTS if the arguments cannot be reconstructed exactly
 * or may contain a secret.
 */
function correctedCommand(script, { before, after }) {
    if (script === "npx") {
        return "npx pulumi-kubeadm ARGUMENTS";
    }
    const command = ["start", "stop", "test"].includes(script) ? `npm ${script}` : `npm run ${script}`;
    const own = before.filter((word, index) => index > before.indexOf(script) || isFlag(word));
    // In "kubectl exec POD -- COMMAND" the "--" is meant for kubectl, so keep it in the suggested command.
    const separator = script === "kubectl" && after.length > 0 && !own.every(isFlag) ? ["--"] : [];
    const args = [...own, ...separator, ...after];
    const stack = args.includes("--stack") ? (args.splice(args.indexOf("--stack"), 2)[1] ?? "NAME") : undefined;
    const prefix = stack === undefined ? "" : `PULUMI_STACK=${quoted(stack)} `;
    if (script === "start" && args.includes("--dry-run")) {
        return `${prefix}npm run review`;
    }
    // Do not suggest kubectl arguments that may be wrong. `args` comes from npm's debug log, which turns -f into
    // --force and splits --dry-run=VALUE into two words.
    const isUncertain = script === "kubectl" && (args.includes("--force") || args.includes("--dry-run"));
    if (!before.includes(script) || isUncertain || /secret|passw|token|auth/i.test(args.join(" "))) {
        return `${prefix}${command} -- ARGUMENTS`;
    }
    const line = args
        .map(quoted)
        .join(" ")
        .replace(/(--[\w-]+) (true|false)(?= |$)/g, "$1=$2");
    return `${prefix}${command}${line === "" ? "" : ` -- ${line}`}`;
}

function quoted(word) {
    return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

/**
 * Drops the options of npx itself, which come before "pulumi-kubeadm" or "--".
 * For example, `exec --yes pulumi-kubeadm up` becomes `npx pulumi-kubeadm up`.
 */
function withoutExecOptions(argv) {
    const program = argv.findIndex((word) => word === "--" || /^pulumi-kubeadm(@|$)/.test(word));
    return program === -1 ? [] : ["npx", ...argv.slice(program)];
}

/** The error message if npm swallowed flags that were meant for the script; otherwise undefined. */
function refusal(script, argv) {
    const parts = splitArguments(script === "npx" ? withoutExecOptions(argv) : argv);
    if (parts.swallowed.length === 0) {
        return undefined;
    }
    const names = parts.swallowed.map((flag) => flag.split("=")[0]).join(", ");
    return `npm does not pass on ${names} without "--" before it, so nothing was done. Run:\n  ${correctedCommand(script, parts)}`;
}

/** Returns `fallback` if the action throws. Failed reads are normal: /proc entries vanish, and .npmrc may not exist. */
function orElse(fallback, action) {
    try {
        return action();
    } catch {
        return fallback;
    }
}

const read = (file) => orElse("", () => readFileSync(file, "utf8"));

/** The /proc folder of the nearest npm among the ancestors of this process. */
function findNpm() {
    for (let pid = process.ppid; pid > 0; pid = Number(/^PPid:\s*(\d+)/m.exec(read(`/proc/${pid}/status`))?.[1])) {
        if (read(`/proc/${pid}/cmdline`).startsWith("npm ")) {
            return `/proc/${pid}`;
        }
    }
    return undefined;
}

function loggedArguments(npm) {
    const log = orElse([], () => readdirSync(`${npm}/fd`))
        .map((fd) => `${npm}/fd/${fd}`)
        .find((file) => /-debug-\d+\.log( \(deleted\))?$/.test(orElse("", () => readlinkSync(file))));
    const line = /^\d+ verbose argv (.*)/m.exec(read(log))?.[1];
    return orElse(undefined, () => line.match(/"(?:[^"\\]|\\.)*"/g).map((word) => JSON.parse(word)));
}

/**
 * Guesses which flags the user typed, from the npm_config_* variables.
 * This is the fallback when the exact command line cannot be read from npm's debug log.
 */
function inferredArguments(environOfNpm, env) {
    const nameOf = (key) => key.toLowerCase().replace("npm_config_", "").replaceAll("_", "-");
    const files = [
        `${env.npm_config_local_prefix}/.npmrc`,
        env.npm_config_userconfig,
        env.npm_config_globalconfig,
        env.npm_execpath?.replace(/bin\/[^/]+$/, "npmrc"),
    ];
    const ambient = [
        ...environOfNpm.split("\0").filter((line) => /^npm_config_/i.test(line)),
        ...files.flatMap((file) => read(file).split("\n")),
    ].map((line) => /^\s*([\w.-]*)(?:\s*=\s*(\S*))?/.exec(line));
    // Whether an npm setting came from the shell's environment or an .npmrc, rather than from a flag.
    // A setting that is configured as false but is now "true" must have come from a flag.
    const isAmbient = (key) =>
        ambient.some(
            ([, name, value]) =>
                nameOf(name) === nameOf(key) && !(env[key] === "true" && ["", "false"].includes(value)),
        );
    return Object.keys(env)
        .filter((key) => key.startsWith("npm_config_") && !isAmbient(key))
        .filter((key) => ![...alwaysExported, ...npmValues].includes(nameOf(key)))
        .map((key) => `--${env[key] === "" ? "no-" : ""}${nameOf(key)}`);
}

/** Returns an error message if npm swallowed this script's flags because "--" was missing; otherwise undefined. */
function currentRefusal() {
    const script = process.env.npm_lifecycle_event;
    if (script === undefined) {
        return undefined;
    }
    if (!existsSync("/proc/self/fd")) {
        return refusalWithoutProc(process.env);
    }
    const npm = findNpm();
    return npm && refusal(script, loggedArguments(npm) ?? inferredArguments(read(`${npm}/environ`), process.env));
}

/** Returns an error message if npm swallowed flags meant for the script. Used on systems without /proc, like macOS. */
function refusalWithoutProc(env) {
    // Other package managers pass all flags to the script.
    const isNpm = env.npm_config_user_agent?.startsWith("npm/");
    return isNpm ? refusal(env.npm_lifecycle_event, inferredArguments("", env)) : undefined;
}

module.exports = { currentRefusal, refusal, refusalWithoutProc };
