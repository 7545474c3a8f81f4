import type { ExtraArgsKey } from "../tables/ownFlags";
import { commaSeparated, goInteger } from "../values/goSyntax";

/** Validates a flag's values. Returns an error message without the flag name, or undefined if valid. */
type Check = (values: readonly string[]) => string | undefined;

/** Some flag values are valid for the component but would break the cluster. These checks reject them. */
const checks: Readonly<Record<ExtraArgsKey, Readonly<Record<string, Check>>>> = {
    apiServerExtraArgs: {
        "authorization-mode": modeProblem,
        "disable-admission-plugins": disabledProblem,
        "enable-admission-plugins": enabledProblem,
    },
    controllerManagerExtraArgs: { "bind-address": bindProblem, controllers: controllersProblem },
    schedulerExtraArgs: { "bind-address": bindProblem },
    etcdExtraArgs: { "listen-metrics-urls": metricsProblem, "quota-backend-bytes": quotaProblem },
};

/** Runs the flag's check, if it has one. The caller prefixes the returned error with the flag name. */
export function flagValueProblem(key: ExtraArgsKey, flag: string, values: readonly string[]): string | undefined {
    return checks[key][flag]?.(values);
}

/** Validates `authorization-mode`: kubelets need the Node authorizer, and kubeadm relies on RBAC. */
function modeProblem(values: readonly string[]): string | undefined {
    const given = values.join(",");
    const modes = commaSeparated(values);
    const needed = ["Node", "RBAC"];
    const others = modes.filter((mode) => !needed.includes(mode) && mode !== "AlwaysAllow");
    const instead = `write ${[...needed, ...others].join(",")}`;
    if (modes.includes("AlwaysAllow")) {
        return `: "${given}" allows every request; ${instead}`;
    }
    // kubeadm defaults to Node,RBAC when the value is empty.
    return modes.length === 0 || needed.every((mode) => modes.includes(mode))
        ? undefined
        : `: "${given}" must include both the Node and RBAC modes, which the cluster needs; ${instead}`;
}

/**
 * The admission plugin that kubeadm enables. Setting `enable-admission-plugins` replaces kubeadm's list, so the user's
 * list must include this plugin.
 */
const nodeRestriction = "NodeRestriction";

function enabledProblem(values: readonly string[]): string | undefined {
    const plugins = commaSeparated(values);
    return plugins.includes(nodeRestriction)
        ? undefined
        : `: "${plugins.join(",")}" lacks ${nodeRestriction}, so a kubelet could modify other nodes; ` +
              `write ${[nodeRestriction, ...plugins].join(",")}`;
}

function disabledProblem(values: readonly string[]): string | undefined {
    const needed = commaSeparated(values).filter((plugin) => [nodeRestriction, "ServiceAccount"].includes(plugin));
    return needed.length === 0
        ? undefined
        : `: ${needed.join(" and ")} must stay enabled; the cluster needs NodeRestriction to limit kubelets and ServiceAccount to give pods tokens, so do not list either in this flag`;
}

/** kubeadm's value of `--controllers`. It names bootstrapsigner and tokencleaner because "*" does not enable them. */
const kubeadmControllers = ["*", "bootstrapsigner", "tokencleaner"];
/** Controllers without which nodes cannot join or pods cannot start, each as [alias, name]. */
const neededControllers = [
    ["bootstrapsigner", "bootstrap-signer-controller"],
    ["tokencleaner", "token-cleaner-controller"],
    ["csrapproving", "certificatesigningrequest-approving-controller"],
    ["csrsigning", "certificatesigningrequest-signing-controller"],
    ["nodeipam", "node-ipam-controller"],
    ["nodelifecycle", "node-lifecycle-controller"],
    ["root-ca-cert-publisher", "root-ca-certificate-publisher-controller"],
    ["serviceaccount", "serviceaccount-controller"],
    ["serviceaccount-token", "serviceaccount-token-controller"],
] as const;

function controllersProblem(values: readonly string[]): string | undefined {
    const given = commaSeparated(values);
    const isOn = ([alias, name]: (typeof neededControllers)[number]): boolean =>
        !given.includes(`-${alias}`) &&
        !given.includes(`-${name}`) &&
        (given.includes(alias) || given.includes(name) || (given.includes("*") && !kubeadmControllers.includes(alias)));
    const missing = neededControllers.filter((each) => !isOn(each)).map(([alias]) => alias);
    return missing.length === 0
        ? undefined
        : `: "${given.join(",")}" disables ${missing.join(", ")}, which the cluster needs; ` +
              `start the list with ${kubeadmControllers.join(",")} and add -NAME for each controller to disable`;
}

function bindProblem(values: readonly string[]): string | undefined {
    const wrong = values.find((value) => !["127.0.0.1", "0.0.0.0", "::"].includes(value));
    return wrong === undefined
        ? undefined
        : `: "${wrong}" would break the health check, which connects to 127.0.0.1; use 127.0.0.1 or 0.0.0.0`;
}

/**
 * Validates etcd's `listen-metrics-urls`. kubeadm's probes use the first URL, and this program's health checks connect
 * to 127.0.0.1:2381.
 */
function metricsProblem(values: readonly string[]): string | undefined {
    const [first = ""] = commaSeparated(values);
    return /^http:\/\/(127\.0\.0\.1|0\.0\.0\.0):2381$/.test(first)
        ? undefined
        : `: "${first}" would break etcd's health checks; ` +
              "make http://127.0.0.1:2381 or http://0.0.0.0:2381 the first URL";
}

/** Rejects a very small `quota-backend-bytes`. 0 selects etcd's default, and a negative value means no limit. */
function quotaProblem(values: readonly string[]): string | undefined {
    const smallest = 128 * 1024 ** 2;
    const wrong = values.find((value) => goInteger(value) > 0 && goInteger(value) < smallest);
    return wrong === undefined
        ? undefined
        : `: ${wrong} bytes is too small: a full etcd rejects writes; use ${smallest} or more (8 GiB is 8589934592)`;
}
