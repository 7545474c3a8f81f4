import assert from "node:assert/strict";
import { corefile, corefilePatch } from "../../../components/addons/corefile";
import { configOf, problemsOf } from "../../support/configOf";

describe("DNS forwarding", () => {
    const forwards = (given: Record<string, unknown>) => corefile(configOf(given)).match(/(?<=forward ).*(?= \{)/g);

    it("does not patch CoreDNS if no servers are configured", () => {
        assert.deepEqual(corefilePatch(configOf({ dnsUpstreams: [] })), {});
    });

    it("tries longer domains first, and the node's servers last", () => {
        const dnsStubDomains = { "Corp.Test.": "10.0.0.1", "_a.corp.test": ["10.0.0.2:54"] };

        assert.deepEqual(forwards({ dnsStubDomains }), [
            "_a.corp.test 10.0.0.2:54",
            "corp.test 10.0.0.1",
            ". /etc/resolv.conf",
        ]);
    });

    it("replaces the node's servers with the upstreams", () => {
        assert.deepEqual(forwards({ dnsUpstreams: "tls://10.0.0.1, [fd00::1]:54" }), [". tls://10.0.0.1 [fd00::1]:54"]);
    });

    const refused: [Record<string, unknown>, RegExp][] = [
        [{ dnsUpstreams: ["dns.test"] }, /is not an IP address/],
        [{ dnsUpstreams: ["10.0.0.1:70000"] }, /is not an IP address/],
        [{ dnsUpstreams: ["127.0.0.53"] }, /point CoreDNS at its own pod/],
        [{ dnsUpstreams: ["10.96.0.10:53"] }, /would loop/],
        [{ dnsUpstreams: Array.from({ length: 16 }, (_, n) => `10.0.1.${n}`) }, /at most 15/],
        [{ dnsStubDomains: { ".": "10.0.0.1" } }, /use dnsUpstreams/],
        [{ dnsStubDomains: { "*.test": "10.0.0.1" } }, /is not a domain/],
        [{ dnsStubDomains: { test: [] } }, /has no server/],
        [{ dnsStubDomains: { test: "10.0.0.1", "test.": "10.0.0.2" } }, /more than once/],
        [{ dnsStubDomains: { "a.cluster.local": "10.0.0.1" } }, /outside cluster\.local/],
    ];
    for (const [given, expected] of refused) {
        it(`refuses ${JSON.stringify(given).slice(0, 70)}`, () => {
            assert.match(problemsOf(given).join(), expected);
        });
    }
});
