import assert from "node:assert/strict";
import { bastionKeyOf, existingBastion, zones } from "../../../support/awsOutputs";
import { configOf, problemsOf } from "../../../support/configOf";

const existingVpc = { id: "vpc-1a", privateSubnets: ["subnet-1a", "subnet-1b", "subnet-1c"] };
const withBastion = { awsVpc: existingVpc, awsAllowedCidrs: [], ...existingBastion };
const good = { platform: "aws", awsZones: zones, awsAllowedCidrs: ["203.0.113.7/32"] };

describe("the configuration keys of platform aws", () => {
    const accepted: { title: string; given: Record<string, unknown> }[] = [
        { title: "zones and an allowed CIDR", given: {} },
        { title: "an explicit 0.0.0.0/0", given: { awsAllowedCidrs: ["0.0.0.0/0"] } },
        { title: "one zone for one control plane", given: { awsZones: zones.slice(0, 1), controlPlaneNodes: 1 } },
        { title: "a pod subnet that overlaps the network of platform local", given: { podSubnet: "172.30.0.0/16" } },
        { title: "an existing bastion in a VPC without public subnets", given: withBastion },
        {
            title: "a bastion with a source CIDR and a comment in its host key",
            given: {
                ...withBastion,
                awsBastion: {
                    ...existingBastion.awsBastion,
                    from: "10.9.0.7/32",
                    hostKey: `${existingBastion.awsBastion.hostKey} root@bastion`,
                },
            },
        },
        {
            title: "a bastion key in PKCS#8 format",
            given: { ...withBastion, awsBastionKey: "-----BEGIN PRIVATE KEY-----\nMC4C\n-----END PRIVATE KEY-----\n" },
        },
        { title: "a custom DNS name as the endpoint", given: { controlPlaneEndpoint: "api.prod.example.com" } },
    ];

    for (const { title, given } of accepted) {
        it(`accept ${title}`, () => {
            assert.deepEqual(problemsOf({ ...good, ...given }), []);
        });
    }

    const refused: { title: string; given: Record<string, unknown>; expected: string[] }[] = [
        {
            title: "empty lists of zones and allowed CIDRs",
            given: { awsZones: [], awsAllowedCidrs: [] },
            expected: [
                "awsZones: platform aws needs 2 or 3 availability zones; for example [eu-central-1a, eu-central-1b, eu-central-1c]",
                "awsAllowedCidrs: is empty, so nobody could reach the bastion; list the CIDRs that you connect from, for example [203.0.113.7/32]",
            ],
        },
        {
            title: "a region instead of a zone",
            given: { awsZones: ["eu-central-1"] },
            expected: [
                'awsZones: "eu-central-1" is not a valid zone name; for example [eu-central-1a, eu-central-1b, eu-central-1c]',
            ],
        },
        {
            title: "a duplicate zone",
            given: { awsZones: ["eu-central-1a", "eu-central-1a"] },
            expected: ["awsZones: eu-central-1a, eu-central-1a contains a duplicate zone"],
        },
        {
            title: "four zones",
            given: { awsZones: [...zones, "eu-central-1d"] },
            expected: ["awsZones: 4 zones are too many; use 2 or 3"],
        },
        {
            title: "all control planes in one zone",
            given: { awsZones: zones.slice(0, 1) },
            expected: ["awsZones: with one zone, a zone outage stops all 3 control planes; use 2 or 3 zones"],
        },
        {
            title: "a VPC that overlaps pods and Services",
            given: { awsVpc: { cidr: "10.96.0.0/16" }, podSubnet: "10.96.0.0/18", serviceSubnet: "10.200.0.0/16" },
            expected: [
                "awsVpc: cidr: 10.96.0.0/16 overlaps podSubnet 10.96.0.0/18; choose subnets that do not overlap",
            ],
        },
        {
            title: "a VPC that is too small",
            given: { awsVpc: { cidr: "10.0.0.0/25" } },
            expected: ["awsVpc: cidr: 10.0.0.0/25 is a /25; use a /16 to a /24"],
        },
        {
            title: "a VPC with too few addresses for its machines",
            given: { awsVpc: { cidr: "10.0.0.0/24" }, workerNodes: 200 },
            expected: [
                "awsVpc: cidr: 10.0.0.0/24 has room for 59 machines per zone, but the cluster needs 68; use a larger CIDR",
            ],
        },
        {
            title: "a malformed VPC CIDR",
            given: { awsVpc: { cidr: "10.0.0.0" } },
            expected: ['awsVpc: cidr: "10.0.0.0" is not an IPv4 CIDR; for example 10.0.0.0/16'],
        },
        {
            title: "a VPC with both `id` and `cidr`",
            given: { awsVpc: { id: "vpc-1a", cidr: "10.0.0.0/16" } },
            expected: ["awsVpc: `cidr` and `nat` apply only to a new VPC; remove them, or remove `id`"],
        },
        {
            title: "subnets without their VPC",
            given: { awsVpc: { privateSubnets: ["subnet-1a"] } },
            expected: [
                "awsVpc: privateSubnets and publicSubnets require an existing VPC; set `id`, or remove both lists",
            ],
        },
        {
            title: "an unknown VPC field",
            given: { awsVpc: { cdir: "10.0.0.0/16" } },
            expected: ['awsVpc: "cdir" is not known; a VPC has cidr, nat, id, privateSubnets, publicSubnets'],
        },
        {
            title: "a VPC without a subnet for each zone",
            given: { awsVpc: { id: "my-vpc", privateSubnets: ["subnet-1a", "b", "subnet-1c"], publicSubnets: [] } },
            expected: [
                'awsVpc: id: "my-vpc" is not a VPC id (such as vpc-0a1b2c3d)',
                'awsVpc: privateSubnets: "b" is not a subnet id (such as subnet-0a1b2c3d)',
                "awsVpc: publicSubnets: 0 subnets are given for 3 zones; list one per zone, in the order of awsZones",
            ],
        },
        {
            title: "malformed allowed CIDRs",
            given: { awsAllowedCidrs: ["203.0.113.7", "203.0.113.7/24"] },
            expected: [
                'awsAllowedCidrs: "203.0.113.7" is not an IPv4 CIDR; for example 203.0.113.7/32',
                'awsAllowedCidrs: "203.0.113.7/24" has host bits set; write 203.0.113.0/24',
            ],
        },
        {
            title: "a duplicate CIDR or addon",
            given: {
                awsAllowedCidrs: ["203.0.113.7/32", "198.51.100.0/24", "203.0.113.7/32", "203.0.113.7/32"],
                awsAddons: ["ecr", "ecr"],
            },
            expected: [
                "awsAllowedCidrs: 203.0.113.7/32 is given more than once; give it once",
                "awsAddons: ecr is given more than once; give it once",
            ],
        },
        {
            title: "a bastion with a missing field",
            given: { ...withBastion, awsBastion: { from: "sg-0a1b2c3d", host: "bastion.example.com", user: "admin" } },
            expected: ["awsBastion: hostKey is missing; the required fields are host, user, hostKey, from"],
        },
        {
            title: "an unknown bastion field",
            given: { awsBastion: { ...existingBastion.awsBastion, port: 2222 } },
            expected: ['awsBastion: "port" is not known; the required fields are host, user, hostKey, from'],
        },
        {
            title: "a bastion with malformed fields",
            given: {
                ...withBastion,
                awsBastion: { host: "http://bastion", user: "Admin!", hostKey: "ssh-rsa AAAA", from: "sg" },
            },
            expected: [
                'awsBastion: host: "http://bastion" is neither a hostname nor an IP address; for example bastion.example.com',
                'awsBastion: user: "Admin!" is not a valid user name; use a name such as admin',
                'awsBastion: hostKey: "ssh-rsa AAAA" is neither an ed25519 nor an ecdsa host key; copy the key from the bastion\'s ' +
                    "/etc/ssh/ssh_host_ed25519_key.pub, or in FIPS mode from ssh_host_ecdsa_key.pub",
                'awsBastion: from: "sg" is not an IPv4 CIDR; for example 10.0.0.10/32; ' +
                    "alternatively, use the bastion's security group id, for example sg-0a1b2c3d",
            ],
        },
        {
            title: "0.0.0.0/0 as the bastion's source",
            given: { ...withBastion, awsBastion: { ...existingBastion.awsBastion, from: "0.0.0.0/0" } },
            expected: [
                "awsBastion: from: 0.0.0.0/0 allows every address; give the bastion's security group, for example sg-0a1b2c3d",
            ],
        },
        {
            title: "an existing bastion with a new VPC or with machine settings",
            given: { ...existingBastion, awsMachines: { bastion: { type: "t4g.large" } } },
            expected: [
                "awsBastion: an existing bastion cannot reach a new VPC; set awsVpc to the id and subnets of the VPC that the bastion is in",
                'awsMachines: "bastion" is not a pool of this cluster; choose from control-plane, worker, etcd',
            ],
        },
        {
            title: "a bastion without its key",
            given: { ...withBastion, awsBastionKey: "" },
            expected: [
                "awsBastionKey: the SSH private key for the bastion is missing; run " +
                    "npm run pulumi -- config set --secret awsBastionKey < FILE",
            ],
        },
        {
            title: "an invalid bastion key, without printing it",
            given: { ...withBastion, awsBastionKey: "~/.ssh/bastion" },
            expected: [
                "awsBastionKey: the value is not an SSH private key; run npm run pulumi -- config set --secret awsBastionKey < FILE",
            ],
        },
        ...[
            bastionKeyOf("aes256-ctr"),
            "-----BEGIN ENCRYPTED PRIVATE KEY-----\nMC4C\n-----END ENCRYPTED PRIVATE KEY-----",
        ].map((awsBastionKey, index) => ({
            title: `a passphrase-protected bastion key, format ${index + 1}`,
            given: { ...withBastion, awsBastionKey },
            expected: [
                "awsBastionKey: the key has a passphrase, which cannot be entered during an update; create a key without a passphrase for this cluster",
            ],
        })),
        {
            title: "a public endpoint without allowed CIDRs",
            given: {
                ...withBastion,
                awsVpc: { ...existingVpc, publicSubnets: ["subnet-2a", "subnet-2b", "subnet-2c"] },
                awsPublicEndpoint: true,
            },
            expected: [
                "awsAllowedCidrs: is empty, so nobody could reach the public endpoint; list the CIDRs that you connect from, for example [203.0.113.7/32]",
            ],
        },
        {
            title: "an endpoint that a Network Load Balancer cannot serve",
            given: { controlPlaneEndpoint: "192.0.2.1:6443" },
            expected: [
                'controlPlaneEndpoint: "192.0.2.1:6443" cannot be used with a Network Load Balancer; ' +
                    "use a DNS name and port 6443, for example api.prod.example.com:6443",
            ],
        },
        {
            title: "a minimum TLS version that the load balancer's health checks do not support",
            given: { apiServerExtraArgs: { "tls-min-version": "VersionTLS13" } },
            expected: [
                "apiServerExtraArgs: tls-min-version: with VersionTLS13 the load balancer's health checks fail, because they use TLS 1.2; " +
                    "use VersionTLS12",
            ],
        },
        {
            title: "machine settings for an unknown pool",
            given: { awsMachines: { wroker: { type: "m7g.large" } } },
            expected: ['awsMachines: "wroker" is not a pool of this cluster; did you mean worker?'],
        },
        {
            title: "an invalid instance type and disk size",
            given: { awsMachines: { worker: { type: "large", disk: 8 } } },
            expected: [
                'awsMachines: worker: type: "large" is not an instance type (such as m7g.large)',
                "awsMachines: worker: disk: 8 GiB is too small; use 16 or more",
            ],
        },
        {
            title: "spot instances for control planes",
            given: { awsMachines: { "control-plane": { spot: true } } },
            expected: [
                "awsMachines: control-plane: spot: only worker pools can use spot instances, because AWS may terminate such instances at any time",
            ],
        },
        {
            title: "an unknown image",
            given: { awsImage: "fedora" },
            expected: [
                'awsImage: "fedora" is not known; use debian-13, ubuntu-24.04 or an AMI id, for example ami-0a1b2c3d',
            ],
        },
    ];

    for (const { title, given, expected } of refused) {
        it(`refuse ${title}`, () => {
            assert.deepEqual(problemsOf({ ...good, ...given }), expected);
        });
    }

    it("are ignored on other platforms", () => {
        assert.deepEqual(problemsOf({ awsZones: ["mars"] }), []);
    });

    it("have defaults, which disallow cgroup v1", () => {
        const { awsVpc, awsMachines, allowCgroupV1 } = configOf({ ...good, awsMachines: { worker: { disk: 100 } } });

        assert.deepEqual(awsVpc, { cidr: "10.0.0.0/16", nat: "zonal" });
        assert.deepEqual(awsMachines, { worker: { disk: 100, spot: false } });
        assert.equal(allowCgroupV1, false);
    });
});
