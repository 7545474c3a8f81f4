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
            title: "speaks to its peers, and to nobody else",
            given: {},
            expected: ["unicast_src_ip 10.0.0.11", "unicast_peer {", "10.0.0.12", "10.0.0.13", "}"],
        },
        {
            title: "speaks to nobody where it is alone, without turning to multicast",
            given: { peers: [] },
            expected: ["unicast_src_ip 10.0.0.11", "unicast_peer {", "10.0.0.10", "}"],
        },
        { title: "has the address", given: {}, expected: ["virtual_ipaddress {", "10.0.0.10", "}"] },
        {
            title: "also tracks HAProxy itself with ingress",
            given: { hasIngress: true },
            expected: ["track_script {", "serves", "runs", "}"],
        },
        {
            title: "shows the others that it belongs to them",
            given: {},
            expected: ["authentication {", "auth_type PASS", "auth_pass a1B2c3D4", "}"],
        },
        {
            title: "misses another one after two seconds and a fraction",
            given: {},
            expected: ["priority 100", "advert_int 1", "down_timer_adverts 2"],
        },
        { title: "has the number of the address", given: {}, expected: ["virtual_router_id 10"] },
        {
            title: "has a number that there is where the address ends with 0",
            given: { virtualAddress: "10.0.1.0" },
            expected: ["virtual_router_id 255"],
        },
        {
            title: "asks as nobody whether the machine serves, which counts more than any order",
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
        { title: "runs nothing as root", given: {}, expected: ["script_user nobody", "enable_script_security"] },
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
