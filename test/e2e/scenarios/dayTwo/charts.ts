import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { flannelImages } from "../../../../base/software";
import { writeIn } from "../../../support/writeIn";
import { isSettled } from "../../support/change";
import { lines, run } from "../../support/command";
import { encrypted } from "../../support/hostSettings";
import { cluster } from "../../support/oneNodeCluster";

const folder = mkdtempSync(join(tmpdir(), "pulumi-kubeadm-charts-"));
const password = `pa55: "$(word)" '\${x}`;

const templates = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
---
apiVersion: v1
kind: Secret
metadata: {name: of-chart}
stringData: {password: {{ .Values.password | quote }} }
{{- range .Values.claims }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{ . }} }
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi} } }
{{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: {{ .Values.replicas | default 1 }}
  selector: {matchLabels: {app: shop} }
  template:
    metadata: {labels: {app: shop} }
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: shop, image: "${flannelImages[0]}", command: [sleep, "86400"]}]
`;
const secret = "{apiVersion: v1, kind: Secret, metadata: {name: of-manifest}, stringData: {password: '${password}'}}";
const widget = (name: string): string => `{apiVersion: example.com/v1, kind: Widget, metadata: {name: ${name}}}`;
const chart = (values: object): object[] => [
    { name: "shop", namespace: "shop", file: join(folder, "shop.tgz"), values },
];
const manifest = (name: string): object[] => [
    { name: "widgets", namespace: "shop", after: "shop", yaml: `${secret}\n---\n${widget(name)}` },
];

describe("charts and manifests", () => {
    let addonSecrets: object;

    before(async () => {
        cluster.configure({ metricsServer: "none" });
        writeIn(folder, "shop/Chart.yaml", "{apiVersion: v2, name: shop, version: 1.0.0}");
        writeIn(folder, "shop/templates/all.yaml", templates);
        await run("tar", ["-czf", "shop.tgz", "shop"], { folder });
        const secrets = { password: await encrypted(cluster, password) };
        addonSecrets = { shop: secrets, widgets: structuredClone(secrets) };
    });

    after(() => {
        // The next scenario's first update applies this.
        cluster.configure({
            charts: undefined,
            manifests: undefined,
            addonSecrets: undefined,
            metricsServer: undefined,
        });
        rmSync(folder, { recursive: true });
    });

    it("are installed in order by the first update, with secrets that are in neither state nor output", async () => {
        cluster.configure({ charts: chart({ claims: ["one", "two"] }), manifests: manifest("first"), addonSecrets });

        const output = await cluster.start().succeeds();

        const encoded = Buffer.from(password).toString("base64");
        assert.equal(
            await kubectl("get secrets of-chart of-manifest --output jsonpath={..data.password}"),
            `${encoded} ${encoded}`,
        );
        assert.deepEqual(await names("widgets"), ["first"]);
        assert.doesNotMatch(output + JSON.stringify(await cluster.state()), /pa55:/);
    });

    it("stay installed when an upgrade fails", async () => {
        cluster.configure({ charts: chart({ claims: ["one"], replicas: -1 }) });

        assert.match(await cluster.start().fails(), /FAILED {2}shop[^]*spec.replicas: Invalid value/);

        assert.equal(await kubectl("get deployment shop --output jsonpath={.status.availableReplicas}"), "1");
    });

    it("do not take over the user's object, and keep a claim that the chart drops", async () => {
        await cluster
            .cli(["kubectl", "create", "--namespace", "shop", "--filename", "-"], `---\n${widget("mine")}`)
            .succeeds();
        cluster.configure({ charts: chart({ claims: ["one"] }), manifests: manifest("mine") });

        assert.match(await cluster.start().fails(), /another tool or user has installed Widget shop\/mine/);

        assert.deepEqual(await names("widgets,pvc"), ["first", "mine", "one", "two"]);
    });

    it("delete an object that a manifest drops, and restore one that was deleted by hand", async () => {
        cluster.configure({ manifests: manifest("second") });
        await cluster.start().succeeds();
        await kubectl("delete deployment shop");

        assert.match(await cluster.cli(["repair", "--yes"]).succeeds(), /Deployment shop\/shop is missing/);

        assert.deepEqual(await names("widgets,deployments"), ["mine", "second", "shop"]);
    });

    it("leave CRDs, namespaces and claims when they are removed, and use them again", async () => {
        cluster.configure({ charts: undefined, manifests: undefined, addonSecrets: undefined });
        await cluster.start().succeeds();

        assert.deepEqual(await names("widgets,pvc,deployments,secrets"), ["mine", "one", "two"]);
        await isSettled(cluster);

        cluster.configure({ charts: chart({ claims: ["one"] }), manifests: manifest("second"), addonSecrets });
        await cluster.start().succeeds();

        assert.deepEqual(await names("widgets,pvc,deployments"), ["mine", "second", "one", "two", "shop"]);
    });
});

function kubectl(line: string): Promise<string> {
    return cluster.kubectl(["--namespace", "shop", ...line.split(" ")]);
}

async function names(kinds: string): Promise<string[]> {
    return lines(await kubectl(`get ${kinds} --output name`)).map((name) => name.replace(/.*\//, ""));
}
