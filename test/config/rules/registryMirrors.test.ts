import assert from "node:assert/strict";
import { configOf, problemsOf } from "../../support/configOf";

describe("registryMirrors", () => {
    it("are lists of URLs by registry", () => {
        const given = {
            "docker.io": ["https://mirror.example.com", "http://10.0.0.9:5000"],
            "registry.example.com:5000": ["https://harbor.example.com/v2/proxy", "https://[fd00::9]:5000"],
            _default: ["https://mirror.example.com"],
        };

        assert.deepEqual(configOf({ registryMirrors: given }).registryMirrors, given);
    });

    it("are empty by default", () => {
        assert.deepEqual(configOf({}).registryMirrors, {});
    });

    const example = "use one without credentials, for example https://mirror.example.com";
    const refused: { title: string; given: unknown; expected: string }[] = [
        {
            title: "a repository instead of a registry",
            given: { "docker.io/library": ["https://mirror.example.com"] },
            expected:
                'registryMirrors: "docker.io/library" is not a registry; use a host (such as docker.io) or _default',
        },
        {
            title: "a registry without a mirror",
            given: { "docker.io": [] },
            expected: "registryMirrors: docker.io has no URL; add one, or remove the entry",
        },
        {
            title: "a host without a scheme",
            given: { "docker.io": ["mirror.example.com"] },
            expected: `registryMirrors: docker.io: "mirror.example.com" is not a valid mirror URL; ${example}`,
        },
        {
            title: "a URL with credentials, without showing them",
            given: { "docker.io": ["https://me:secret@mirror.example.com"] },
            expected: `registryMirrors: docker.io: "https://…@mirror.example.com" is not a valid mirror URL; ${example}`,
        },
        {
            title: "a URL with a double quote",
            given: { "docker.io": ['https://mirror.example.com/"'] },
            expected: `registryMirrors: docker.io: "https://mirror.example.com/"" is not a valid mirror URL; ${example}`,
        },
        {
            title: "an invalid port",
            given: { "docker.io": ["https://mirror.example.com:99999"] },
            expected: `registryMirrors: docker.io: "https://mirror.example.com:99999" is not a valid mirror URL; ${example}`,
        },
        {
            title: "an invalid IP address",
            given: { "docker.io": ["https://10.0.0.256"] },
            expected: `registryMirrors: docker.io: "https://10.0.0.256" is not a valid mirror URL; ${example}`,
        },
        {
            title: "a duplicate mirror, which would be a duplicate TOML table",
            given: { "docker.io": ["https://mirror.example.com", "http://10.0.0.9", "https://mirror.example.com"] },
            expected:
                "registryMirrors: docker.io: https://mirror.example.com is given more than once; remove the duplicate",
        },
        {
            title: "a map",
            given: { "docker.io": { url: "https://mirror.example.com" } },
            expected:
                'registryMirrors: docker.io: {"url":"https://mirror.example.com"} is not a list; for example registryMirrors: {docker.io: [https://mirror.example.com]}',
        },
    ];

    refused.forEach(({ title, given, expected }) => {
        it(`refuse ${title}`, () => {
            assert.deepEqual(problemsOf({ registryMirrors: given }), [expected]);
        });
    });
});
