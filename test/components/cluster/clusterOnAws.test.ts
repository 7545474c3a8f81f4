import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { gunzipSync } from "node:zlib";
import { parse } from "yaml";
import { defaultKubernetes } from "../../../base/kubernetes";
import { Cluster } from "../../../components/cluster/cluster";
import type { ClusterArgs } from "../../../components/cluster/clusterArgs";
import { createPlatform } from "../../../components/platforms/platforms";
import { neverRestored } from "../../../components/changes/restores";
import { noSnapshot } from "../../../components/etcd/snapshotFile";
import { anyVpc, awsOutputs, awsResults, existingBastion, zones } from "../../support/awsOutputs";
import { configOf } from "../../support/configOf";
import { firstUpdate, newData } from "../../support/firstUpdate";
import { type MockPulumi, mockPulumi, valueOf } from "../../support/mockPulumi";
import { toS3 } from "../../support/s3";
import { allSteps, scriptOf } from "../../support/steps";
import { sharedDocument } from "../../support/sharedDocument";

const instance = "aws:ec2/instance:Instance";

/** Flags for the ssh process that connects to the bastion, which inherits none from the outer ssh. */
const ofItsOwn = "-F none -o BatchMode=yes -o IdentitiesOnly=yes -o StrictHostKeyChecking=yes";

describe("a Cluster on a platform that provides the load balancer", () => {
    let engine: MockPulumi;
    let cluster: Cluster;

    before(async () => {
        ({ engine, cluster } = await make({ certSANs: ["api.example.com"] }));
    });

    it("sets up no HAProxy, and has all other steps", async () => {
        const names = namesOf(await allSteps(engine));
        const steps = ["prepare", "admit", "join", "drain", "settle", "membership"];

        assert.deepEqual(
            names.filter((name) => name.includes("haproxy")),
            [],
        );
        assert.deepEqual(
            steps.filter((step) => !names.includes(`worker-1-${step}`)),
            [],
        );
    });

    it("prepares a machine once it can reach the endpoint", async () => {
        const names = (await engine.resource("worker-1-prepare")).options.dependsOn.map(nameOf);

        assert.ok(names.includes("machines-api") && names.includes("machines-dns"));
    });

    it("runs kubectl on the bastion, and connects to every node through it", async () => {
        const admit = (await engine.resource("worker-1-admit")).inputs.connection as Record<string, unknown>;
        const join = (await engine.resource("worker-1-join")).inputs.connection as { proxy: Record<string, unknown> };

        assert.equal(admit.host, "198.51.100.1 of machines-bastion");
        assert.equal(join.proxy.host, "198.51.100.1 of machines-bastion");
        assert.equal(join.proxy.hostKey, "public openssh machines-bastion-host-key");
    });

    it("adds the user's endpoints to certSANs, and delays API server shutdown for deregistration", async () => {
        const document = await sharedDocument(engine, "cluster-configuration");
        const { apiServer } = parse(document) as {
            apiServer: { certSANs: string[]; extraArgs: { name: string; value: string }[] };
        };

        assert.deepEqual(apiServer.certSANs, ["127.0.0.1", "api.example.com", "machines-api-public.elb.example.com"]);
        assert.deepEqual(
            apiServer.extraArgs.filter(({ name }) => name === "shutdown-delay-duration"),
            [{ name: "shutdown-delay-duration", value: "20s" }],
        );
    });

    it("outputs SSH commands that connect through the bastion", async () => {
        const commands = await valueOf(cluster.sshCommands);
        const ssh = "ssh -i .state/stack/login-key -o UserKnownHostsFile=.state/stack/known_hosts";

        assert.equal(commands.bastion, `${ssh} admin@198.51.100.1 of machines-bastion`);
        assert.equal(
            commands["worker-1"],
            `${ssh} -o ProxyCommand="${ssh} ${ofItsOwn} -W %h:%p admin@198.51.100.1 of machines-bastion" ` +
                "admin@10.0.0.1 of machines-worker-1",
        );
    });

    it("sends a snapshot through the bastion", async () => {
        const { engine: other } = await make({}, { origin: "1: a.db", snapshot: { ...noSnapshot, file: "a.db" } });

        const { inputs } = await other.resource("dev-snapshot");
        assert.match(String(inputs.stdin), /^BASTION='admin@198\.51\.100\.1 of machines-bastion'$/m);
        assert.match(
            String(inputs.stdin),
            /^KNOWN_HOSTS='.* public openssh machines-control-plane-1-host-key\n.* public openssh machines-bastion-host-key'$/m,
        );
    });

    it("connects through an existing bastion with its own key", async () => {
        const snapshot = { origin: "1: a.db", snapshot: { ...noSnapshot, file: "a.db" } };
        const { engine: other, cluster: over } = await make({ ...vpc, ...existingBastion }, snapshot);

        const ssh = (key: string): string =>
            `ssh -i .state/stack/${key} -o UserKnownHostsFile=.state/stack/known_hosts`;
        const commands = await valueOf(over.sshCommands);
        assert.equal(commands.bastion, `${ssh("admin-key")} ops@bastion.example.com`);
        assert.equal(
            commands["worker-1"],
            `${ssh("login-key")} -o ProxyCommand="${ssh("admin-key")} ${ofItsOwn} -W %h:%p ops@bastion.example.com" ` +
                "admin@10.0.0.1 of machines-worker-1",
        );
        const { inputs } = await other.resource("dev-snapshot");
        assert.match(String(inputs.stdin), /^BASTION_KEY='-----BEGIN OPENSSH/m);
        assert.match(String(inputs.stdin), /^LOGIN_KEY='private openssh machines-login/m);
        const kubectl = await other.resource("dev-kubectl");
        assert.deepEqual(kubectl.inputs.triggers, [existingBastion.awsBastion.hostKey]);
    });

    it("installs addons with their manifests, kubelet flags, and permissions for the machines that need them", async () => {
        const { engine: other } = await make({ awsAddons: ["cloud-controller", "ecr", "ebs-csi"] });

        const manifest = String((await other.resource("aws-cloud-controller")).inputs.manifest);
        assert.match(manifest, /--cluster-name=dev/);
        const volumes = String((await other.resource("aws-ebs-csi")).inputs.manifest);
        assert.match(volumes, /--k8s-tag-cluster-id=dev\n(.*\n)*.*value: eu-central-1\n/);
        const join = await scriptOf(other, "worker-1-join");
        for (const flag of [
            "cloud-provider",
            "image-credential-provider-bin-dir",
            "image-credential-provider-config",
        ]) {
            assert.match(join, new RegExp(`name: ${flag}\\n`));
        }
        assert.match(join, /value: aws:\/\/\/eu-central-1a\/machines-worker-1-id/);
        const prepare = await scriptOf(other, "worker-1-prepare");
        assert.match(prepare, /^CREDENTIAL_PROVIDER='ecr-credential-provider'$/m);
        const granted = (await other.resources()).filter(({ type }) => type === "aws:iam/rolePolicy:RolePolicy");
        assert.deepEqual(
            granted.map(({ name, inputs }) => `${name}: ${String(inputs.role)}`),
            [
                "machines-control-plane-cloud-controller: name of machines-control-plane",
                "machines-control-plane-ebs-csi: name of machines-control-plane",
                "machines-control-plane-ecr: name of machines-control-plane",
                "machines-worker-ecr: name of machines-worker",
            ],
        );
    });

    it("installs no addon that is not configured", async () => {
        const names = (await engine.resources()).map(({ name }) => name);

        assert.equal(names.includes("aws-cloud-controller"), false);
        assert.equal(names.includes("aws-ebs-csi"), false);
        assert.match(await scriptOf(engine, "worker-1-prepare"), /^CREDENTIAL_PROVIDER=''$/m);
    });

    it("names a Node after its configured name and its instance, so that it can coexist with its replacement", async () => {
        const node = "control-plane-1-i-1-id";
        const all = await engine.resources();
        const steps = all.filter(({ name, inputs }) => /^control-plane-1-/.test(name) && "stdin" in inputs);

        assert.deepEqual(
            steps.map(({ name, inputs }) => [name, /^NODE='(.*)'$/m.exec(String(inputs.stdin))?.[1]]),
            ["admit", "drain", "join", "join-token", "membership", "prepare", "settle"].map((step) => [
                `control-plane-1-${step}`,
                step === "join-token" ? "control-plane-1" : node,
            ]),
        );
        const admit = String((await engine.resource("control-plane-1-admit")).inputs.stdin);
        assert.match(admit, /^PLACE='control-plane-1'$/m);
        for (const step of ["control-plane-1-join", "control-plane-1-settle", "dev-init"]) {
            assert.match(String((await engine.resource(step)).inputs.stdin), new RegExp(`\n  name: ${node}\n`), step);
        }
        const { inputs } = await engine.resource("control-plane-1");
        assert.match(String(inputs.nodeConfiguration), new RegExp(`\n  name: ${node}\n`));
        assert.deepEqual(await valueOf(cluster.nodes), [
            {
                name: "control-plane-1",
                nodeName: node,
                role: "control-plane",
                address: "10.0.0.1 of machines-control-plane-1",
                version: defaultKubernetes,
            },
            {
                name: "worker-1",
                nodeName: "worker-1-i-1-id",
                role: "worker",
                address: "10.0.0.1 of machines-worker-1",
                version: defaultKubernetes,
            },
        ]);
    });

    it("creates every step of a replacement before deleting those of the old machine", async () => {
        const steps = (await engine.resources()).filter(
            ({ type, name }) => isRemote(type) && /^(control|worker)/.test(name),
        );

        assert.equal(steps.length, 9);
        assert.equal((await engine.resource("worker-1-prepare")).options.deleteBeforeReplace, false);
        const goingFirst = steps.filter(({ options }) => options.deleteBeforeReplace);
        // Only resources with a delete script matter.
        assert.deepEqual(namesOf(goingFirst.filter(({ inputs }) => "delete" in inputs)), []);
    });

    it("creates Auto Scaling groups once the other nodes have joined", async () => {
        const pool = { autoscaling: { min: 2, max: 20 }, labels: { "example.com/tier": "a" } };
        const { engine: other } = await make({
            workerPools: { batch: pool },
            awsMachines: { batch: { type: "m7g.large", disk: 60, spot: true } },
        });

        const all = await other.resources();
        const group = all.find(({ type }) => type === "aws:autoscaling/group:Group");
        assert.deepEqual([group?.inputs.minSize, group?.inputs.maxSize], [2, 20]);
        assert.deepEqual(
            group?.options.dependsOn.map(nameOf).filter((name) => /-(membership|rollout)$/.test(name)),
            ["control-plane-1-membership", "worker-rollout"],
        );
        const template = all.find(({ type }) => type === "aws:ec2/launchTemplate:LaunchTemplate");
        assert.equal(template?.inputs.instanceType, "m7g.large");
        assert.deepEqual(template.inputs.vpcSecurityGroupIds, ["machines-allow-worker-id"]);
        const text = gunzipSync(Buffer.from(String(template.inputs.userData), "base64")).toString();
        assert.match(text, /PARAMETER=.*\/pulumi-kubeadm\/dev\/join-token/);
        assert.match(text, /example\.com\/tier=a/);
        assert.match(text, /api\.dev\.internal:6443|apiServerEndpoint/);
        assert.equal(template.isSecret("userData"), false);
    });

    it("lets an external etcd member join before the other members' instances exist", async () => {
        const events = new EventEmitter();
        const joined = once(events, "joined");
        const other = await mockPulumi({
            results: awsResults(anyVpc),
            outputs: async (resource) => {
                if (resource.name === "etcd-1-join") {
                    events.emit("joined");
                }
                if (resource.type === instance && /etcd-[23]$/.test(resource.name)) {
                    await joined;
                }
                return awsOutputs(resource);
            },
        });

        await makeCluster({ etcd: "external" }, { knownNodes: ["control-plane-1", "worker-1"] });

        const { inputs } = await other.resource("etcd-1-admit");
        assert.match(
            String(inputs.stdin),
            /^ETCD_ENDPOINTS=\('https:\/\/10\.0\.1\.1 of machines-etcd-1:2379' '.*-etcd-2:2379' '.*-etcd-3:2379'\)$/m,
        );
    });

    it("lets the configuration override the platform's settings", async () => {
        const { engine: other } = await make({ apiServerExtraArgs: { "shutdown-delay-duration": "5s" } });

        const document = await sharedDocument(other, "cluster-configuration");
        assert.match(document, /name: shutdown-delay-duration\n\s+value: 5s/);
    });
});

const vpc = {
    awsVpc: { id: "vpc-1a", privateSubnets: ["subnet-1a", "subnet-1b"], publicSubnets: ["subnet-2a", "subnet-2b"] },
};

describe("snapshots of a Cluster on AWS in S3", () => {
    for (const [etcd, role] of [
        ["stacked", "control-plane"],
        ["external", "etcd"],
    ] as const) {
        it(`can be uploaded but not overwritten by the ${role} role, in the cluster's region`, async () => {
            const { engine } = await make({ etcd, etcdSnapshots: { to: "s3://backups/prod" } });

            const { inputs } = await engine.resource("machines-snapshots");
            assert.equal(inputs.role, `name of machines-${role}`);
            assert.deepEqual((JSON.parse(String(inputs.policy)) as { Statement: unknown }).Statement, [
                {
                    Effect: "Allow",
                    Action: "s3:PutObject",
                    Resource: "arn:aws:s3:::backups/prod/etcd-*",
                    Condition: { Null: { "s3:if-none-match": "false" } },
                },
            ]);
            assert.equal((await engine.resource("dev-uploads")).inputs.region, "eu-central-1");
            assert.ok(
                (await engine.resource(`${role}-1-upload`)).options.dependsOn
                    .map(nameOf)
                    .includes("machines-snapshots"),
            );
        });
    }

    it("need no IAM policy when S3 credentials are configured", async () => {
        const { engine } = await make(toS3);

        assert.equal(namesOf(await engine.resources()).includes("machines-snapshots"), false);
    });
});

function aws(given: Record<string, unknown>) {
    return configOf({
        platform: "aws",
        awsZones: zones.slice(0, 2),
        awsAllowedCidrs: ["203.0.113.7/32"],
        awsPublicEndpoint: true,
        controlPlaneNodes: 1,
        workerNodes: 1,
        ...given,
    });
}

async function make(
    given: Record<string, unknown>,
    last: Partial<ClusterArgs> = {},
): Promise<{ engine: MockPulumi; cluster: Cluster }> {
    const engine = await mockPulumi({ outputs: awsOutputs, results: awsResults(anyVpc) });
    const cluster = await makeCluster(given, last);
    await engine.resources();
    return { engine, cluster };
}

async function makeCluster(given: Record<string, unknown>, last: Partial<ClusterArgs>): Promise<Cluster> {
    const config = aws(given);
    const data = newData();
    const platform = await createPlatform(config, { hosts: {}, generations: {}, restore: neverRestored }, data);
    return new Cluster("dev", {
        config,
        platform,
        data,
        ...firstUpdate,
        ...last,
    });
}

function isRemote(type: string): boolean {
    return type === "command:remote:Command";
}

function namesOf(resources: readonly { readonly name: string }[]): string[] {
    return resources.map(({ name }) => name);
}

function nameOf(urn: string): string {
    return urn.split("::").at(-1) ?? "";
}
