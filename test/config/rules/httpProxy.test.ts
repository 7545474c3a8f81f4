import assert from "node:assert/strict";
import { proxyOf } from "../../../config/proxy";
import { readStackFile } from "../../../cli/setup/checks/stackFile";
import { configOf, problemsOf } from "../../support/configOf";

const httpProxy = "http://proxy:3128";

describe("httpProxy", () => {
    for (const [given, expected] of Object.entries({
        "proxy:3128": httpProxy,
        " HTTP://Proxy:3128/\n": httpProxy,
        "http://10.0.0.1": "http://10.0.0.1:80",
        "https://proxy": "https://proxy:443",
        'http://CORP\\me:p@:/# "$%@proxy:1': "http://CORP%5Cme:p%40%3A%2F%23%20%22%24%25@proxy:1",
        "me:p%40@proxy:1": "http://me:p%40@proxy:1",
    })) {
        it(`reads ${JSON.stringify(given)}`, () => {
            assert.equal(configOf({ httpProxy: given }).httpProxy, expected);
        });
    }

    for (const given of [
        "socks5://me:word@proxy:1",
        "http://me:word",
        "proxy:70000",
        "http://proxy/word.pac",
        ["word"],
    ]) {
        it(`refuses ${JSON.stringify(given)} without showing it`, () => {
            assert.match(problemsOf({ httpProxy: given }).join(), /^httpProxy: expected the URL of an HTTP(?!.*word)/);
        });
    }

    it("must be encrypted only if it contains credentials", () => {
        const problems = (value: string) => readStackFile("dev", `config:\n  httpProxy: ${value}\n`).problems;

        assert.deepEqual([httpProxy, "{secure: abc}", "http://me:word@proxy:1"].map(problems), [
            [],
            [],
            [
                "httpProxy: is stored in plain text; encrypt it with npm run pulumi -- config set --secret httpProxy < FILE, where FILE contains the value",
            ],
        ]);
    });

    it("is refused with autoscaling pools", () => {
        const workerPools = { general: { autoscaling: { min: 1, max: 2 } } };

        assert.match(
            problemsOf({ platform: "aws", workerPools, httpProxy }).join(),
            /httpProxy: is not supported with autoscaling pools/,
        );
    });
});

describe("proxy exceptions", () => {
    const always = "localhost 127.0.0.1 169.254.0.0/16 10.244.0.0/16 10.96.0.0/12 .svc .cluster.local";
    const mirrors = { mirror: "https://files/k8s", registryMirrors: { _default: ["https://harbor:5000/v2/k8s"] } };

    for (const [given, expected] of [
        [{}, " 10.0.0.0/8 172.16.0.0/12 192.168.0.0/16 files harbor"],
        [{ noProxy: [] }, ""],
        [
            { noProxy: "*.a.com, .B.com,c.com:5000,localhost,::1,100.64.0.0/10," },
            " a.com b.com c.com ::1 100.64.0.0/10",
        ],
    ] as const) {
        it(`include local and cluster addresses with ${JSON.stringify(given)}`, () => {
            assert.equal(
                proxyOf(configOf({ httpProxy, ...mirrors, ...given }))?.exceptions.join(" "),
                always + expected,
            );
        });
    }

    it("cannot be address patterns", () => {
        assert.deepEqual(problemsOf({ httpProxy, noProxy: ["10.*"] }), [
            'noProxy: "10.*" is not a name, an address or a CIDR; use a value such as example.com or 10.0.0.0/8',
        ]);
    });
});
