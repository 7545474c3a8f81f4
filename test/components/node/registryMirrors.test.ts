import assert from "node:assert/strict";
import { hostsToml, mirrorValues } from "../../../components/node/registryMirrors";

describe("hostsToml", () => {
    const cases: { title: string; urls: string[]; expected: string[] }[] = [
        {
            title: "a mirror",
            urls: ["https://mirror.example.com"],
            expected: ['[host."https://mirror.example.com"]', 'capabilities = ["pull", "resolve"]'],
        },
        {
            title: "a mirror with a custom API path",
            urls: ["https://harbor.example.com/v2/proxy"],
            expected: [
                '[host."https://harbor.example.com/v2/proxy"]',
                'capabilities = ["pull", "resolve"]',
                "override_path = true",
            ],
        },
        {
            title: "two mirrors, in order",
            urls: ["https://b.example.com", "http://a.example.com:5000"],
            expected: [
                '[host."https://b.example.com"]',
                'capabilities = ["pull", "resolve"]',
                "",
                '[host."http://a.example.com:5000"]',
                'capabilities = ["pull", "resolve"]',
            ],
        },
    ];

    cases.forEach(({ title, urls, expected }) => {
        it(`points containerd at ${title}`, () => {
            assert.equal(hostsToml(urls), expected.join("\n"));
        });
    });
});

describe("mirrorValues", () => {
    it("lists registries and their hosts.toml files in the same order", () => {
        const mirrors = { "quay.io": ["https://b.example.com"], "docker.io": ["https://a.example.com"] };

        assert.deepEqual(mirrorValues(mirrors), {
            REGISTRIES: ["quay.io", "docker.io"],
            REGISTRY_HOSTS: [hostsToml(["https://b.example.com"]), hostsToml(["https://a.example.com"])],
        });
    });
});

describe("the CA of a registry", () => {
    it("applies only to its own host, which keeps the default mirrors", () => {
        const ca = 'ca = "/etc/containerd/certs.d/own.example.com/hosts.toml"';
        const [own, other] = ["https://own.example.com:443", "https://own.example.com:5000"] as const;
        const mirrors = `${hostsToml([own])}\n${ca}\n\n${hostsToml([other])}`;

        assert.deepEqual(mirrorValues({ _default: [own, other] }, { "own.example.com": "PEM\n" }), {
            REGISTRIES: ["_default", "own.example.com"],
            REGISTRY_HOSTS: [mirrors, `${ca}\ncertificates = '''\nPEM\n'''\n\n${mirrors}`],
        });
    });
});
