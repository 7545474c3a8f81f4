import assert from "node:assert/strict";
import { type KubernetesObject, titleOf } from "../../../../components/addons/releases/objects";
import { installRelease, removeOtherReleases } from "../../../../components/addons/releases/operations";
import { builtIn, type ChartRelease, type ManifestRelease } from "../../../../components/addons/releases/release";
import { FakeAdmin, objectNamed } from "../../../support/fakeAdmin";

const common = { ...builtIn, name: "app", namespace: "shop" };
const manifest = (...objects: KubernetesObject[]): ManifestRelease => ({
    ...common,
    kind: "manifests",
    downloads: [],
    objects,
});
const chart = (...objects: KubernetesObject[]): ChartRelease => ({
    ...common,
    kind: "chart",
    chart: { base64: "" },
    values: [{ objects }],
});

const web = objectNamed("Deployment", "web");
const settings = objectNamed("ConfigMap", "settings");
const widget = objectNamed("Widget", "one");
const claim = objectNamed("PersistentVolumeClaim", "data");
const crd = {
    ...objectNamed("CustomResourceDefinition", "widgets.example.com"),
    spec: { group: "example.com", names: { kind: "Widget" }, scope: "Namespaced" },
};
const retained = [
    crd,
    claim,
    objectNamed("PersistentVolume", "disk"),
    objectNamed("Namespace", "shop"),
    objectNamed("ConfigMap", "kept", { annotations: { "helm.sh/resource-policy": "keep" } }),
];

describe("operations on releases", () => {
    let admin: FakeAdmin;

    beforeEach(() => {
        admin = new FakeAdmin();
    });

    for (const [kind, releaseOf] of Object.entries({ manifest, chart })) {
        describe(`a ${kind}`, () => {
            const full = releaseOf(web, widget, settings, ...retained);

            it("returns its objects' API paths, including those of kinds that it defines", async () => {
                const located = await installRelease(full, admin);

                assert.deepEqual(
                    located.slice(0, 2).map(({ path }) => path),
                    [
                        "/apis/apps/v1/namespaces/shop/deployments/web",
                        "/apis/example.com/v1/namespaces/shop/widgets/one",
                    ],
                );
            });

            it("is removed with custom resources first, keeps data, and can be installed again", async () => {
                await installRelease(full, admin);
                await removeOtherReleases([], admin);

                assert.equal(admin.deleted[0], titleOf(widget));
                assert.deepEqual([...admin.objects.keys()].sort(), retained.map(titleOf).sort());
                await installRelease(full, admin);
            });

            it("is not removed while it is configured", async () => {
                await installRelease(full, admin);
                await removeOtherReleases(["app"], admin);

                assert.deepEqual(admin.deleted, []);
            });

            it("leaves an object that the user has replaced", async () => {
                await installRelease(full, admin);
                admin.objects.set(titleOf(web), web);
                await removeOtherReleases([], admin);

                assert.equal(admin.live(web), web);
            });

            it("deletes nothing when an upgrade fails", async () => {
                await installRelease(full, admin);
                admin.status = {};

                await assert.rejects(
                    installRelease(releaseOf(web), admin),
                    /not ready after 300 s: Deployment shop\/web/,
                );
                assert.deepEqual(admin.deleted, []);
            });

            it("hides secrets in errors, also quoted and in base64", async () => {
                const token = 'hunter"2';
                admin.failure = () => `invalid: ${token} ${JSON.stringify(token)} ${btoa(token)}`;

                await assert.rejects(
                    installRelease({ ...full, secrets: { token } }, admin),
                    /invalid: \[secret] "\[secret]" \[secret]\n/,
                );
            });

            for (const failsLate of [false, true]) {
                it(`converges after any call fails ${failsLate ? "after" : "before"} taking effect`, async () => {
                    const lifeCycle = async (client: FakeAdmin): Promise<unknown[]> => {
                        const states = [];
                        for (const release of [full, releaseOf(web, objectNamed("ConfigMap", "new")), undefined]) {
                            const run = (): Promise<unknown> =>
                                release === undefined
                                    ? removeOtherReleases([], client)
                                    : installRelease(release, client);
                            await run().catch(run);
                            // A rerun may add a Helm revision and annotations, so only names and data are compared.
                            const objects = [...client.objects].filter(
                                ([title]) => release === undefined || !title.includes("/helm."),
                            );
                            states.push(new Map(objects.map(([title, { data }]) => [title, data])));
                        }
                        return states;
                    };
                    const expected = await lifeCycle(admin);

                    for (const [index, call] of admin.calls.entries()) {
                        const client = new FakeAdmin();
                        client.failsLate = failsLate;
                        client.failure = () => (client.calls.length === index + 1 ? "connection lost" : undefined);
                        assert.deepEqual(await lifeCycle(client), expected, call);
                    }
                });
            }
        });
    }

    it("delete what an upgrade drops, except retained kinds", async () => {
        await installRelease(manifest(web, settings, widget, ...retained), admin);
        await installRelease({ ...manifest(web), retainedKinds: ["Widget"] }, admin);

        assert.deepEqual(admin.deleted, [titleOf(settings)]);
    });

    it("delete nothing when a rollout is stuck while a node is cordoned", async () => {
        admin.put([{ ...objectNamed("Node", "worker-9"), spec: { unschedulable: true } }]);
        await installRelease(manifest(web, settings), admin);
        // The new pod crashes, and the old one still serves.
        admin.status = { replicas: 2, updatedReplicas: 1, availableReplicas: 1 };
        await installRelease(manifest(web), admin);

        assert.match(admin.warnings.join("\n"), /not ready after .* cordoned: worker-9/);
        assert.deepEqual(admin.deleted, []);
    });

    for (const [title, existing, release, expected] of [
        ["the user's object", web, manifest(settings, web), /another tool or user has installed Deployment shop\/web/],
        [
            "the user's Helm release",
            objectNamed("Secret", "helm", { labels: { owner: "helm", name: "app" } }),
            chart(settings),
            /Helm release shop\/app/,
        ],
        ["an unknown kind", web, manifest(settings, widget), /does not serve the kind Widget/],
    ] as const) {
        it(`refuse ${title}, and change nothing`, async () => {
            admin.put([existing]);
            const before = new Map(admin.objects);

            await assert.rejects(installRelease(release, admin), expected);
            assert.deepEqual(admin.objects, before);
        });
    }

    it("refuse another entry's object, and name that entry", async () => {
        await installRelease({ ...manifest(web), name: "billing" }, admin);

        await assert.rejects(installRelease(manifest(web), admin), /billing/);
    });

    it("leave the user's CRDs alone if the release sets yieldsToOthers", async () => {
        admin.put([crd]);

        assert.deepEqual(await installRelease({ ...manifest(crd), yieldsToOthers: true }, admin), []);
        assert.deepEqual(admin.annotationsOf(crd), {});
    });

    it("do not silently drop the labels of a namespace that an earlier entry created implicitly", async () => {
        const namespace = objectNamed("Namespace", "shop", {
            labels: { "pod-security.kubernetes.io/enforce": "restricted" },
        });
        await installRelease({ ...manifest(settings), name: "earlier" }, admin);
        await installRelease(manifest(namespace, web), admin);

        assert.ok(admin.live(namespace)?.metadata.labels !== undefined || admin.warnings.length > 0);
    });

    it("insert secrets into strings, and leave other variables", async () => {
        const secret = { ...objectNamed("Secret", "login"), stringData: { text: "${TOKEN} ${HOME}" } };
        const located = await installRelease({ ...manifest(secret), secrets: { TOKEN: 'hunter2"\n$&' } }, admin);

        assert.deepEqual(admin.live(secret)?.["stringData"], { text: 'hunter2"\n$& ${HOME}' });
        admin.objects.delete(titleOf(secret));
        assert.doesNotMatch(JSON.stringify([located, ...admin.objects]), /hunter2/);
    });

    it("report a secret that the manifest does not use", async () => {
        const secret = { ...objectNamed("Secret", "login"), stringData: { password: "${PASSWORD}" } };
        const outcome = await installRelease({ ...manifest(secret), secrets: { PASWORD: "hunter2" } }, admin).then(
            () => admin.warnings.join(),
            String,
        );

        assert.match(outcome, /PASWORD/);
    });

    it("overwrite edits only with forceConflicts, after saving them", async () => {
        admin.failure = (call) =>
            call.includes("=false Deployment") ? 'Apply failed with 1 conflict: conflict with "kubectl"' : undefined;

        await assert.rejects(
            installRelease({ ...manifest(web), forceConflicts: false }, admin),
            /set forceConflicts: true/,
        );
        await installRelease(manifest(web), admin);
        assert.match(admin.calls.join("\n"), /saveEdits\napply .*=true Deployment/);
    });

    it("keep Helm from deleting a PVC that an upgrade drops", async () => {
        await installRelease(chart(web, claim), admin);
        await installRelease(chart(web), admin);

        assert.match(admin.calls.join("\n"), /resource-policy=keep PersistentVolumeClaim shop\/data\nhelm /);
    });

    it("refuse to move an installed chart to another namespace", async () => {
        await installRelease(chart(web), admin);

        await assert.rejects(
            installRelease({ ...chart(web), namespace: "other" }, admin),
            /installed as a chart in the namespace shop/,
        );
    });

    it("accept another namespace for a chart that Helm never installed", async () => {
        admin.failure = (call) => (call.startsWith("helm") ? "the chart does not support this namespace" : undefined);
        await assert.rejects(installRelease({ ...chart(web), namespace: "default" }, admin));
        admin.failure = () => undefined;

        await installRelease(chart(web), admin);
    });

    describe("the default StorageClass", () => {
        const key = "storageclass.kubernetes.io/is-default-class";
        const own = objectNamed("StorageClass", "own");
        const release: ManifestRelease = { ...manifest(own), defaultClass: { kind: "StorageClass", name: "own" } };

        it("is set only at the first installation", async () => {
            await installRelease(release, admin);
            assert.equal(admin.annotationsOf(own)[key], "true");

            admin.put([own], { [key]: "false" });
            await installRelease(release, admin);
            assert.equal(admin.annotationsOf(own)[key], "false");
        });

        it("is not set if the user already has one", async () => {
            admin.put([objectNamed("StorageClass", "ceph")], { [key]: "true" });
            await installRelease(release, admin);

            assert.equal(admin.annotationsOf(own)[key], undefined);
        });
    });
});
