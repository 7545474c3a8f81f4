import assert from "node:assert/strict";
import type { NetworkRoute, ServerFacts } from "../../../../cli/commands/init/facts";
import { planHosts, type SeenServer } from "../../../../cli/commands/init/plan";

describe("init's plan for servers", () => {
    for (const [facts, given, expected] of [
        [{}, { virtualAddress: "10.0.0.10" }, /^$/],
        [{ system: "Linux armv7l" }, {}, /^srv1: Linux armv7l/],
        [{ sudoError: "sh: 1: sudo: not found" }, {}, /sudo is not installed/],
        [{ hasSystemd: false, memoryMebibytes: 1699, diskMebibytes: 5 }, {}, /5 MiB free.*1699 MiB.*systemd/],
        [{ addresses: [] }, {}, /no IPv4 address/],
        [{ hasCgroupV2: false }, { allowCgroupV1: false }, /cgroup v1/],
        [{}, { virtualAddress: "10.0.1.10" }, /virtualAddress .*10.0.0.0\/24/],
        [{}, { virtualAddress: "10.0.0.255" }, /virtualAddress .*10.0.0.0\/24/],
        [{}, { virtualAddress: "10.0.0.1" }, /already has the virtualAddress/],
        [{}, { podSubnet: "10.0.0.0/16" }, /^podSubnet: .*overlaps/],
    ] as const) {
        it(`judges ${JSON.stringify({ ...facts, ...given })}`, () => {
            assert.match(planHosts([server(1, facts)], undefined, given).problems.join(), expected);
        });
    }

    it("names all clones in one line", () => {
        const clones = [1, 2, 3].map((number) => ({ ...server(number), hostKey: "same" }));

        assert.match(planHosts(clones, undefined, {}).problems.join("\n"), /^srv1, srv2, srv3: share a host key.*$/);
    });

    it("allows cgroup v1 and avoids the servers' networks, with warnings", () => {
        const routes = [link("10.0.0.0/8"), link("172.20.1.0/24")];

        const { settings, warnings } = planHosts([server(1, { hasCgroupV2: false, routes })], undefined, {});

        assert.deepEqual(
            [settings["allowCgroupV1"], settings["podSubnet"], settings["serviceSubnet"], warnings.length],
            [true, "172.21.0.0/16", "172.28.0.0/16", 3],
        );
    });

    // N is the server's number. SSH reaches the first address.
    for (const [title, patterns, given, expected] of [
        ["a shared private network", ["203.0.113.N", "10.0.0.N"], {}, "10.0.0.1"],
        ["SSH, if the private networks are separate", ["203.0.113.N", "10.0.N.1"], {}, "203.0.113.1"],
        ["SSH among equals", ["10.0.5.N", "10.0.0.N"], {}, "10.0.5.1"],
        ["its own, not a NAT's", ["10.0.2.15", "192.168.56.N"], {}, "192.168.56.1"],
        ["the virtual address's subnet", ["10.0.5.N", "10.0.0.N"], { virtualAddress: "10.0.0.10" }, "10.0.0.1"],
    ] as const) {
        it(`chooses the address of ${title}`, () => {
            const servers = [1, 2].map((number) => {
                const addresses = patterns.map((pattern) => pattern.replace("N", String(number)));
                const routes = addresses.map((address) => link(address.replace(/\d+$/, "0/24")));
                return server(number, { sshAddress: addresses[0], addresses: addresses.sort(), routes });
            });

            assert.equal(planHosts(servers, undefined, given).servers[0]?.address, expected);
        });
    }
});

function link(cidr: string): NetworkRoute {
    return { device: "eth0", cidr, isOnLink: true };
}

function server(number: number, facts: Partial<ServerFacts> = {}): SeenServer {
    return {
        name: `control-plane-${number}`,
        label: `srv${number}`,
        role: "control-plane",
        hostKey: `key ${number}`,
        route: { hostName: `srv${number}`, port: 22, user: "ops" },
        facts: {
            system: "Linux x86_64",
            sudoError: undefined,
            used: undefined,
            hasSystemd: true,
            hasMachineId: true,
            hasCgroupV2: true,
            cpus: 2,
            memoryMebibytes: 1700,
            diskMebibytes: 2048,
            secondsAhead: 0,
            sshAddress: undefined,
            addresses: [`10.0.0.${number}`],
            ipv6: [],
            routes: [link("10.0.0.0/24")],
            ...facts,
        },
    };
}
