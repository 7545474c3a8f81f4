import assert from "node:assert/strict";
import { configOf, problemsOf } from "../../support/configOf";
import { scriptText } from "../../support/programScripts";

describe("sysctls", () => {
    it("map kernel parameter names to string values", () => {
        const given = {
            "vm.max_map_count": 262144,
            "fs.inotify.max_user_instances": 8192,
            "net.ipv4.tcp_rmem": "4096 87380 33554432",
            "net.ipv4.conf.eth0/100.rp_filter": 2,
            "net.ipv6.conf.all.accept_ra": 0,
            "net.ipv4.tcp_congestion_control": "bbr",
            "kernel.perf_event_paranoid": -1,
            "net.ipv4.tcp_fastopen": "0x403",
            "net.ipv4.conf.lxc*.rp_filter": 0,
            "net.ipv6.conf.eth[0-3].accept_ra": 0,
            "kernel.of_another_kernel": "some text",
        };

        const texts = Object.entries(given).map(([name, value]) => [name, String(value)]);
        assert.deepEqual(configOf({ sysctls: given }).sysctls, Object.fromEntries(texts));
    });

    it("are omitted from the configuration when empty", () => {
        assert.equal("sysctls" in configOf({ sysctls: {} }), false);
    });

    it("may set kube-proxy's parameters if kube-proxy is disabled", () => {
        const sysctls = { "net.netfilter.nf_conntrack_max": 524288 };

        assert.deepEqual(problemsOf({ sysctls, kubeProxyMode: "none", cni: "none" }), []);
    });

    it("cannot undo prepare.sh's settings, except one timeout; add new settings to config/rules/sysctls.ts", () => {
        const [, settings = ""] = /<<'SETTINGS'\n(.*?)\nSETTINGS\n/s.exec(scriptText("prepare.sh")) ?? [];
        const names = settings.split("\n").map((line) => line.replace(/ = .*/, ""));

        assert.ok(names.length > 5);
        assert.deepEqual(
            names.filter((name) => problemsOf({ sysctls: { [name]: 0 } }).length === 0),
            ["net.netfilter.nf_conntrack_tcp_timeout_syn_sent"],
        );
    });

    const refused: { name: string; value: unknown; problem: string }[] = [
        { name: "net.ipv4.ip_forward", value: 0, problem: " must stay 1 for the cluster to work; leave it out" },
        {
            name: "fs.inotify.max_user_watches",
            value: 8192,
            problem: ": 8192 is too low for the cluster; use 1048576 or more",
        },
        { name: "net.ipv4.conf.*.forwarding", value: 0, problem: " must stay 1 for the cluster to work; leave it out" },
        {
            name: "vm.*",
            value: 0,
            problem: " can have a wildcard only in the network interface name, as in net.ipv4.conf.lxc*.rp_filter",
        },
        { name: "kernel.hostname", value: "node", problem: " would give all nodes the same hostname; leave it out" },
        {
            name: "net.netfilter.nf_conntrack_max",
            value: 524288,
            problem: " is set by kube-proxy; use the key kubeProxy instead, for example {conntrack: {min: 524288}}",
        },
        {
            name: "vm max_map_count",
            value: 262144,
            problem: " is not a valid kernel parameter name; use a name such as vm.max_map_count",
        },
        {
            name: "net.core/../../../etc/passwd",
            value: 1,
            problem: " is not a valid kernel parameter name; use a name such as vm.max_map_count",
        },
        {
            name: "vm.max_map_cuont",
            value: 262144,
            problem: " is not a kernel parameter; did you mean vm.max_map_count?",
        },
        { name: "vm.max_map_count", value: true, problem: ': "true" is not a whole number' },
        {
            name: "vm.swappiness",
            value: "10\nkernel.panic=0",
            problem: String.raw`: "10\nkernel.panic=0" is not a whole number`,
        },
        {
            name: "net.ipv4.tcp_rmem",
            value: 4096,
            problem: ': "4096" is not 3 whole numbers; for example "4096 131072 6291456"',
        },
        {
            name: "kernel.core_pattern",
            value: "core\nkernel.panic=0",
            problem: String.raw`: "core\nkernel.panic=0" is not a single line of text`,
        },
        {
            name: "vm.max_map_count",
            value: [1],
            problem: ": [1] is not text; for example sysctls: {vm.max_map_count: 262144}",
        },
    ];
    for (const { name, value, problem } of refused) {
        it(`refuse ${name} with ${JSON.stringify(value)}`, () => {
            const [said = "", ...more] = problemsOf({ sysctls: { [name]: value } });

            assert.equal(said.replace(`sysctls: ${name}`, ""), problem);
            assert.deepEqual(more, []);
        });
    }
});
