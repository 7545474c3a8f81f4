import assert from "node:assert/strict";
import { bastionKeyOf } from "../../../support/awsOutputs";
import { configOf, problemsOf } from "../../../support/configOf";
import { hostKeys, hostsOf } from "../../../support/hosts";

const hostsKey = bastionKeyOf("none");
const small = { platform: "hosts", controlPlaneNodes: 1, workerNodes: 1, hostsKey };
const names = ["load-balancer", "control-plane-1", "worker-1"];
const machines = hostsOf(names);

describe("the machines in `hosts`", () => {
    it("default to the user root, and have the comment stripped from their host key", () => {
        const { hosts } = configOf({
            ...small,
            hosts: { ...machines, "worker-1": { address: "10.0.0.9", hostKey: `${hostKeys[9] ?? ""} root@worker\n` } },
        });

        assert.deepEqual(hosts["worker-1"], { address: "10.0.0.9", user: "root", hostKey: hostKeys[9] });
    });

    it("are normalized: upper case, a null port, and a key with Windows line endings", () => {
        const typed = { ...machines, "worker-1": { ...machines["worker-1"], host: "W1.Example.com.", port: null } };
        const meant = { ...machines, "worker-1": { ...machines["worker-1"], host: "w1.example.com" } };

        assert.deepEqual(
            configOf({ ...small, platform: "Hosts", hosts: typed, hostsKey: hostsKey.replaceAll("\n", "\r\n") }),
            configOf({ ...small, hosts: meant }),
        );
    });

    it("are ignored on other platforms", () => {
        assert.deepEqual(problemsOf({ hosts: { "worker-7": machines["worker-1"] } }), []);
    });

    const good: { title: string; given: Record<string, unknown> }[] = [
        { title: "each has an entry", given: { hosts: machines } },
        {
            title: "a worker in withoutNodes keeps its entry",
            given: { hosts: hostsOf([...names, "worker-2"]), workerNodes: 2, withoutNodes: ["worker-2"] },
        },
        {
            title: "there is an external load balancer and an admin machine",
            given: {
                hosts: hostsOf(["admin", "control-plane-1", "worker-1"]),
                controlPlaneEndpoint: "api.example.com",
            },
        },
        {
            title: "the endpoint is a DNS name for the load balancer",
            given: { hosts: machines, controlPlaneEndpoint: "api.example.com" },
        },
        {
            title: "an external load balancer uses a custom port",
            given: {
                hosts: hostsOf(["admin", "control-plane-1", "worker-1"]),
                controlPlaneEndpoint: "api.example.com:443",
            },
        },
        {
            title: "the load balancer is the bastion",
            given: { hosts: machines, hostsBastion: "load-balancer" },
        },
        {
            title: "they include external etcd and a worker pool",
            given: {
                hosts: hostsOf([...names, "etcd-1", "gpu-1"]),
                etcd: "external",
                etcdNodes: 1,
                workerPools: { gpu: { count: 1 } },
            },
        },
    ];
    for (const { title, given } of good) {
        it(`are accepted when ${title}`, () => {
            assert.deepEqual(problemsOf({ ...small, ...given }), []);
        });
    }

    const example = "{address: 10.0.0.11, hostKey: ssh-ed25519 AAAA...}";
    const changed = (change: Record<string, unknown>) => ({
        hosts: { ...machines, "worker-1": { ...machines["worker-1"], ...change } },
    });
    /** The problems reported for missing nodes and for a missing load balancer. */
    const nothingGiven = [
        `hosts: no machine is given for control-plane-1, worker-1; add an entry such as control-plane-1: ${example}`,
    ];
    const bad: { title: string; given: Record<string, unknown>; expected: string[] }[] = [
        {
            title: "machines are missing",
            given: { hosts: hostsOf(["load-balancer"]) },
            expected: nothingGiven,
        },
        {
            title: "a name is misspelt",
            given: { hosts: hostsOf(["load-balancer", "control-plane-1", "wroker-1"]) },
            expected: [
                `hosts: no machine is given for worker-1; add an entry such as worker-1: ${example}`,
                'hosts: "wroker-1" is not an expected machine name; did you mean worker-1?',
            ],
        },
        {
            title: "a name does not follow the naming scheme",
            given: { hosts: hostsOf([...names, "master1"]) },
            expected: [
                'hosts: "master1" is not an expected machine name; ' +
                    "rename the entry; valid names include load-balancer, control-plane-1 and worker-1",
            ],
        },
        {
            title: "there are more machines than the node counts allow",
            given: { hosts: hostsOf([...names, "worker-2"]) },
            expected: [
                'hosts: "worker-2" is not an expected machine name; ' +
                    "increase the pool's node count to include it, or remove the entry",
            ],
        },
        {
            title: "the number in a name matches no node",
            given: { hosts: hostsOf(["load-balancer", "control-plane-1", "worker-2"]) },
            expected: [
                `hosts: no machine is given for worker-1; add an entry such as worker-1: ${example}`,
                'hosts: "worker-2" is not an expected machine name; ' +
                    "increase the pool's node count to include it, or remove the entry",
            ],
        },
        {
            title: "many of them are clones",
            given: {
                workerNodes: 7,
                hosts: Object.fromEntries(
                    ["control-plane-1", ...[1, 2, 3, 4, 5, 6, 7].map((number) => `worker-${number}`)].map(
                        (name, index) => [name, { ...machines["worker-1"], address: `10.0.0.${index + 1}` }],
                    ),
                ),
            },
            expected: [
                "hosts: worker-1, worker-2, worker-3, worker-4, worker-5 and 2 more have the same host key as control-plane-1; " +
                    "if the machine is a clone, delete its SSH host keys, run ssh-keygen -A and restart sshd",
            ],
        },
        {
            title: "both load-balancer and admin are listed",
            given: { hosts: hostsOf([...names, "admin"]) },
            expected: [
                'hosts: kubectl runs on "load-balancer", so the machine "admin" is not needed; remove its entry',
            ],
        },
        {
            title: "an admin machine is listed without controlPlaneEndpoint",
            given: { hosts: hostsOf(["admin", "control-plane-1", "worker-1"]) },
            expected: [
                'controlPlaneEndpoint: is missing, and "hosts" has no load-balancer entry; set controlPlaneEndpoint to the address of your own load balancer (for example api.example.com:6443), or set virtualAddress',
            ],
        },
        {
            title: "the bastion has no entry",
            given: { hosts: machines, hostsBastion: "admin" },
            expected: [
                'hostsBastion: there is no admin entry under "hosts"; use load-balancer, or remove hostsBastion',
            ],
        },
        {
            title: "the bastion is a node",
            given: { hosts: machines, hostsBastion: "control-plane-1" },
            expected: [
                'hostsBastion: "control-plane-1" is not known; use load-balancer or admin; for your own jump host, set hostsJumpHost',
            ],
        },
        {
            title: "the endpoint's address and port are not the load balancer's",
            given: { hosts: machines, controlPlaneEndpoint: "10.0.0.2:443" },
            expected: [
                "controlPlaneEndpoint: the load-balancer does not listen on port 443; use 6443",
                "controlPlaneEndpoint: 10.0.0.2 is the address of control-plane-1, not of the load-balancer; " +
                    "use 10.0.0.1, or remove the key",
            ],
        },
        {
            title: "a field is unknown",
            given: changed({ name: "w1" }),
            expected: [
                'hosts: worker-1: "name" is not known; a machine has address, host, port, user, hostKey, identity, ipv6Address',
            ],
        },
        {
            title: "a port is out of range",
            given: changed({ port: 70000 }),
            expected: ["hosts: worker-1: port: 70000 is not a port; use 1 to 65535"],
        },
        {
            title: "an address is missing",
            given: { hosts: { "worker-1": { hostKey: hostKeys[0] } } },
            expected: [`hosts: worker-1: address is missing; for example ${example}`],
        },
        {
            title: "an address is a DNS name",
            given: changed({ address: "worker-1.example.com" }),
            expected: [
                'hosts: worker-1: address: "worker-1.example.com" is not an IPv4 address that the other machines can reach; ' +
                    'expected a value like 10.0.0.11; a name for SSH goes in "host"',
            ],
        },
        {
            title: "an address is in the pod subnet",
            given: changed({ address: "10.244.0.9" }),
            expected: [
                "hosts: worker-1: address: 10.244.0.9 lies in podSubnet 10.244.0.0/16; choose subnets that do not overlap",
            ],
        },
        {
            title: "host, user and hostKey are malformed",
            given: changed({ host: "10.0.0.256", user: "The Admin", hostKey: "ssh-rsa AAAA" }),
            expected: [
                'hosts: worker-1: host: "10.0.0.256" is neither a hostname nor an IP address; for example node.example.com',
                'hosts: worker-1: user: "The Admin" is not a valid user name; use a name such as admin',
                'hosts: worker-1: hostKey: "ssh-rsa AAAA" is neither an ed25519 nor an ecdsa host key; ' +
                    "copy the key from the machine's /etc/ssh/ssh_host_ed25519_key.pub, or in FIPS mode from ssh_host_ecdsa_key.pub",
            ],
        },
        {
            title: "a machine is given twice",
            given: changed(machines["control-plane-1"] ?? {}),
            expected: [
                "hosts: worker-1 has the same address as control-plane-1",
                "hosts: worker-1 has the same host key as control-plane-1; " +
                    "if the machine is a clone, delete its SSH host keys, run ssh-keygen -A and restart sshd",
            ],
        },
        {
            title: "there is no key",
            given: { hosts: machines, hostsKey: "" },
            expected: [
                "hostsKey: the SSH private key for all machines is missing; run npm run pulumi -- config set --secret hostsKey < FILE, or set `hostsAgent: true` to use your SSH agent",
            ],
        },
        {
            title: "there is both a key and an agent",
            given: { hosts: machines, hostsAgent: true },
            expected: ["hostsAgent: cannot be combined with hostsKey; remove one of them"],
        },
    ];
    it("need no key with an agent", () => {
        assert.equal(configOf({ ...small, hosts: machines, hostsKey: "", hostsAgent: true }).hostsAgent, true);
    });

    for (const { title, given, expected } of bad) {
        it(`are refused when ${title}`, () => {
            assert.deepEqual(problemsOf({ ...small, ...given }), expected);
        });
    }
});
