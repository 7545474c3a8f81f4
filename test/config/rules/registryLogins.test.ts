import assert from "node:assert/strict";
import { configOf, problemsOf } from "../../support/configOf";

const logins = { "harbor.example.com": { username: "robot$k8s", password: 'a"\\b' } };
const example = "{harbor.example.com: {username: robot, password: PASSWORD}}";

describe("registryLogins", () => {
    const forms: { title: string; given: unknown; expected: unknown }[] = [
        { title: "as JSON", given: JSON.stringify(logins), expected: logins },
        { title: "as a map", given: logins, expected: logins },
        {
            title: "as YAML text, with a numeric password and a mixed-case host",
            given: "Harbor.example.com:5000:\n  username: me\n  password: 0123\n",
            expected: { "harbor.example.com:5000": { username: "me", password: "0123" } },
        },
    ];
    forms.forEach(({ title, given, expected }) => {
        it(`are read ${title}`, () => {
            assert.deepEqual(configOf({ registryLogins: given }).registryLogins, expected);
        });
    });

    it("accept an empty map", () => {
        assert.deepEqual(configOf({ registryLogins: {} }).registryLogins, {});
    });

    const refused: { title: string; given: unknown; expected: string }[] = [
        { title: "a plain string", given: "secret", expected: `expected a map; for example ${example}` },
        {
            title: "a login given as user:password",
            given: { "harbor.example.com": "me:secret" },
            expected: `harbor.example.com: expected exactly the fields username and password; for example ${example}`,
        },
        {
            title: "a misspelt field",
            given: { "harbor.example.com": { username: "me", passwort: "secret" } },
            expected: `harbor.example.com: expected exactly the fields username and password; for example ${example}`,
        },
        {
            title: "a URL instead of a host",
            given: { "https://harbor.example.com": { username: "me", password: "secret" } },
            expected: '"https://harbor.example.com" is not a host; use a name such as harbor.example.com',
        },
    ];
    refused.forEach(({ title, given, expected }) => {
        it(`refuse ${title}, and do not show the password`, () => {
            assert.deepEqual(problemsOf({ registryLogins: given }), [`registryLogins: ${expected}`]);
        });
    });

    it("are refused with autoscaling pools, whose user data would expose them", () => {
        const problems = problemsOf({
            platform: "aws",
            registryLogins: logins,
            workerPools: { batch: { autoscaling: { min: 1, max: 2 } } },
        });

        assert.ok(
            problems.includes(
                "registryLogins: is not supported with autoscaling pools; use ECR, or imagePullSecrets in the pods",
            ),
            problems.join("\n"),
        );
    });
});
