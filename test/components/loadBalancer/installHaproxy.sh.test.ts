import assert from "node:assert/strict";
import { haproxyCaFile, haproxyConfig } from "../../../components/loadBalancer/haproxyConfig";
import { type FakeNode, fakeNode, type Run } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

const installHaproxy = programScript("install-haproxy");

describe("install-haproxy.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        node.stub("ss", "echo LISTEN");
        // Each reload starts a process with a new PID.
        node.stub("curl", `echo "<b>pid = </b> $(grep --count reload-or-restart "$LOG/calls") "`);
    });

    it("installs HAProxy if it is missing, then writes the cluster's configuration", () => {
        node.stub("apt-get", `[[ $line != *install* ]] || install -m 0755 /dev/null '${node.path("../bin/haproxy")}'`);

        const run = install();

        assert.equal(run.stderr, "");
        assert.deepEqual(node.calls("apt-get"), [
            "apt-get --quiet update",
            "apt-get -o DPkg::Lock::Timeout=300 install --yes --quiet haproxy",
        ]);
        assert.equal(node.read("/etc/haproxy/haproxy.cfg"), "the configuration\n");
        assert.equal(node.mode("/etc/haproxy/haproxy.cfg"), "600");
        assert.equal(node.read(haproxyCaFile), "the CA\n");
        assert.equal(node.exists("/etc/haproxy/haproxy.cfg.before"), false);
        assert.match(node.read("/etc/kubernetes/pulumi-kubeadm/files.sha256"), /haproxy\.cfg\n.*kubernetes-ca\.crt\n$/);
        assert.deepEqual(node.calls("systemctl").slice(-2), [
            "systemctl enable --quiet haproxy",
            "systemctl reload-or-restart haproxy",
        ]);
    });

    it("does not need apt-get if HAProxy is installed", () => {
        node.stub("haproxy");

        assert.equal(install().status, 0);
    });

    it("restores the previous configuration if HAProxy cannot load the new one, and reports the error", () => {
        node.stub("haproxy");
        node.write("/etc/haproxy/haproxy.cfg", "the one before\n");
        node.stub("curl", 'echo "<b>pid = </b> 7 "');
        node.stub("journalctl", "echo '[NOTICE]   (7) : Reloading'; echo '[ALERT]    (7) : cannot bind socket'");

        const run = install();

        assert.equal(run.status, 97);
        assert.match(run.stderr, /seen: {4}HAProxy does not load its configuration: cannot bind socket\n/);
        assert.equal(node.read("/etc/haproxy/haproxy.cfg"), "the one before\n");
        assert.equal(node.calls("systemctl reload-or-restart haproxy").length, 2);
    });

    it("restores the last working configuration, not the one that an interrupted run left behind", () => {
        node.stub("haproxy");
        node.write("/etc/haproxy/haproxy.cfg", "a bad one\n");
        node.write("/etc/haproxy/haproxy.cfg.before", "a good one\n");
        node.stub("systemctl", { "reload-or-restart": "exit 1" });

        assert.equal(install().status, 97);

        assert.equal(node.read("/etc/haproxy/haproxy.cfg"), "a good one\n");
    });

    it("keeps the running configuration if the new one fails validation", () => {
        node.stub("haproxy", "echo '[ALERT]    (9) : config : unknown keyword' >&2; exit 1");
        node.write("/etc/haproxy/haproxy.cfg", "the one before\n");

        const run = install();

        assert.match(
            run.stderr,
            /seen: {4}HAProxy rejects the new configuration, and keeps the previous one: config : unknown keyword\n/,
        );
        assert.equal(node.read("/etc/haproxy/haproxy.cfg"), "the one before\n");
        assert.deepEqual(node.calls("systemctl"), []);
    });

    it("reports that both HAProxy and apt-get are missing", () => {
        const run = install();

        assert.match(run.stderr, /seen: {4}haproxy is not installed, and apt-get is not available\n/);
        assert.equal(node.exists(haproxyCaFile), false);
    });

    const versions = [
        ["HA-Proxy version 2.0.33-0ubuntu0.1 2023/10/31", false],
        ["HA-Proxy version 2.2.9-2+deb11u7 2025/04/23", false],
        ["HAProxy version 2.4.24-0ubuntu0.22.04.1 2023/10/31", true],
        ["HAProxy version 3.0.11-1 2025/06/03", true],
    ] as const;
    for (const [version, drains] of versions) {
        it(`${drains ? "keeps" : "leaves out"} the drain check for ${version}`, () => {
            node.stub("haproxy", `echo '${version}'`);
            const backends = ["a", "b"].map((name) => ({ name, address: "10.0.0.1" }));

            assert.equal(install(haproxyConfig({ backends, settings: {}, hasHealthEndpoint: false })).status, 0);

            const written = node.read("/etc/haproxy/haproxy.cfg");
            assert.equal(written.includes("L7OKC"), drains);
            assert.match(written, /\n {4}http-check expect status 200\n/);
        });
    }

    function install(config = "the configuration"): Run {
        return node.run(installHaproxy, {
            NODE: "lb",
            HAPROXY_CONFIG: config,
            CA_CERTIFICATE: "the CA",
            CA_FILE: haproxyCaFile,
        });
    }
});
