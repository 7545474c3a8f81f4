import assert from "node:assert/strict";
import { Cluster } from "../../../components/cluster/cluster";
import { areKubeletsVerifiable } from "../../../config/kubeletCertificates";
import { createPlatform } from "../../../components/platforms/platforms";
import { neverRestored } from "../../../components/changes/restores";
import { clusterOutputs } from "../../support/clusterOutputs";
import { configOf } from "../../support/configOf";
import { firstUpdate, newData } from "../../support/firstUpdate";
import { type MockPulumi, mockPulumi } from "../../support/mockPulumi";
import { allSteps, scriptOf } from "../../support/steps";

const own = { tlsCertFile: "/etc/own.crt", tlsPrivateKeyFile: "/etc/own.key" };
const patch = "kubeletconfiguration#own+merge.json";

describe("the certificate of a kubelet", () => {
    it("is for the node's name and address, allows only server authentication, and is renewed like the others", async () => {
        const engine = await makeCluster({ renewCertificatesBefore: 60 });
        const request = await engine.resource("control-plane-1-kubelet-request");
        const { inputs } = await engine.resource("control-plane-1-kubelet");

        assert.deepEqual(request.inputs.dnsNames, ["control-plane-1"]);
        assert.deepEqual(request.inputs.ipAddresses, ["172.30.0.11", "127.0.0.1"]);
        assert.deepEqual(inputs.allowedUses, ["digital_signature", "server_auth"]);
        assert.equal(inputs.validityPeriodHours, 365 * 24);
        assert.equal(inputs.earlyRenewalHours, 60 * 24);
    });

    it("is written at the join and at each later change, to files that the kubelet's configuration names", async () => {
        const engine = await makeCluster({});

        for (const step of ["control-plane-1-settle", "worker-1-join", "worker-1-settle"]) {
            const text = await scriptOf(engine, step);
            assert.match(text, /^FILE_PATHS=\(.*'pki\/kubelet\.key' 'pki\/kubelet\.crt'/m, step);
            assert.ok(text.includes(`"tlsCertFile":"/etc/kubernetes/pki/kubelet.crt"`), step);
        }
        const { inputs } = await engine.resource("worker-pool");
        assert.deepEqual(Object.keys(inputs.patches as object), [patch]);
    });

    [
        { title: "for all kubelets", config: { kubelet: own } },
        { title: "in a patch", config: { patches: { "kubeletconfiguration.yaml": "tlsCertFile: /etc/own.crt" } } },
    ].forEach(({ title, config }) => {
        it(`is not issued if the user configures one ${title}`, async () => {
            const engine = await makeCluster(config);

            assert.deepEqual(await certificatesIn(engine), []);
            assert.doesNotMatch(await scriptOf(engine, "worker-1-settle"), /pki\/kubelet\.crt/);
        });
    });

    it("comes from the user in a pool that configures one, and from the program in the others", async () => {
        const engine = await makeCluster({ workerPools: { gpu: { count: 1, kubelet: own } } });

        assert.deepEqual(await certificatesIn(engine), [
            "control-plane-1-kubelet",
            "control-plane-1-settle",
            "worker-1-settle",
        ]);
    });
});

describe("areKubeletsVerifiable", () => {
    const aws = { platform: "aws", awsZones: ["eu-central-1a", "eu-central-1b"], awsAllowedCidrs: ["203.0.113.7/32"] };

    [
        { title: "with the program's certificates", config: {}, expected: true },
        { title: "with user-supplied certificates", config: { kubelet: own }, expected: false },
        {
            title: "with serverTLSBootstrap off",
            config: { patches: { "kubeletconfiguration.yaml": "serverTLSBootstrap: false" } },
            expected: true,
        },
        {
            title: "with user-supplied certificates in one pool",
            config: { workerPools: { gpu: { count: 1, kubelet: own } } },
            expected: false,
        },
        {
            title: "with an autoscaling pool",
            config: { ...aws, workerPools: { batch: { autoscaling: { min: 1, max: 3 } } } },
            expected: false,
        },
    ].forEach(({ title, config, expected }) => {
        it(`is ${expected} ${title}`, () => {
            assert.equal(areKubeletsVerifiable(configOf(config)), expected);
        });
    });
});

/** The certificate resources, then the steps that write a certificate. */
async function certificatesIn(engine: MockPulumi): Promise<string[]> {
    const resources = (await engine.resources()).filter(({ name }) => /-\d+-kubelet$/.test(name));
    const steps = (await allSteps(engine)).filter(
        ({ name, script }) => name.endsWith("-settle") && script.includes("'pki/kubelet.crt'"),
    );
    return [...resources, ...steps].map(({ name }) => name);
}

async function makeCluster(given: Record<string, unknown>): Promise<MockPulumi> {
    const engine = await mockPulumi({ outputs: clusterOutputs });
    const config = configOf({ controlPlaneNodes: 1, workerNodes: 1, ...given });
    const data = newData();
    const platform = await createPlatform(
        config,
        { generations: {}, restore: neverRestored, hosts: { "gpu-1": 200 } },
        data,
    );
    new Cluster("dev", { ...firstUpdate, config, platform, data });
    return engine;
}
