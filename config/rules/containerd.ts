import { isDeepStrictEqual } from "node:util";
import { parse } from "toml";
import { pauseImageOf, software } from "../../base/software";
import type { ClusterConfig } from "../clusterConfig";
import { didYouMean } from "../../base/names";
import { messageOf } from "../values/readers";

/**
 * Top-level keys of containerd's configuration.
 * https://github.com/containerd/containerd/blob/v2.3.7/docs/man/containerd-config.toml.5.md
 */
const keys = [
    "cgroup",
    "debug",
    "disabled_plugins",
    "oom_score",
    "plugins",
    "proxy_plugins",
    "required_plugins",
    "stream_processors",
    "temp",
    "timeouts",
];

/**
 * The plugin names that the user's TOML may contain. The list comes from `containerd config default`, with the optional
 * snapshotters added.
 */
const plugins = [
    "cri.v1.images",
    "cri.v1.runtime",
    "differ.v1.erofs",
    "gc.v1.scheduler",
    "grpc.v1.cri",
    "image-verifier.v1.bindir",
    "internal.v1.opt",
    "internal.v1.tracing",
    "metadata.v1.bolt",
    "metrics.v1.grpc-prometheus",
    "monitor.container.v1.restart",
    "monitor.task.v1.cgroups",
    "mount-handler.v1.erofs",
    "nri.v1.nri",
    "runtime.v2.task",
    "server.v1.debug",
    "server.v1.grpc",
    "server.v1.grpc-tcp",
    "server.v1.metrics",
    "server.v1.ttrpc",
    "service.v1.diff-service",
    "service.v1.tasks-service",
    "shim.v1.manager",
    "snapshotter.v1.blockfile",
    "snapshotter.v1.btrfs",
    "snapshotter.v1.devmapper",
    "snapshotter.v1.erofs",
    "snapshotter.v1.native",
    "snapshotter.v1.overlayfs",
    "snapshotter.v1.zfs",
    "tracing.processor.v1.otlp",
    "transfer.v1.local",
].map((plugin) => `io.containerd.${plugin}`);

/** Settings that the user must not set, by TOML path, each with its error message. */
const own: Readonly<Record<string, string>> = {
    version: "is always 3 and is set automatically; leave it out",
    imports: "is set automatically; put your settings directly in this TOML instead of importing files",
    root: "cannot be changed, since nodes rely on the default data directory; leave it out",
    state: "cannot be changed, since nodes rely on the default state directory; leave it out",
    grpc: 'is deprecated; use plugins."io.containerd.server.v1.grpc"',
    metrics: 'is deprecated; use plugins."io.containerd.server.v1.metrics"',
    ttrpc: 'is deprecated; use plugins."io.containerd.server.v1.ttrpc"',
    "plugins.io.containerd.server.v1.grpc.address": "is the socket that the kubelet connects to; leave it out",
    "plugins.io.containerd.cri.v1.images.registry": "is controlled by the key registryMirrors; set that key instead",
    "plugins.io.containerd.cri.v1.images.pinned_images.sandbox":
        "is set automatically to the pause image that kubeadm expects; leave it out",
    "plugins.io.containerd.cri.v1.runtime.cni": "is managed by the CNI plugin; leave it out",
    "plugins.io.containerd.cri.v1.runtime.containerd.runtimes.runc.options.SystemdCgroup":
        "is set automatically to match the kubelet; leave it out",
};

/** The containerd settings that nodes require, by TOML path. The user's TOML may repeat them but not change them. */
function requiredValues(version: string, imageRepository: string | undefined): Readonly<Record<string, unknown>> {
    return {
        root: "/var/lib/containerd",
        state: "/run/containerd",
        "plugins.io.containerd.server.v1.grpc.address": "/run/containerd/containerd.sock",
        "plugins.io.containerd.cri.v1.images.registry.config_path": "/etc/containerd/certs.d",
        "plugins.io.containerd.cri.v1.images.pinned_images.sandbox": pauseImageOf(version, imageRepository),
        "plugins.io.containerd.cri.v1.runtime.cni.bin_dirs": ["/opt/cni/bin"],
        "plugins.io.containerd.cri.v1.runtime.cni.conf_dir": "/etc/cni/net.d",
        "plugins.io.containerd.cri.v1.runtime.containerd.runtimes.runc.options.SystemdCgroup": true,
    };
}

/**
 * Rejects unknown keys and plugins in the containerd TOML, and settings that pulumi-kubeadm controls. The fields inside
 * a plugin are checked later, on the machine.
 */
export function containerdRules({
    containerd,
    workerPools,
    kubernetesVersion,
    imageRepository,
}: ClusterConfig): string[] {
    const required = requiredValues(kubernetesVersion, imageRepository);
    return [
        ...problems("containerd", containerd, required),
        ...Object.entries(workerPools).flatMap(([pool, settings]) =>
            problems(`workerPools: ${pool}: containerd`, settings.containerd, required),
        ),
    ];
}

function problems(key: string, text: string, required: Readonly<Record<string, unknown>>): string[] {
    try {
        // The cast is safe: a TOML document always parses to an object.
        const document = parse(text) as { readonly plugins?: Readonly<Record<string, unknown>> };
        return [
            ...unknown(
                Object.keys(document).filter((name) => !(name in own)),
                keys,
                "a key",
            ),
            ...unknown(Object.keys(document.plugins ?? {}), plugins, "a plugin"),
            ...changedPaths(document, required)
                .filter((path) => path in own)
                .map((path) => `${path} ${own[path]}`),
        ].map((problem) => `${key}: ${problem}`);
    } catch (error) {
        return [`${key}: invalid TOML, line ${lineOf(error)}: ${messageOf(error)}`];
    }
}

/** Reports unknown TOML keys or plugin names, which containerd would silently ignore. */
function unknown(names: readonly string[], known: readonly string[], what: string): string[] {
    return names
        .filter((name) => !known.includes(name))
        .map((name) => {
            const hint = didYouMean(name, known, "see the containerd documentation");
            return `${name} is not ${what} of containerd ${software.containerd}; ${hint}`;
        });
}

/** Lists the dotted TOML keys whose values differ from `required`. If `a.b` differs, its parent `a` is listed too. */
function changedPaths(table: object, required: Readonly<Record<string, unknown>>, above = ""): string[] {
    return Object.entries(table).flatMap(([name, value]: [string, unknown]) => {
        const path = `${above}${name}`;
        if (typeof value !== "object" || value === null || Array.isArray(value)) {
            return isDeepStrictEqual(value, required[path]) ? [] : [path];
        }
        const inner = changedPaths(value, required, `${path}.`);
        return inner.length === 0 ? [] : [path, ...inner];
    });
}

/** The line number of a TOML parser error. Syntax errors have `location`; semantic errors have `line`. */
function lineOf(error: unknown): string {
    // The cast is safe: the TOML parser documents these fields on the errors that it throws.
    const { line, location } = error as { line?: number; location?: { start: { line: number } } };
    return String(line ?? location?.start.line);
}
