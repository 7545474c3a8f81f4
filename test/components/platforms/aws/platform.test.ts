import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import fc from "fast-check";
import { createPlatform } from "../../../../components/platforms/platforms";
import type { Platform } from "../../../../components/platforms/platform";
import { neverRestored } from "../../../../components/changes/restores";
import { anyVpc, awsOutputs, awsResults, existingBastion, zones } from "../../../support/awsOutputs";
import { configOf } from "../../../support/configOf";
import { newData } from "../../../support/firstUpdate";
import { type MockPulumi, mockPulumi, type RegisteredResource, valueOf } from "../../../support/mockPulumi";

const allowed = "203.0.113.7/32";
const small = { awsZones: zones.slice(0, 2), controlPlaneNodes: 1, workerNodes: 1, awsVpc: { nat: "single" } };
const existing = {
    awsZones: zones.slice(0, 2),
    awsVpc: { id: "vpc-1a", privateSubnets: ["subnet-1a", "subnet-1b"], publicSubnets: ["subnet-2a", "subnet-2b"] },
};

describe("platform aws", () => {
    describe("with one control plane and one worker in two zones", () => {
        let engine: MockPulumi;
        let platform: Platform;

        before(async () => {
            ({ engine, platform } = await make(small));
        });

        it("creates the expected resources", async () => {
            assert.deepEqual(await treeOf(engine), {
                "": ["Aws machines", "RandomId stack-data"],
                machines: [
                    "AwsBastion machines-bastion",
                    "AwsDns machines-dns",
                    "AwsIam machines",
                    "AwsLoadBalancer machines-api",
                    "AwsMachine machines-control-plane-1",
                    "AwsMachine machines-worker-1",
                    "AwsNetwork machines-network",
                    "AwsPools machines-pools",
                    "AwsSecurityGroups machines-allow",
                    "PrivateKey machines-login",
                ],
                "AwsBastion machines-bastion": [
                    "AwsMachine machines-bastion",
                    "Eip machines-bastion",
                    "EipAssociation machines-bastion",
                ],
                "AwsDns machines-dns": ["Record machines-dns", "Zone machines-dns"],
                "AwsIam machines": [
                    "InstanceProfile machines-control-plane",
                    "InstanceProfile machines-worker",
                    "Role machines-control-plane",
                    "Role machines-worker",
                ],
                "AwsLoadBalancer machines-api": [
                    "Listener machines-api",
                    "LoadBalancer machines-api",
                    "TargetGroup machines-api",
                    "TargetGroupAttachment machines-api-control-plane-1",
                ],
                "AwsMachine machines-bastion": machineOf("bastion"),
                "AwsMachine machines-control-plane-1": machineOf("control-plane-1"),
                "AwsMachine machines-worker-1": machineOf("worker-1"),
                "AwsNetwork machines-network": [
                    "Eip machines-network-nat-eu-central-1a",
                    "InternetGateway machines-network-internet",
                    "NatGateway machines-network-nat-eu-central-1a",
                    "Route machines-network-private-eu-central-1a",
                    "Route machines-network-private-eu-central-1b",
                    "Route machines-network-public",
                    "RouteTable machines-network-private-eu-central-1a",
                    "RouteTable machines-network-private-eu-central-1b",
                    "RouteTable machines-network-public",
                    "RouteTableAssociation machines-network-private-eu-central-1a",
                    "RouteTableAssociation machines-network-private-eu-central-1b",
                    "RouteTableAssociation machines-network-public-eu-central-1a",
                    "RouteTableAssociation machines-network-public-eu-central-1b",
                    "Subnet machines-network-private-eu-central-1a",
                    "Subnet machines-network-private-eu-central-1b",
                    "Subnet machines-network-public-eu-central-1a",
                    "Subnet machines-network-public-eu-central-1b",
                    "Vpc machines-network",
                ],
            });
        });

        it("has the required ingress and egress rules, each with its ports and a description", async () => {
            assert.deepEqual(
                (await engine.resources())
                    .filter(({ type }) => /SecurityGroup(In|E)gressRule$/.test(type))
                    .map(({ type, inputs }) => ruleText(type, inputs))
                    .sort(),
                [
                    "in bastion < 203.0.113.7/32 tcp 22-22: SSH comes in through the bastion alone",
                    "in control-plane < bastion tcp 22-22: steps of pulumi up, and people",
                    "in control-plane < control-plane icmp 3-4: path MTU discovery",
                    "in control-plane < control-plane tcp 10250-10250: logs, exec and port-forward",
                    "in control-plane < control-plane tcp 2379-2380: clients and peers of etcd",
                    "in control-plane < control-plane tcp 6443-6443: pods reach the Service kubernetes without the load balancer",
                    "in control-plane < control-plane udp 8472-8472: pod network, VXLAN of flannel",
                    "in control-plane < load-balancer tcp 6443-6443: connections and health checks",
                    "in control-plane < worker icmp 3-4: path MTU discovery",
                    "in control-plane < worker tcp 10250-10250: metrics-server on a worker",
                    "in control-plane < worker tcp 6443-6443: pods reach the Service kubernetes without the load balancer",
                    "in control-plane < worker udp 8472-8472: pod network, VXLAN of flannel",
                    "in load-balancer < bastion tcp 6443-6443: kubectl of the admin steps",
                    "in load-balancer < control-plane tcp 6443-6443: joins, kubelets and kube-proxy",
                    "in load-balancer < worker tcp 6443-6443: joins, kubelets and kube-proxy",
                    "in worker < bastion tcp 22-22: steps of pulumi up, and people",
                    "in worker < control-plane icmp 3-4: path MTU discovery",
                    "in worker < control-plane tcp 10250-10250: logs, exec and port-forward",
                    "in worker < control-plane udp 8472-8472: pod network, VXLAN of flannel",
                    "in worker < worker icmp 3-4: path MTU discovery",
                    "in worker < worker tcp 10250-10250: metrics-server on a worker",
                    "in worker < worker udp 8472-8472: pod network, VXLAN of flannel",
                    "out bastion > 0.0.0.0/0 -1: packages, software and images",
                    "out control-plane > 0.0.0.0/0 -1: packages, software and images",
                    "out load-balancer > control-plane tcp 6443-6443: connections and health checks",
                    "out worker > 0.0.0.0/0 -1: pods call whom they call",
                ],
            );
        });

        it("has a load balancer that passes TLS through to ready API servers, and supports hairpin connections", async () => {
            const [balancer, targets, listener, attachment] = await Promise.all(
                [
                    "aws:lb/loadBalancer:LoadBalancer",
                    "aws:lb/targetGroup:TargetGroup",
                    "aws:lb/listener:Listener",
                    "aws:lb/targetGroupAttachment:TargetGroupAttachment",
                ].map((type) => only(engine, type)),
            );

            assert.deepEqual(without(balancer?.inputs, "tags"), {
                loadBalancerType: "network",
                internal: true,
                subnets: ["machines-network-private-eu-central-1a-id", "machines-network-private-eu-central-1b-id"],
                securityGroups: ["machines-allow-load-balancer-id"],
                enableCrossZoneLoadBalancing: true,
            });
            assert.deepEqual(without(targets?.inputs, "tags"), {
                vpcId: "machines-network-id",
                protocol: "TCP",
                port: 6443,
                targetType: "instance",
                preserveClientIp: "false",
                deregistrationDelay: 30,
                connectionTermination: true,
                healthCheck: {
                    protocol: "HTTPS",
                    path: "/readyz",
                    port: "6443",
                    matcher: "200",
                    interval: 5,
                    timeout: 4,
                    healthyThreshold: 2,
                    unhealthyThreshold: 2,
                },
            });
            assert.deepEqual(without(listener?.inputs, "tags"), {
                loadBalancerArn: "arn of machines-api",
                protocol: "TCP",
                port: 6443,
                defaultActions: [{ type: "forward", targetGroupArn: "arn of targets machines-api" }],
                tcpIdleTimeoutSeconds: 6000,
            });
            assert.equal(attachment?.inputs.targetId, "machines-control-plane-1-id");
        });

        it("has a DNS name for the API server in a dedicated private zone", async () => {
            const zone = await only(engine, "aws:route53/zone:Zone");
            const record = await only(engine, "aws:route53/record:Record");

            assert.deepEqual(
                [zone.inputs.name, zone.inputs.vpcs],
                ["api.dev.internal", [{ vpcId: "machines-network-id" }]],
            );
            assert.deepEqual(record.inputs, {
                zoneId: "zone of machines-dns",
                name: "api.dev.internal",
                type: "A",
                aliases: [
                    {
                        name: "machines-api.elb.example.com",
                        zoneId: "Z of machines-api",
                        evaluateTargetHealth: false,
                    },
                ],
            });
            assert.deepEqual(await valueOf(platform.endpoint), {
                forNodes: "api.dev.internal:6443",
                forOperator: "127.0.0.1:16443",
            });
            assert.deepEqual(
                await Promise.all(platform.wayToEndpoint.map((each) => valueOf(each.urn))).then((urns) =>
                    urns.map(nameOf),
                ),
                ["machines-api", "machines-dns"],
            );
        });

        it("runs no HAProxy, and sets a shutdown delay on the API servers", () => {
            assert.deepEqual(platform.loadBalancers, []);
            assert.deepEqual(platform.apiServerExtraArgs, { "shutdown-delay-duration": "20s" });
        });

        it("has a control plane with termination protection and a disk for etcd", async () => {
            const { inputs, options } = await instanceOf(engine, "control-plane-1");

            assert.deepEqual(without(inputs, "userData", "tags", "rootBlockDevice", "ebsBlockDevices"), {
                ami: "newest of /aws/service/debian/release/13/latest/arm64",
                userDataReplaceOnChange: true,
                instanceType: "t4g.medium",
                subnetId: "machines-network-private-eu-central-1a-id",
                vpcSecurityGroupIds: ["machines-allow-control-plane-id"],
                iamInstanceProfile: "name of machines-control-plane",
                metadataOptions: {
                    httpEndpoint: "enabled",
                    httpTokens: "required",
                    httpPutResponseHopLimit: 1,
                    instanceMetadataTags: "disabled",
                },
                disableApiTermination: true,
                forceDestroy: true,
            });
            const disk = { volumeType: "gp3", encrypted: true, deleteOnTermination: true };
            assert.deepEqual(without(inputs.rootBlockDevice, "tags"), { ...disk, volumeSize: 40 });
            assert.deepEqual(
                (inputs.ebsBlockDevices as unknown[]).map((each) => without(each, "tags")),
                [{ ...disk, deviceName: "/dev/sdf", volumeSize: 20 }],
            );
            assert.deepEqual(options.replaceOnChanges, ["instanceType"]);
        });

        it("does not replace a machine when Kubernetes attaches volumes to it", async () => {
            const { options } = await instanceOf(engine, "worker-1");

            assert.deepEqual(options.ignoreChanges, ["ebsBlockDevices"]);
        });

        it("creates a machine only after the route and egress rule that it needs to download packages", async () => {
            const { options } = await instanceOf(engine, "worker-1");
            const names = options.dependsOn.map(nameOf);

            assert.ok(names.includes("machines-network-private-eu-central-1a"));
            assert.ok(names.includes("machines-allow-worker-to-anybody-all-out"));
        });

        it("marks the user data as secret, because it contains the host key", async () => {
            const instance = await instanceOf(engine, "worker-1");
            const stash = await engine.resource("machines-worker-1-user-data");

            assert.match(String(instance.inputs.userData), /private openssh machines-worker-1-host-key/);
            assert.equal(instance.isSecret("userData"), true);
            assert.deepEqual(instance.options.additionalSecretOutputs, ["userData"]);
            assert.equal(stash.isSecret("input"), true);
        });

        it("connects to machines through the bastion, with both host keys pinned", async () => {
            const [worker] = platform.machines.filter(({ role }) => role === "worker");
            const { host, hostKey, proxy } = worker?.connection ?? {};
            const values = [host, hostKey, proxy?.host, proxy?.hostKey, platform.admin?.connection.proxy];

            assert.deepEqual(await Promise.all(values.map((value) => valueOf(pulumi.output(value)))), [
                "10.0.0.1 of machines-worker-1",
                "public openssh machines-worker-1-host-key",
                "198.51.100.1 of machines-bastion",
                "public openssh machines-bastion-host-key",
                undefined,
            ]);
            assert.equal(
                await valueOf(platform.knownHosts),
                [
                    "198.51.100.1 of machines-bastion public openssh machines-bastion-host-key\n",
                    "10.0.0.1 of machines-control-plane-1 public openssh machines-control-plane-1-host-key\n",
                    "10.0.0.1 of machines-worker-1 public openssh machines-worker-1-host-key\n",
                ].join(""),
            );
        });

        it("sets a node's provider ID, and its instance type and topology labels", async () => {
            const [, worker] = platform.machines;

            assert.deepEqual(await valueOf(pulumi.output(worker?.kubeletArgs)), {
                "node-labels": [
                    "node.kubernetes.io/instance-type=t4g.medium",
                    "topology.kubernetes.io/region=eu-central-1",
                    "topology.kubernetes.io/zone=eu-central-1a",
                ].join(","),
                "provider-id": "aws:///eu-central-1a/machines-worker-1-id",
            });
        });

        it("attaches no policies to its IAM roles", async () => {
            const types = (await engine.resources()).map(({ type }) => type);

            assert.deepEqual(
                types.filter((type) => /iam.*Polic/.test(type)),
                [],
            );
        });

        it("registers the same resources in a preview", async () => {
            const made = (await engine.resources()).map(({ urn }) => urn);

            const previewed = await make(small, {}, true);

            assert.deepEqual(
                (await previewed.engine.resources()).map(({ urn }) => urn),
                made,
            );
        });
    });

    it("spreads five control planes over three zones, with a NAT gateway in each", async () => {
        const { engine, platform } = await make({ awsZones: zones, controlPlaneNodes: 5, workerNodes: 4 });

        const subnets = await Promise.all(
            platform.machines.map(async ({ name }) => {
                const { subnetId } = (await instanceOf(engine, name)).inputs;
                return `${name} ${String(subnetId).replace("machines-network-private-eu-central-1", "")}`;
            }),
        );
        assert.deepEqual(subnets, [
            "control-plane-1 a-id",
            "control-plane-2 b-id",
            "control-plane-3 c-id",
            "control-plane-4 a-id",
            "control-plane-5 b-id",
            "worker-1 a-id",
            "worker-2 b-id",
            "worker-3 c-id",
            "worker-4 a-id",
        ]);
        const count = (await engine.resources()).filter(({ type }) => type === "aws:ec2/natGateway:NatGateway").length;
        const routes = (await engine.resources()).filter(({ inputs }) => "natGatewayId" in inputs);
        assert.equal(count, 3);
        assert.deepEqual(
            routes.map(({ inputs }) => inputs.natGatewayId),
            zones.map((zone) => `machines-network-nat-${zone}-id`),
        );
        const targets = (await engine.resources()).filter(({ type }) => type.endsWith(":TargetGroupAttachment"));
        assert.deepEqual(
            targets.map(({ inputs }) => inputs.targetId),
            [1, 2, 3, 4, 5].map((number) => `machines-control-plane-${number}-id`),
        );
    });

    it("creates no network resources in an existing VPC", async () => {
        const { engine } = await make(existing, anyVpc);
        const tree = await treeOf(engine);

        assert.equal(tree["AwsNetwork machines-network"], undefined);
        assert.equal((await instanceOf(engine, "worker-2")).inputs.subnetId, "subnet-1b");
        assert.equal((await instanceOf(engine, "bastion")).inputs.subnetId, "subnet-2a");
        const groups = (await engine.resources()).filter(({ type }) => type === "aws:ec2/securityGroup:SecurityGroup");
        assert.deepEqual(new Set(groups.map(({ inputs }) => inputs.vpcId)), new Set(["vpc-1a"]));
    });

    describe("with an existing bastion", () => {
        const privateOnly = { ...existing, awsVpc: { ...existing.awsVpc, publicSubnets: [] } };
        let engine: MockPulumi;
        let platform: Platform;

        before(async () => {
            ({ engine, platform } = await make({ ...privateOnly, ...existingBastion, awsAllowedCidrs: [] }, anyVpc));
        });

        it("creates no bastion, no Elastic IP and no rule for a specific CIDR", async () => {
            const made = (await engine.resources()).filter(({ type }) => /(ec2|vpc)\//.test(type));

            assert.deepEqual(
                made.filter(({ name, type }) => name.endsWith("-bastion") || type.endsWith(":Eip")),
                [],
            );
            assert.deepEqual(
                made.filter(({ inputs }) => "cidrIpv4" in inputs && inputs.cidrIpv4 !== "0.0.0.0/0"),
                [],
            );
        });

        it("allows the bastion's security group to reach SSH on every machine, and the API server", async () => {
            assert.deepEqual(await waysInOf(engine, "sg-0b1"), ["control-plane 22", "load-balancer 6443", "worker 22"]);
        });

        it("allows the bastion's CIDR to reach SSH, the API server and external etcd", async () => {
            const awsBastion = { ...existingBastion.awsBastion, from: "10.9.0.7/32" };
            const other = await make({ ...existing, ...existingBastion, awsBastion, etcd: "external" }, anyVpc);

            assert.deepEqual(await waysInOf(other.engine, "10.9.0.7/32"), [
                "control-plane 22",
                "etcd 22",
                "etcd 2379",
                "load-balancer 6443",
                "worker 22",
            ]);
        });

        it("uses the bastion's pinned host key and secret private key, both directly and as a jump host", async () => {
            const [worker] = platform.machines.filter(({ role }) => role === "worker");
            const { proxy } = worker?.connection ?? {};
            const { host, user, hostKey } = existingBastion.awsBastion;

            for (const connection of [platform.admin?.connection, proxy]) {
                const { privateKey } = connection ?? {};
                assert.deepEqual(
                    [connection?.host, connection?.user, connection?.hostKey, await valueOf(pulumi.output(privateKey))],
                    [host, user, hostKey, existingBastion.awsBastionKey],
                );
                assert.equal(await pulumi.isSecret(pulumi.output(privateKey)), true);
            }
            assert.equal(
                (await valueOf(platform.knownHosts)).split("\n")[0],
                `${host} ${existingBastion.awsBastion.hostKey}`,
            );
        });

        it("claims the bastion for this cluster before creating machines", async () => {
            const claim = await engine.resource("machines-bastion");

            assert.match(String(claim.inputs.stdin), /^CLUSTER='dev'$/m);
            assert.equal(claim.isSecret("connection.privateKey"), true);
            assert.ok((await instanceOf(engine, "worker-1")).options.dependsOn.includes(claim.urn));
        });

        it("does not expose the bastion's private key in the state or a preview", async () => {
            const open = (await engine.resources()).filter(
                (each) =>
                    JSON.stringify(without(each.inputs, "connection")).includes("BEGIN OPENSSH") &&
                    !each.isSecret("stdin"),
            );

            assert.deepEqual(open, []);
        });
    });

    it("gives external etcd machines the etcd volume, a security group and an IAM role", async () => {
        const { engine } = await make({ ...small, etcd: "external", etcdNodes: 3 });

        const { inputs } = await instanceOf(engine, "etcd-1");
        assert.deepEqual(
            [inputs.iamInstanceProfile, (inputs.ebsBlockDevices as unknown[]).length],
            ["name of machines-etcd", 1],
        );
        assert.deepEqual((await instanceOf(engine, "control-plane-1")).inputs.ebsBlockDevices, []);
        const rules = (await engine.resources()).filter(({ type }) => type.endsWith(":SecurityGroupIngressRule"));
        assert.deepEqual(
            rules.map(({ name }) => name).filter((name) => name.includes("etcd")),
            [
                "machines-allow-bastion-to-etcd-tcp-22",
                "machines-allow-bastion-to-etcd-tcp-2379",
                "machines-allow-control-plane-to-etcd-tcp-2379",
                "machines-allow-etcd-to-etcd-tcp-2379-2380",
            ],
        );
    });

    it("gives each external etcd member a dedicated network interface, and connects to its address", async () => {
        const { engine, platform } = await make({ ...small, etcd: "external", etcdNodes: 3 });

        const { inputs } = await ofType(engine, "machines-etcd-2", "aws:ec2/networkInterface:NetworkInterface");
        assert.deepEqual(inputs, {
            subnetId: "machines-network-private-eu-central-1b-id",
            securityGroups: ["machines-allow-etcd-id"],
            tags: { "pulumi-kubeadm": "dev", Name: "dev etcd-2" },
        });
        const instance = (await instanceOf(engine, "etcd-2")).inputs;
        assert.deepEqual(instance.primaryNetworkInterface, { networkInterfaceId: "machines-etcd-2-id" });
        assert.equal("subnetId" in instance || "vpcSecurityGroupIds" in instance, false);
        const member = platform.machines.find(({ name }) => name === "etcd-2");
        assert.deepEqual(
            await Promise.all([member?.address, member?.connection.host].map((value) => valueOf(pulumi.output(value)))),
            ["10.0.1.1 of machines-etcd-2", "10.0.1.1 of machines-etcd-2"],
        );
        assert.equal((await treeOf(engine))["AwsMachine machines-worker-1"]?.length, machineOf("worker-1").length);
    });

    it("creates nodes after the cluster data resource, and replaces them, but not the bastion, on a restore", async () => {
        const engine = await mockPulumi({ outputs: awsOutputs, results: awsResults() });
        const records = { hosts: {}, generations: {}, restore: { ...neverRestored, origin: "1: a.db" } };

        await createPlatform(aws(small), records, newData());

        const worker = await instanceOf(engine, "worker-1");
        assert.ok(worker.options.dependsOn.some((urn) => urn.endsWith("::stack-data")));
        assert.equal(worker.options.replacementTrigger, "0 1: a.db");
        assert.equal((await instanceOf(engine, "bastion")).options.replacementTrigger, "0");
    });

    it("uses spot instances only in pools that set `spot`", async () => {
        const { engine } = await make({ ...small, awsMachines: { worker: { spot: true } } });

        assert.deepEqual((await instanceOf(engine, "worker-1")).inputs.instanceMarketOptions, { marketType: "spot" });
        assert.equal("instanceMarketOptions" in (await instanceOf(engine, "control-plane-1")).inputs, false);
    });

    it("replaces a machine that switches to or from a spot instance", async () => {
        const { engine } = await make({ ...small, awsMachines: { worker: { spot: true } } });

        assert.deepEqual(await triggersOf(engine, "worker-1"), [
            "spot 0",
            "t4g.medium spot eu-central-1a 0",
            "t4g.medium spot eu-central-1a 0",
        ]);
        assert.equal((await instanceOf(engine, "worker-1")).options.deleteBeforeReplace, false);
    });

    it("adds an internet-facing load balancer for a public endpoint", async () => {
        const { engine, platform } = await make({ ...small, awsPublicEndpoint: true });
        const { inputs } = await ofType(engine, "machines-api-public", "aws:lb/loadBalancer:LoadBalancer");

        assert.deepEqual(
            [inputs.internal, inputs.subnets, inputs.securityGroups],
            [
                false,
                ["machines-network-public-eu-central-1a-id", "machines-network-public-eu-central-1b-id"],
                ["machines-allow-public-load-balancer-id"],
            ],
        );
        assert.deepEqual(await valueOf(platform.endpoint), {
            forNodes: "api.dev.internal:6443",
            forOperator: "machines-api-public.elb.example.com:6443",
        });
    });

    it("refreshes the image only of a machine whose replacement was requested", async () => {
        const { engine } = await make(small, {}, false, { "worker-1": 2 });

        assert.deepEqual(await triggersOf(engine, "worker-1"), [
            "2",
            "t4g.medium eu-central-1a 2",
            "t4g.medium eu-central-1a 2",
        ]);
        assert.deepEqual(await triggersOf(engine, "control-plane-1"), [
            "0",
            "t4g.medium eu-central-1a 0",
            "t4g.medium eu-central-1a 0",
        ]);
    });

    it("fails the preflight check before it registers any AWS resource", async () => {
        const engine = await mockPulumi({
            outputs: awsOutputs,
            results: awsResults({ "aws:servicequotas/getServiceQuota:getServiceQuota": () => ({ value: 5 }) }),
        });

        await assert.rejects(
            createPlatform(aws(small), { hosts: {}, generations: {}, restore: neverRestored }, newData()),
            /^Error: the AWS preflight check of Pulumi.stack.yaml has 1 problem:\n {2}the machines need 6 vCPUs/,
        );
        assert.deepEqual(await registered(engine), ["stack-data"]);
    });

    describe("after a failed first update that created machines with 40 GiB disks", () => {
        const machines = {
            "aws:ec2/getInstances:getInstances": () => ({ ids: ["worker-1", "control-plane-1"] }),
            "aws:ec2/getInstance:getInstance": ({ instanceId }: Record<string, unknown>) => ({
                tags: { Name: `dev ${String(instanceId)}` },
                instanceType: "t4g.medium",
                rootBlockDevices: [{ volumeSize: 40 }],
            }),
        };

        it("refuses smaller disks, because EBS volumes cannot shrink", async () => {
            await assert.rejects(
                make({ ...small, awsMachines: { worker: { disk: 20 } } }, machines),
                /has 1 problem:\n {2}awsMachines: worker: disk: cannot change from 40 GiB to 20, because the volume of worker-1 cannot shrink; /,
            );
        });

        it("accepts larger disks, and any size for a machine that is replaced", async () => {
            const awsMachines = { worker: { disk: 20, type: "t4g.large" }, "control-plane": { disk: 60 } };

            const { engine } = await make({ ...small, awsMachines }, machines);

            assert.equal((await instanceOf(engine, "worker-1")).inputs.instanceType, "t4g.large");
        });
    });

    const mayNotMakeVpcs = {
        "aws:iam/getPrincipalPolicySimulation:getPrincipalPolicySimulation": ({
            actionNames,
        }: Record<string, unknown>) => ({
            results: (actionNames as string[]).map((actionName) => ({
                actionName,
                allowed: actionName !== "ec2:CreateVpc",
                missingContextKeys: [],
            })),
        }),
    };

    it("reports missing IAM permissions together with other preflight problems", async () => {
        const engine = await mockPulumi({
            outputs: awsOutputs,
            results: awsResults({
                ...mayNotMakeVpcs,
                "aws:servicequotas/getServiceQuota:getServiceQuota": () => ({ value: 5 }),
            }),
        });

        await assert.rejects(
            createPlatform(aws(small), { hosts: {}, generations: {}, restore: neverRestored }, newData()),
            /has 2 problems:\n.* vCPUs.*\n {2}aws:ec2\/vpc: arn:aws:iam::111122223333:role\/deployer is not allowed to call ec2:CreateVpc; /,
        );
        assert.deepEqual(await registered(engine), ["stack-data"]);
    });

    it("lets a caller who may not create a cluster update an existing one", async () => {
        const engine = await mockPulumi({ outputs: awsOutputs, results: awsResults(mayNotMakeVpcs) });
        const records = { hosts: {}, generations: {}, restore: neverRestored, exists: true };

        await createPlatform(aws(small), records, newData());

        assert.notDeepEqual(await registered(engine), ["stack-data"]);
    });

    it("hardens every instance and admits only the configured CIDRs, for any configuration", async () => {
        const anyConfig = fc.record({
            controlPlaneNodes: fc.constantFrom(1, 3),
            workerNodes: fc.integer({ min: 0, max: 2 }),
            workerPools: fc.constantFrom({}, { batch: { count: 2 } }),
            awsZones: fc.constantFrom(zones, zones.slice(1)),
            awsVpc: fc.constantFrom({ nat: "single" }, { cidr: "10.7.3.0/24" }, existing.awsVpc),
            from: fc.constantFrom("", "sg-0b1", "10.9.0.7/32"),
            awsAllowedCidrs: fc.constantFrom([allowed], [allowed, "198.51.100.0/24"]),
            awsPublicEndpoint: fc.boolean(),
            etcd: fc.constantFrom("stacked", "external"),
            awsArchitecture: fc.constantFrom("arm64", "amd64"),
            awsImage: fc.constantFrom("debian-13", "ubuntu-24.04", "ami-1a"),
            awsMachines: fc.constantFrom({}, { worker: { spot: true, disk: 100 } }),
            cni: fc.constantFrom("flannel", "none"),
        });
        await fc.assert(
            fc.asyncProperty(anyConfig, async ({ from, ...config }) => {
                const isThere = "id" in config.awsVpc && from !== "";
                const awsBastion = { ...existingBastion.awsBastion, from };
                const { engine } = await make(
                    {
                        ...config,
                        ...("id" in config.awsVpc ? { awsZones: zones.slice(0, 2) } : {}),
                        ...(isThere ? { ...existingBastion, awsBastion } : {}),
                    },
                    anyVpc,
                );
                const resources = await engine.resources();
                const instances = resources.filter(({ type }) => type === "aws:ec2/instance:Instance");
                const open = resources
                    .filter(({ type }) => type.endsWith(":SecurityGroupIngressRule"))
                    .flatMap(({ inputs }) =>
                        typeof inputs.cidrIpv4 === "string" ? [[inputs.cidrIpv4, inputs.fromPort].join(" ")] : [],
                    );
                const doors = [...(isThere ? [] : [22]), ...(config.awsPublicEndpoint ? [6443] : [])];
                const nodes = config.etcd === "external" ? [22, 22, 22, 2379] : [22, 22];
                const ofBastion =
                    isThere && from.includes("/") ? [...nodes, 6443].map((port) => `${from} ${port}`) : [];

                assert.deepEqual(
                    instances.filter((each) => !isProtected(each)),
                    [],
                );
                assert.deepEqual(
                    open.sort(),
                    [
                        ...doors.flatMap((port) => config.awsAllowedCidrs.map((cidr) => `${cidr} ${port}`)),
                        ...ofBastion,
                    ].sort(),
                );
                assert.deepEqual(
                    resources.filter(({ inputs }) => "associatePublicIpAddress" in inputs),
                    [],
                );
            }),
            { numRuns: 8 },
        );
    });
});

interface Disk {
    readonly encrypted?: boolean;
    readonly volumeType?: string;
}

function isProtected({ inputs }: RegisteredResource): boolean {
    const metadata = inputs.metadataOptions as Record<string, unknown>;
    const disks = [inputs.rootBlockDevice as Disk, ...(inputs.ebsBlockDevices as Disk[])];
    return (
        metadata.httpTokens === "required" &&
        metadata.httpPutResponseHopLimit === 1 &&
        disks.every(({ encrypted, volumeType }) => encrypted === true && volumeType === "gp3")
    );
}

function aws(given: Record<string, unknown>) {
    return configOf({ platform: "aws", awsAllowedCidrs: [allowed], ...given });
}

async function registered(engine: MockPulumi): Promise<string[]> {
    return (await engine.resources()).map(({ name }) => name);
}

async function make(
    given: Record<string, unknown>,
    answers: Parameters<typeof awsResults>[0] = {},
    preview = false,
    generations: Readonly<Record<string, number>> = {},
): Promise<{ engine: MockPulumi; platform: Platform }> {
    const engine = await mockPulumi({
        ...(preview ? {} : { outputs: awsOutputs }),
        results: awsResults(answers),
        preview,
    });
    const platform = await createPlatform(aws(given), { hosts: {}, generations, restore: neverRestored }, newData());
    await engine.resources();
    return { engine, platform };
}

/** Child resources by parent. Security groups and their rules are excluded, because another test covers them. */
async function treeOf(engine: MockPulumi): Promise<Record<string, string[]>> {
    const tree: Record<string, string[]> = {};
    const resources = await engine.resources();
    const label = ({ type, name }: RegisteredResource): string => `${type.split(":").at(-1) ?? ""} ${name}`;
    for (const resource of resources.filter(({ type }) => !/securityGroup/.test(type))) {
        const parent = resources.find(({ urn }) => urn === resource.parent);
        const key = parent === undefined ? "" : parent.type.endsWith(":Aws") ? parent.name : label(parent);
        (tree[key] ??= []).push(label(resource));
    }
    return Object.fromEntries(Object.entries(tree).map(([name, children]) => [name, children.sort()]));
}

function machineOf(name: string): string[] {
    return [
        `Instance machines-${name}`,
        `PrivateKey machines-${name}-host-key`,
        `Stash machines-${name}-image`,
        `Stash machines-${name}-user-data`,
    ];
}

async function ofType(engine: MockPulumi, name: string, type: string): Promise<RegisteredResource> {
    const found = (await engine.resources()).find((each) => each.name === name && each.type === type);
    assert.ok(found !== undefined, `there is no ${type} ${name}`);
    return found;
}

async function only(engine: MockPulumi, type: string): Promise<RegisteredResource> {
    const [found, ...others] = (await engine.resources()).filter((each) => each.type === type);
    assert.ok(found !== undefined && others.length === 0, `there is not one ${type}`);
    return found;
}

/** The security groups and ports that accept traffic from a source group or CIDR. */
async function waysInOf(engine: MockPulumi, source: string): Promise<string[]> {
    return (await engine.resources())
        .filter(({ type }) => type.endsWith(":SecurityGroupIngressRule"))
        .filter(({ inputs }) => (inputs.cidrIpv4 ?? inputs.referencedSecurityGroupId) === source)
        .map(({ inputs }) => {
            const group = String(inputs.securityGroupId).replace(/^machines-allow-(.*)-id$/, "$1");
            return `${group} ${String(inputs.fromPort)}`;
        })
        .sort();
}

function instanceOf(engine: MockPulumi, name: string): Promise<RegisteredResource> {
    return ofType(engine, `machines-${name}`, "aws:ec2/instance:Instance");
}

/** The replacement triggers of an instance and of its stashed image and user data. */
async function triggersOf(engine: MockPulumi, name: string): Promise<unknown[]> {
    return [
        (await instanceOf(engine, name)).options.replacementTrigger,
        (await engine.resource(`machines-${name}-image`)).options.replacementTrigger,
        (await engine.resource(`machines-${name}-user-data`)).options.replacementTrigger,
    ];
}

function ruleText(type: string, inputs: Readonly<Record<string, unknown>>): string {
    const group = (id: unknown): string => String(id).replace(/^machines-allow-(.*)-id$/, "$1");
    const other = group(inputs.cidrIpv4 ?? inputs.referencedSecurityGroupId);
    const ports = typeof inputs.fromPort === "number" ? ` ${inputs.fromPort}-${String(inputs.toPort)}` : "";
    const [side, arrow] = type.endsWith(":SecurityGroupIngressRule") ? ["in", "<"] : ["out", ">"];
    return `${side} ${group(inputs.securityGroupId)} ${arrow} ${other} ${String(inputs.ipProtocol)}${ports}: ${String(inputs.description)}`;
}

function without(value: unknown, ...keys: readonly string[]): Record<string, unknown> {
    return Object.fromEntries(Object.entries(value as object).filter(([key]) => !keys.includes(key)));
}

function nameOf(urn: string): string {
    return urn.split("::").at(-1) ?? "";
}
