import assert from "node:assert/strict";
import { type FakeNode, fakeNode } from "../../../support/fakeNode";
import { scriptText } from "../../../support/programScripts";

const direct = ["api.example.com", "network of 10.0.0.11", "10.244.0.0/16", "10.96.0.0/12", ".svc", ".cluster.local"];
const proxy = "export https_proxy=http://proxy.example:3128";

describe("a machine's egress proxy", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        node.stub("ip", "echo '2: eth0    inet 10.0.0.11/20 brd 10.0.15.255 scope global eth0'");
    });

    it("is bypassed for the cluster's own addresses", () => {
        const own = "api.example.com,10.0.0.0/20,10.244.0.0/16,10.96.0.0/12,.svc,.cluster.local";

        assert.equal(exceptions(proxy), `no_proxy=${own}\n`);
        assert.equal(
            exceptions(`${proxy} no_proxy=localhost,127.0.0.1 NO_PROXY=.corp`),
            `NO_PROXY=.corp,${own}\nno_proxy=localhost,127.0.0.1,${own}\n`,
        );
    });

    it("keeps a complete no_proxy unchanged, so that no static pod changes", () => {
        [
            "example.com,10.0.0.0/8,svc,cluster.local,api.example.com",
            "*",
            "10.0.0.0/20, 10.244.0.0/16, 10.96.0.0/12, .svc, .cluster.local, api.example.com",
        ].forEach((complete) => {
            assert.equal(exceptions(`${proxy} no_proxy='${complete}'`), `no_proxy=${complete}\n`);
        });
    });

    it("is bypassed for a CIDR that no_proxy only partly covers", () => {
        assert.match(
            exceptions(`${proxy} no_proxy=10.244.0.0/24`),
            /^no_proxy=10\.244\.0\.0\/24,.*,10\.244\.0\.0\/16,/,
        );
    });

    it("gets no exceptions if it is not set", () => {
        assert.equal(exceptions("export no_proxy=.corp"), "no_proxy=.corp\n");
        assert.equal(exceptions(":"), "");
    });

    function exceptions(environment: string): string {
        const texts = ["prelude.sh", "proxy.sh"].map(scriptText).join("\n");
        const body = "keep_cluster_off_proxy; env | grep -i ^no_proxy= | sort";
        const values = `NODE=node-1 DIRECT=(${direct.map((each) => `'${each}'`).join(" ")})`;
        return node.run({ render: () => `${environment}\n${values}\n${texts}\n${body} || true` }, {}).stdout;
    }
});
