import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { gzipSync } from "node:zlib";
import type { AdminClient } from "../../components/addons/releases/adminClient";
import { type KubernetesObject, titleOf } from "../../components/addons/releases/objects";
import { type ChartRelease, ownerKey } from "../../components/addons/releases/release";

/** The API version of each kind, and whether it is namespaced. */
const kinds = {
    ConfigMap: ["v1", true],
    Secret: ["v1", true],
    PersistentVolumeClaim: ["v1", true],
    PersistentVolume: ["v1", false],
    Namespace: ["v1", false],
    Node: ["v1", false],
    Deployment: ["apps/v1", true],
    StorageClass: ["storage.k8s.io/v1", false],
    CustomResourceDefinition: ["apiextensions.k8s.io/v1", false],
    Widget: ["example.com/v1", true],
} as const;

/** An object, in the namespace `shop` if its kind has one. */
export function objectNamed(
    kind: keyof typeof kinds,
    name: string,
    metadata: Partial<KubernetesObject["metadata"]> = {},
): KubernetesObject {
    const [apiVersion, isNamespaced] = kinds[kind];
    return { apiVersion, kind, metadata: { name, ...(isNamespaced ? { namespace: "shop" } : {}), ...metadata } };
}

/** A cluster in memory. It serves Widgets once a CRD exists. A chart renders the objects in its value `objects`. */
export class FakeAdmin implements AdminClient {
    /** By title. */
    readonly objects = new Map<string, KubernetesObject>();
    readonly calls: string[] = [];
    readonly deleted: string[] = [];
    readonly warnings: string[] = [];
    /** The status of Deployments that are applied from now on. */
    status: object = { updatedReplicas: 1, availableReplicas: 1 };
    /** The error message for a call that should fail. */
    failure: (call: string) => string | undefined = () => undefined;
    /** Whether a failing call takes effect, as when only its response is lost. */
    failsLate = false;

    constructor(...objects: KubernetesObject[]) {
        this.put(objects);
    }

    /** Stores objects, and keeps their other annotations. */
    put(objects: readonly KubernetesObject[], added: Record<string, string> = {}): void {
        for (const object of objects) {
            const annotations = { ...this.annotationsOf(object), ...object.metadata.annotations, ...added };
            const status = object.kind === "Deployment" ? { status: this.status } : {};
            this.objects.set(titleOf(object), { ...object, ...status, metadata: { ...object.metadata, annotations } });
        }
    }

    live(object: KubernetesObject): KubernetesObject | undefined {
        return this.objects.get(titleOf(object));
    }

    annotationsOf(object: KubernetesObject): Readonly<Record<string, string>> {
        return this.live(object)?.metadata.annotations ?? {};
    }

    kubectl(args: readonly string[], objects: readonly KubernetesObject[] = []): Promise<string> {
        return this.call([...args, ...objects.map(titleOf)].join(" "), () => this.answer(args, objects));
    }

    saveEdits(): Promise<void> {
        return this.call("saveEdits", () => undefined);
    }

    download(): Promise<string[]> {
        return this.call("download", () => []);
    }

    helmUpgrade({ name, namespace, values }: ChartRelease, flags: readonly string[]): Promise<void> {
        return this.call(`helm ${flags.join(" ")}`, () => {
            const objects = values[0]?.["objects"] as KubernetesObject[];
            const manifest = objects.map((object) => JSON.stringify(object)).join("\n---\n");
            const release = btoa(gzipSync(JSON.stringify({ manifest })).toString("base64"));
            const version = String(this.list("secrets").length + 1);
            const labels = {
                owner: "helm",
                name,
                version,
                ...(flags.includes(`--labels=${ownerKey}=${name}`) ? { [ownerKey]: name } : {}),
            };
            this.put([
                { ...objectNamed("Secret", `helm.${name}.v${version}`, { namespace, labels }), data: { release } },
            ]);
            this.put(objects, { "meta.helm.sh/release-name": name, "meta.helm.sh/release-namespace": namespace });
        });
    }

    attempts(): AsyncIterable<{ isLast: boolean }> {
        return Readable.from([false, false, true].map((isLast) => ({ isLast })));
    }

    readonly progress = (): void => undefined;

    warn(line: string): void {
        this.warnings.push(line);
    }

    private call<T>(line: string, effect: () => T): Promise<T> {
        this.calls.push(line);
        const message = this.failure(line);
        if (message === undefined) {
            return Promise.resolve(effect());
        }
        if (this.failsLate) {
            effect();
        }
        return Promise.reject(new Error(message));
    }

    private answer(args: readonly string[], objects: readonly KubernetesObject[]): string {
        const [verb = "", resource = "", annotation = ""] = args;
        const live = objects.flatMap((object) => this.live(object) ?? []);
        switch (verb) {
            case "api-resources":
                return Object.entries(kinds)
                    .filter(([kind]) => this.serves(kind))
                    .map(([kind, columns]) => [`${kind.toLowerCase()}s`, ...columns, kind].join("   "))
                    .join("\n");
            case "get":
                return resource === "pods"
                    ? ""
                    : JSON.stringify({ kind: "List", items: objects.length > 0 ? live : this.list(resource, args) });
            case "apply":
                assert.ok(
                    objects.every(({ kind }) => this.serves(kind)),
                    "no matches for kind",
                );
                this.put(objects);
                return "";
            case "annotate": {
                const [key = "", value = ""] = annotation.split("=");
                this.put(live, { [key]: value });
                return "";
            }
            case "delete":
                this.deleted.push(...live.map(titleOf).filter((title) => this.objects.delete(title)));
                return "";
            default:
                return assert.fail(`unexpected kubectl ${verb}`);
        }
    }

    private serves(kind: string): boolean {
        return kind !== "Widget" || this.list("CustomResourceDefinition").length > 0;
    }

    private list(resource: string, args: readonly string[] = []): KubernetesObject[] {
        const flag = (name: string): string[] => args.find((_, index) => args[index - 1] === name)?.split(",") ?? [];
        return [...this.objects.values()].filter(
            ({ kind, metadata: { namespace, labels = {} } }) =>
                [kind, `${kind.toLowerCase()}s`].includes(resource) &&
                flag("--namespace").every((name) => name === namespace) &&
                flag("--selector").every(
                    (term) => term in labels || Object.entries(labels).some((label) => label.join("=") === term),
                ),
        );
    }
}
