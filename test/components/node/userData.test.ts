import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { gunzipSync } from "node:zlib";
import * as pulumi from "@pulumi/pulumi";
import { parse } from "yaml";
import type { SelfJoiningPool } from "../../../components/platforms/platform";
import { userDataOf } from "../../../components/node/userData";
import { caCertificate, caCertificateHash } from "../../support/caCertificate";
import { makeInstance, parameterFile } from "../../support/fakeInstance";
import { fakeNode } from "../../support/fakeNode";
import { contextOf, type KnownCluster } from "../../support/joiningContext";
import { valueOf } from "../../support/mockPulumi";
import { programScript, scriptFiles, scriptText, someValues } from "../../support/programScripts";

const gpu: SelfJoiningPool = {
    name: "gpu",
    labels: { "example.com/gpu": "a100" },
    taints: ["example.com/gpu=true:NoSchedule"],
    kubelet: { maxPods: 20 },
    containerd: "",
    parameter: "/pulumi-kubeadm/prod/join-token",
    group: "prod-gpu",
    hook: "joined",
};
const mirror = "https://mirror.example";
const cluster: KnownCluster = { settings: {}, endpoint: "10.0.0.5:6443", caCertificate, mirror };
const program = "/usr/local/lib/pulumi-kubeadm/self-join";

describe("userDataOf", () => {
    it("is a compressed script that leaves room for the user's settings within EC2's limit", async () => {
        const compressed = await userData();

        assert.match(gunzipSync(compressed).toString(), /^#!\/usr\/bin\/env bash\nNODE='gpu'\n/);
        assert.ok(compressed.length < 13_600, `${compressed.length} bytes`);
    });

    it("strips comments, but no line of a string in a script", () => {
        const files = ["prepare", "set-sysctls", "join", "self-join", "user-data"].flatMap(
            (name) => scriptFiles().find(([file]) => file === `${name}.sh`) ?? [],
        );
        const texts = ["prelude.sh", ...files].map(scriptText);
        const heredocs = texts.flatMap((text) => [...text.matchAll(/<<'?([A-Z]+)'?\n(.*?)\n\1$/gms)]);

        assert.ok(heredocs.length > 5);
        assert.deepEqual(
            heredocs.filter(([, , content = ""]) => /^ *#/m.test(content)),
            [],
        );
    });

    it("has minified scripts that bash parses the same way", () => {
        const functions = (text: string) =>
            spawnSync("bash", ["-s"], { input: text.replace(/^main .*$/m, "declare -f"), encoding: "utf8" }).stdout;

        for (const [name = "", without] of [
            ["prepare", "earlier-use"],
            ["set-sysctls"],
            ["join", "proxy"],
            ["self-join"],
            ["user-data"],
        ]) {
            const script = programScript(name, without);
            const values = someValues(script);

            assert.ok(functions(script.render(values)).length > 1000);
            assert.equal(functions(script.renderShort(values)), functions(script.render(values)));
        }
    });

    it("is reproducible, since any change would replace the instances", async () => {
        const compressed = await userData();

        // The timestamp and operating system fields of the gzip header.
        assert.deepEqual([...compressed.subarray(4, 10)], [0, 0, 0, 0, 2, 3]);
        assert.ok(compressed.equals(await userData()));
    });

    const changes: { title: string; settings: Record<string, unknown>; isOther: boolean }[] = [
        {
            title: "different kubelet settings, which a node reads when it joins",
            settings: { kubelet: { maxPods: 50 } },
            isOther: true,
        },
        {
            title: "a kubelet patch",
            settings: { patches: { "kubeletconfiguration+merge.yaml": "maxPods: 50" } },
            isOther: true,
        },
        { title: "containerd settings", settings: { containerd: "oom_score = 1" }, isOther: true },
        {
            title: "registry mirrors",
            settings: { registryMirrors: { "docker.io": ["https://mirror.example.com"] } },
            isOther: true,
        },
        { title: "kernel parameters", settings: { sysctls: { "vm.max_map_count": 262144 } }, isOther: true },
        { title: "a sysctl glob", settings: { sysctls: { "net.ipv4.conf.lxc*.rp_filter": 0 } }, isOther: true },
        { title: "a different kube-proxy mode", settings: { kubeProxyMode: "iptables" }, isOther: true },
        {
            title: "different kube-proxy settings",
            settings: { kubeProxy: { conntrack: { min: 1 } } },
            isOther: false,
        },
        { title: "API server flags", settings: { apiServerExtraArgs: { profiling: "false" } }, isOther: false },
        {
            title: "control plane patches",
            settings: { patches: { "kube-apiserver+merge.yaml": "spec: {priority: 1}" } },
            isOther: false,
        },
    ];

    for (const { title, settings, isOther } of changes) {
        it(`has ${isOther ? "a different" : "the same"} text and intent with ${title}`, async () => {
            const before = await valueOf(userDataOf(gpu, contextOf(cluster)));
            const after = await valueOf(userDataOf(gpu, contextOf({ ...cluster, settings })));

            assert.deepEqual([before.text !== after.text, before.intent !== after.intent], [isOther, isOther]);
        });
    }

    it("has the pool's kubelet flags, and adds their labels to those of the platform", async () => {
        const context = { ...contextOf(cluster), kubeletFlags: { gpu: { "node-labels": "a=b" } } };

        const text = gunzipSync(Buffer.from(await valueOf(userDataOf(gpu, context).text), "base64")).toString();

        assert.match(text, /a=b,node\.kubernetes\.io\/instance-type=/);
    });

    it("is not a Pulumi secret, and contains no secrets", async () => {
        const data = userDataOf(gpu, contextOf(cluster));
        const text = gunzipSync(await userData()).toString();

        assert.equal(await pulumi.isSecret(data), false);
        assert.doesNotMatch(text, /PRIVATE KEY|no key of a CA/);
        assert.match(text, /token: "@TOKEN\.@"$/m);
    });

    it("reports settings that exceed the size limit", async () => {
        const noise = randomBytes(15_000).toString("base64");
        const patches = { "kubeletconfiguration+merge.json": JSON.stringify({ noise }) };

        await assert.rejects(
            userData({ ...cluster, settings: { patches } }),
            /the user data of pool gpu needs at least \d+ bytes, but EC2 allows only 16384; shorten registryCas, registryMirrors, sysctls, the kubelet patches, or the kubelet and containerd settings/,
        );
    });

    it("installs a program that joins with the CA pinned, and with the node settings of platform and pool", async () => {
        const node = fakeNode();
        // The stub makes every download contain this checksum.
        const checksum = "0".repeat(64);
        const others = `while (($# > 1)); do [[ $1 == --output ]] && out=$2; shift; done; echo ${checksum} >"$out"`;
        makeInstance(node, { others });
        node.stub("openssl", { x509: "echo 'notBefore=Jan  1 00:00:00 2024 GMT'", dgst: `echo ${checksum}` });
        node.stub("dpkg-query", "echo installed");
        node.stub("tar");
        node.socket("/run/containerd/containerd.sock");
        node.write(parameterFile, "abcdef.q1w2e3r4t5y6u7i8");
        // prepare.sh sets this parameter to a lower value.
        const instances = "/proc/sys/fs/inotify/max_user_instances";
        node.write(instances, "128");
        node.stub("sysctl", `echo 8192 >'${node.path(instances)}'`);
        const settings = { sysctls: { "fs.inotify.max_user_instances": 16384 } };
        const script = gunzipSync(await userData({ ...cluster, settings })).toString();

        assert.equal(node.run({ render: () => script }, {}).stderr, "");
        const run = node.run({ render: () => node.read(program) }, {});

        assert.equal(run.stderr, "");
        assert.match(run.stdout, /^i-0abc123: installing Kubernetes 1\.\d+\.\d+$/m);
        assert.match(run.stdout, /^i-0abc123: joined the cluster$/m);
        assert.equal(node.read(instances), "16384\n");
        assert.deepEqual(node.calls("kubeadm join"), ["kubeadm join --ignore-preflight-errors= --config FILE"]);
        assert.match(
            node.read("/etc/kubernetes/pulumi-kubeadm/patches/kubeletconfiguration5pool+merge.json"),
            /^\{"shutdownGracePeriod":"90s","shutdownGracePeriodCriticalPods":"20s","maxPods":20\}$/m,
        );
        const [, text = ""] = /^(apiVersion: kubeadm[^]*?)^header = /m.exec(node.inputs()) ?? [];
        const config = parse(text) as Record<string, unknown>;
        assert.deepEqual(config["discovery"], {
            bootstrapToken: {
                token: "abcdef.q1w2e3r4t5y6u7i8",
                apiServerEndpoint: "10.0.0.5:6443",
                caCertHashes: [caCertificateHash],
            },
        });
        assert.deepEqual(config["nodeRegistration"], {
            name: "i-0abc123",
            criSocket: "unix:///run/containerd/containerd.sock",
            taints: [{ key: "example.com/gpu", value: "true", effect: "NoSchedule" }],
            imagePullPolicy: "IfNotPresent",
            imagePullSerial: false,
            kubeletExtraArgs: [
                { name: "node-ip", value: "10.0.7.9" },
                { name: "node-labels", value: labels.join(",") },
                { name: "provider-id", value: "aws:///eu-central-1b/i-0abc123" },
            ],
        });
    });
});

const labels = [
    "node.kubernetes.io/instance-type=m7g.large",
    "node.kubernetes.io/lifecycle=spot",
    "topology.kubernetes.io/region=eu-central-1",
    "topology.kubernetes.io/zone=eu-central-1b",
    "pulumi-kubeadm/pool=gpu",
    "example.com/gpu=a100",
];

async function userData(known = cluster): Promise<Buffer> {
    return Buffer.from(await valueOf(userDataOf(gpu, contextOf(known)).text), "base64");
}
