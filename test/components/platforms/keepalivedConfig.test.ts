import assert from "node:assert/strict";
import { keepalivedConfig, type KeepalivedConfigArgs } from "../../../components/platforms/keepalivedConfig";

const args = {
    virtualAddress: "10.0.0.10",
    address: "10.0.0.11",
    peers: ["10.0.0.12", "10.0.0.13"],
    health: "https://127.0.0.1:6443/readyz",
    password: "a1B2c3D4",
};

describe("keepalivedConfig", () => {
    const cases: { title: string; given: Partial<KeepalivedConfigArgs>; expected: string[] }[] = [
        {
            title: "advertises only to its peers, by unicast",
            given: {},
            expected: ["unicast_src_ip 10.0.0.11", "unicast_peer {", "10.0.0.12", "10.0.0.13", "}"],
        },
        {
            title: "does not fall back to multicast when there are no peers",
            given: { peers: [] },
            expected: ["unicast_src_ip 10.0.0.11", "unicast_peer {", "10.0.0.10", "}"],
        },
        { title: "sets the virtual IP", given: {}, expected: ["virtual_ipaddress {", "10.0.0.10", "}"] },
        {
            title: "also tracks HAProxy itself with ingress",
            given: { hasIngress: true },
            expected: ["track_script {", "serves", "runs", "}"],
        },
        {
            title: "authenticates to its peers",
            given: {},
            expected: ["authentication {", "auth_type PASS", "auth_pass a1B2c3D4", "}"],
        },
        {
            title: "treats a peer as down after two missed advertisements",
            given: {},
            expected: ["priority 100", "advert_int 1", "down_timer_adverts 2"],
        },
        {
            title: "uses the last octet of the virtual IP as the router ID",
            given: {},
            expected: ["virtual_router_id 10"],
        },
        {
            title: "uses router ID 255 when the last octet is 0",
            given: { virtualAddress: "10.0.1.0" },
            expected: ["virtual_router_id 255"],
        },
        {
            title: "runs the health check every second, with weight 100",
            given: { health: "http://127.0.0.1:8404/health" },
            expected: [
                'script "/usr/bin/curl --noproxy * --silent --fail --insecure --max-time 1 --output /dev/null http://127.0.0.1:8404/health"',
                "interval 1",
                "timeout 2",
                "fall 1",
                "rise 1",
                "weight 100",
            ],
        },
        { title: "runs no scripts as root", given: {}, expected: ["script_user nobody", "enable_script_security"] },
    ];
    for (const { title, given, expected } of cases) {
        it(title, () => {
            const lines = keepalivedConfig({ ...args, ...given })
                .split("\n")
                .map((line) => line.trim());

            const start = lines.indexOf(expected[0] ?? "");
            assert.deepEqual(lines.slice(start, start + expected.length), expected);
        });
    }

    it("gives all peers the same priority, so that a returning machine does not take over the address", () => {
        const [one, other] = ["10.0.0.11", "10.0.0.12"].map((address) => keepalivedConfig({ ...args, address }));

        assert.equal(one?.replace("src_ip 10.0.0.11", "src_ip 10.0.0.12"), other);
        assert.match(one ?? "", /^ {4}state BACKUP$/m);
    });
});
