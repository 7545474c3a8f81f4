import assert from "node:assert/strict";
import { bastionKeyOf } from "../../support/awsOutputs";
import { configOf, problemsOf } from "../../support/configOf";
import { hostsOf } from "../../support/hosts";

describe("HAProxy settings", () => {
    it("are config lines grouped by section", () => {
        const given = {
            global: "maxconn 4000 # of the machine\n",
            defaults: "timeout client 1h\n",
            sections: "frontend metrics\n    bind 127.0.0.1:8405\n    mode http\n",
        };

        assert.deepEqual(configOf({ haproxy: given }).haproxy, given);
    });

    it("are empty by default", () => {
        assert.deepEqual(configOf({}).haproxy, {});
    });

    const refused: { title: string; given: Record<string, string>; expected: string }[] = [
        {
            title: "an unknown key",
            given: { default: "timeout client 1h" },
            expected:
                'haproxy: "default" is not known; the valid sections are global, defaults, frontend, backend, sections',
        },
        {
            title: "a line that starts a new section",
            given: { defaults: "timeout client 1h\n\nfrontend metrics" },
            expected: 'haproxy: defaults: "frontend metrics" is a section header; move it to haproxy.sections',
        },
        {
            title: "lines outside any section",
            given: { sections: "# metrics\nmode http\nfrontend metrics" },
            expected:
                'haproxy: sections: the first line, "mode http", is not a section header; ' +
                'begin with a header such as "frontend metrics"',
        },
        {
            title: "a section name that the program uses",
            given: { sections: "backend control-planes\n    balance first" },
            expected:
                "haproxy: sections: backend control-planes is already in the generated haproxy.cfg; use another name",
        },
    ];

    refused.forEach(({ title, given, expected }) => {
        it(`refuse ${title}`, () => {
            assert.deepEqual(problemsOf({ haproxy: given }), [expected]);
        });
    });

    const without: { title: string; platform: Record<string, unknown> }[] = [
        {
            title: "on platform aws",
            platform: {
                platform: "aws",
                awsZones: ["eu-central-1a", "eu-central-1b"],
                awsAllowedCidrs: ["203.0.113.7/32"],
            },
        },
        {
            title: "on existing machines with their own endpoint",
            platform: {
                platform: "hosts",
                controlPlaneNodes: 1,
                workerNodes: 1,
                hostsKey: bastionKeyOf("none"),
                hosts: hostsOf(["admin", "control-plane-1", "worker-1"]),
                controlPlaneEndpoint: "api.example.com",
            },
        },
    ];

    without.forEach(({ title, platform }) => {
        it(`are refused where there is no HAProxy: ${title}`, () => {
            assert.deepEqual(problemsOf({ ...platform, haproxy: { defaults: "timeout client 1h" } }), [
                "haproxy: this cluster has no managed HAProxy; remove this key, and configure your own load balancer",
            ]);
        });
    });
});
