import assert from "node:assert/strict";
import { parseRoutes, subnetFindings } from "../../../../cli/setup/checks/network";

const wayOut = { device: "eth0", to: "0.0.0.0/0", gateway: "192.168.1.1" };
const lan = { device: "eth0", to: "192.168.1.0/24" };

describe("the network of local machines", () => {
    const cases = [
        { title: "is accepted if it is unused", expected: undefined },
        {
            title: "is refused if it overlaps another Docker network",
            networks: [{ name: "shop_default", subnets: ["172.30.0.0/16"] }],
            expected:
                "problem localSubnet: 172.30.0.0/24 overlaps 172.30.0.0/16, used by the Docker network shop_default; " +
                "choose another subnet, for example 172.29.0.0/24",
        },
        {
            title: "is refused if it contains this computer's address",
            routes: [{ device: "eth0", to: "172.30.0.0/16" }],
            addresses: ["172.30.0.77"],
            expected:
                "problem localSubnet: 172.30.0.0/24 contains this computer's address 172.30.0.77; " +
                "choose another subnet, for example 172.29.0.0/24",
        },
        {
            title: "is refused if it contains the gateway",
            routes: [{ device: "eth0", to: "0.0.0.0/0", gateway: "172.30.0.1" }],
            expected:
                "problem localSubnet: 172.30.0.0/24 contains this computer's gateway 172.30.0.1; " +
                "choose another subnet, for example 172.29.0.0/24",
        },
        {
            title: "is refused if part of it is routed elsewhere",
            routes: [{ device: "tun0", to: "172.30.0.128/25" }],
            expected:
                "problem localSubnet: 172.30.0.0/24 overlaps the route to 172.30.0.128/25 on tun0; " +
                "choose another subnet, for example 172.29.0.0/24",
        },
        {
            title: "gets a note if it shadows part of a larger route",
            routes: [{ device: "tun0", to: "172.16.0.0/12" }],
            expected:
                "note localSubnet: 172.30.0.0/24 overlaps this computer's route to 172.16.0.0/12, so the overlapping addresses are unreachable through tun0 while the cluster runs",
        },
        {
            title: "is accepted if it overlaps no other network",
            networks: [{ name: "bridge", subnets: ["172.17.0.0/16", "fd00::/64"] }],
            expected: undefined,
        },
    ];
    cases.forEach(({ title, networks = [], routes = [], addresses = ["192.168.1.7"], expected }) => {
        it(title, () => {
            const findings = subnetFindings("172.30.0.0/24", {
                ofDocker: networks,
                routes: [wayOut, lan, ...routes],
                addresses,
            });

            assert.deepEqual(
                findings.map(({ isProblem, text }) => `${isProblem ? "problem" : "note"} ${text}`),
                expected === undefined ? [] : [expected],
            );
        });
    });
});

describe("the kernel's routing table", () => {
    it("is read without the routes of Docker's networks", () => {
        const table = [
            "Iface Destination Gateway Flags RefCnt Use Metric Mask MTU Window IRTT",
            "eth0 00000000 0101A8C0 0003 0 0 0 00000000 0 0 0",
            "eth0 0001A8C0 00000000 0001 0 0 0 00FFFFFF 0 0 0",
            "docker0 000011AC 00000000 0001 0 0 0 0000FFFF 0 0 0",
            "br-0123456789ab 00001EAC 00000000 0001 0 0 0 00FFFFFF 0 0 0",
        ];

        assert.deepEqual(parseRoutes(`${table.join("\n")}\n`), [wayOut, lan]);
    });
});
