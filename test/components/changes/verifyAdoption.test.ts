import assert from "node:assert/strict";
import { software } from "../../../base/software";
import { stateFormat } from "../../../components/changes/clusterFacts";
import { machineProblems, type Report, verifyAdoption } from "../../../components/changes/verifyAdoption";
import { publicKeyOf } from "../../../components/pki/certificates";
import { fingerprint } from "../../../components/pki/fingerprints";
import { adoptable } from "../../support/adoptedCluster";
import { assertProblem } from "../../support/assertProblem";
import { configOf } from "../../support/configOf";
import { factsOf } from "../../support/factsOf";
import { wholePki } from "../../support/givenPki";
import { mockPulumi } from "../../support/mockPulumi";
import { programLog } from "../../support/programLog";

const base64 = (text: string): string => Buffer.from(text).toString("base64");
const pki = { ...wholePki(), encryptionKeys: ["key"] };
const facts = factsOf({ ...adoptable, encryptionKeyVersion: 1 });
const worker = { "ca.crt": base64(pki.ca.certPem), node: "worker-1", version: `v${facts.kubernetesVersion}` };
const controlPlane = {
    ...worker,
    node: "control-plane-1",
    nodes: "control-plane-1 worker-1",
    converted: "true",
    "front-proxy-ca.crt": base64(pki.frontProxyCa.certPem),
    "etcd/ca.crt": base64(pki.etcdCa.certPem),
    "sa.pub": base64(publicKeyOf(pki.serviceAccountKey)),
    encryption: fingerprint("1 key\n"),
    "encryption-file": facts.settings.apiServerExtraArgs["encryption-provider-config"]?.toString(),
    controlPlaneEndpoint: facts.controlPlaneEndpoint,
    podSubnet: facts.podSubnet,
    serviceSubnet: facts.serviceSubnet,
    dnsDomain: facts.dnsDomain,
};
const other = base64(pki.frontProxyCa.certPem);

describe("machineProblems", () => {
    const reports = {
        "worker-1": worker,
        "control-plane-1": controlPlane,
        "load-balancer": { haproxy: worker["ca.crt"] },
        admin: {},
    };
    const cases: [keyof typeof reports, string, Report, RegExp?][] = [
        ["admin", "nothing on it", {}],
        ["admin", "a kubelet", { node: "a" }, /is a node/],
        ["load-balancer", "the claim of a lost state", { claim: "dev" }],
        ["load-balancer", "another CA", { haproxy: other }, /no HAProxy that trusts/],
        ["worker-1", "a BOM and CRLF", { "ca.crt": base64(`\uFEFF${pki.ca.certPem.replaceAll("\n", "\r\n")}`) }],
        ["worker-1", "no CA", { "ca.crt": undefined }, /match pki.ca$/],
        ["worker-1", "two CAs", { "ca.crt": base64(pki.ca.certPem + pki.etcdCa.certPem) }, /match pki.ca$/],
        ["worker-1", "another claim", { claim: "prod" }, /clusterName is prod/],
        ["worker-1", "an API server", { nodes: "worker-1" }, /role is control plane/],
        ["worker-1", "another name", { node: "a" }, /node name is a /],
        ["worker-1", "another version", { version: "v1.30.0" }, /kubernetesVersion is 1.30.0/],
        ["control-plane-1", "the default port", { controlPlaneEndpoint: "172.30.0.5" }],
        ["control-plane-1", "no endpoint", { controlPlaneEndpoint: undefined }, /^controlPlaneEndpoint/],
        ["control-plane-1", "another etcd CA", { "etcd/ca.crt": other }, /pki.etcdCa/],
        ["control-plane-1", "another sa.pub", { "sa.pub": other }, /pki.serviceAccountKey/],
        ["control-plane-1", "other keys for Secrets", { encryption: "0" }, /pki.encryptionKeys/],
        ["control-plane-1", "its own encryption", { "encryption-file": "/own" }, /provider-config is \/own/],
        ["control-plane-1", "another subnet", { podSubnet: "10.1.0.0/16" }, /^podSubnet/],
        ["control-plane-1", "unlisted nodes", { nodes: "a worker-1 b" }, /nodes a, b$/],
        ["control-plane-1", "its own pod network", { converted: undefined }, /set `cni: none`/],
        ["control-plane-1", "a newer format", { format: String(stateFormat + 1) }, /newer release/],
    ];
    for (const [name, title, change, problem] of cases) {
        it(`${problem ? "refuses" : "accepts"} ${name} with ${title}`, () => {
            assertProblem(machineProblems(name, { ...reports[name], ...change }, facts, pki), problem);
        });
    }
});

describe("verifyAdoption", () => {
    const runtime = `containerd://${software.containerd}`;
    for (const [report, serial, conversions] of [
        [{ runtime, converted: "true", serial: "7" }, 7, {}],
        [{ runtime, serial: "" }, 0, { "worker-1": "restart" }],
        [{ runtime: "containerd://1.7.0" }, 0, { "worker-1": "drain" }],
    ] as const) {
        it(`reads the serial and the conversion from ${JSON.stringify(report)}`, async () => {
            assert.deepEqual(await verify({ ...report, end: "of report" }), { serial, conversions });
        });
    }

    it("refuses a wrong CA, also in a preview", async () => {
        await assert.rejects(verify({ "ca.crt": other, end: "of report" }, true), /worker-1: .*match pki.ca/);
    });

    it("refuses a truncated report, but only warns in a preview", async () => {
        const log = await programLog("preview", async () => {
            await verify({}, true);
        });

        assert.match(JSON.stringify(log), /pulumi up will retry this check/);
        await assert.rejects(verify({}), /worker-1: could not inspect the machine or its Node object/);
    });

    it("refuses a missing key", async () => {
        await assert.rejects(verifyAdoption(configOf(adoptable), facts, { ca: pki.ca }, {}), /pki.etcdCa is missing/);
    });

    async function verify(report: Report, preview = false): ReturnType<typeof verifyAdoption> {
        const lines = Object.entries({ ...worker, ...report }).map((line) => line.join(" "));
        await mockPulumi({ preview, results: () => ({ stdout: lines.join("\n") }) });
        return verifyAdoption(configOf(adoptable), { ...facts, adopted: ["worker-1"] }, pki, {});
    }
});
