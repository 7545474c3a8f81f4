import assert from "node:assert/strict";
import { problemsOf } from "../../support/configOf";

const aws = { platform: "aws", awsZones: ["eu-central-1a", "eu-central-1b"], awsAllowedCidrs: ["203.0.113.7/32"] };

describe("names and addresses", () => {
    const refused: { title: string; given: Record<string, unknown>; expected: string[] }[] = [
        {
            title: "the endpoint is a URL",
            given: { controlPlaneEndpoint: "https://api:6443" },
            expected: [
                'controlPlaneEndpoint: "https://api:6443" is not in the form host or host:port; for example api.example.com:6443',
            ],
        },
        {
            title: "the endpoint's port is out of range",
            given: { controlPlaneEndpoint: "api:70000" },
            expected: ["controlPlaneEndpoint: 70000 is not a port; use 1 to 65535"],
        },
        {
            title: "the endpoint's port is not a decimal number",
            given: { controlPlaneEndpoint: "api:0x1921" },
            expected: [
                'controlPlaneEndpoint: "api:0x1921" is not in the form host or host:port; for example api.example.com:6443',
            ],
        },
        {
            title: "the endpoint is localhost",
            given: { controlPlaneEndpoint: "localhost" },
            expected: [
                "controlPlaneEndpoint: localhost is local to each machine; use a name or an address that all machines can reach",
            ],
        },
        {
            title: "the endpoint is a loopback address",
            given: { ...aws, controlPlaneEndpoint: "127.0.0.1:16443" },
            expected: [
                "controlPlaneEndpoint: 127.0.0.1 is local to each machine; use a name or an address that all machines can reach",
                'controlPlaneEndpoint: "127.0.0.1:16443" cannot be used with a Network Load Balancer; ' +
                    "use a DNS name and port 6443, for example api.prod.example.com:6443",
            ],
        },
        {
            title: "the endpoint's address is not the local load balancer's",
            given: { controlPlaneEndpoint: "172.30.0.11" },
            expected: [
                "controlPlaneEndpoint: 172.30.0.11 differs from the load balancer's address, 172.30.0.5; use that address, or remove the key",
            ],
        },
        {
            title: "the endpoint's port is not the local load balancer's",
            given: { controlPlaneEndpoint: "172.30.0.5:443" },
            expected: ["controlPlaneEndpoint: the load balancer does not listen on port 443; use 6443"],
        },
        {
            title: "names have an underscore",
            given: { controlPlaneEndpoint: "k8s_api.example.com", certSANs: ["k8s_api"] },
            expected: [
                'controlPlaneEndpoint: "k8s_api.example.com:6443" is not in the form host or host:port; a DNS name cannot contain "_"',
                'certSANs: "k8s_api" is neither an IP address nor a DNS name; a DNS name cannot contain "_"',
            ],
        },
        {
            title: "the DNS domain is invalid",
            given: { dnsDomain: "cluster_local" },
            expected: ['dnsDomain: "cluster_local" is not a lower-case DNS name; a DNS name cannot contain "_"'],
        },
        {
            title: "a SAN is invalid",
            given: { certSANs: ["api.example.com", "https://api", "10.0.0.256", "*.example.com", "10.1", "::1"] },
            expected: ["https://api", "10.0.0.256", "10.1"].map(
                (name) => `certSANs: "${name}" is neither an IP address nor a DNS name; for example api.example.com`,
            ),
        },
        {
            title: "the mirror is not a URL",
            given: { mirror: "mirror.example.com" },
            expected: [
                'mirror: "mirror.example.com" is not a base URL; ' +
                    "for example https://mirror.example.com or file:///srv/mirror",
            ],
        },
    ];

    for (const { title, given, expected } of refused) {
        it(`are refused when ${title}`, () => {
            assert.deepEqual(problemsOf(given), expected);
        });
    }

    const accepted: { title: string; given: Record<string, unknown> }[] = [
        { title: "the endpoint is the local load balancer", given: { controlPlaneEndpoint: "172.30.0.5:6443" } },
        { title: "the endpoint is a DNS name", given: { controlPlaneEndpoint: "api.example.com" } },
        { title: "the mirror is a folder", given: { mirror: "file:///srv/mirror" } },
    ];

    for (const { title, given } of accepted) {
        it(`are accepted when ${title}`, () => {
            assert.deepEqual(problemsOf(given), []);
        });
    }
});
