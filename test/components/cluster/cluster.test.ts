import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { parse } from "yaml";
import { defaultKubernetes } from "../../../base/kubernetes";
import { corednsPatch } from "../../../components/addons/coredns";
import { kubeProxyPatch } from "../../../components/addons/kubeProxy";
import { nodeDnsPatch } from "../../../components/addons/nodeDns";
import { Cluster } from "../../../components/cluster/cluster";
import type { ClusterArgs } from "../../../components/cluster/clusterArgs";
import { servingPatch } from "../../../components/node/serving";
import { endpointForNodes } from "../../../components/platforms/platforms";
import { createLocalPlatform } from "../../../components/platforms/local/platform";
import { deriveHostKey } from "../../../components/platforms/local/hostKey";
import { neverRestored } from "../../../components/changes/restores";
import { caCertificate, caCertificateHash } from "../../support/caCertificate";
import { clusterOutputs, tokenText } from "../../support/clusterOutputs";
import { configOf } from "../../support/configOf";
import { firstUpdate, newData } from "../../support/firstUpdate";
import { type MockPulumi, mockPulumi, type RegisteredResource, valueOf } from "../../support/mockPulumi";
import { allSteps, scriptOf, stepOf } from "../../support/steps";
import { sharedDocument } from "../../support/sharedDocument";

const controlPlanes = ["control-plane-1", "control-plane-2", "control-plane-3"];
const workers = ["worker-1", "worker-2"];
const nodes = [...controlPlanes, ...workers];
const workerCommands = ["admit", "join", "prepare"];
const documents = [
    "cluster-configuration",
    "control-plane-patches",
    "kube-proxy-configuration",
    "kubelet-configuration",
].map((name) => `Document ${name}`);
const steps = ["admit", "drain", "join", "membership", "prepare", "settle"];

describe("Cluster", () => {
    it("registers the expected resources for one node", async () => {
        const engine = await makeCluster({ controlPlaneNodes: 1, workerNodes: 0 });

        assert.deepEqual(await treeOf(engine), {
            "": ["Cluster dev", "Local machines", "RandomId stack-data"],
            dev: [
                "Addon flannel",
                "Addon metrics-server",
                "Addon network-policies",
                ...documents,
                "LoadBalancer dev-load-balancer",
                "Node control-plane-1",
                "Pki dev-pki",
                "RandomId dev-evictions",
                "remote dev-declare",
                "remote dev-dns",
                "remote dev-init",
                "remote dev-kubectl",
                "remote dev-upgrade-gate",
                "remote dev-worker-scripts",
            ],
            "dev-load-balancer": ["remote dev-load-balancer-haproxy"],
            flannel: ["remote flannel-apply"],
            "metrics-server": ["remote metrics-server-serve", "remote metrics-server-start"],
            "network-policies": ["remote network-policies-apply"],
            "control-plane-1": [
                "CertRequest control-plane-1-kubelet-request",
                "LocallySignedCert control-plane-1-kubelet",
                "PrivateKey control-plane-1-kubelet-key",
                "RandomPassword control-plane-1-token",
                "remote control-plane-1-admit",
                "remote control-plane-1-drain",
                "remote control-plane-1-join",
                "remote control-plane-1-membership",
                "remote control-plane-1-prepare",
                "remote control-plane-1-settle",
            ],
            machines: [
                "LocalMachine machines-control-plane-1",
                "LocalMachine machines-load-balancer",
                "LocalMachine machines-workers",
                "PrivateKey machines-login",
                "local machines-network",
            ],
            "machines-control-plane-1": [
                "PrivateKey machines-control-plane-1-host-key",
                "local machines-control-plane-1",
            ],
            "machines-load-balancer": ["PrivateKey machines-load-balancer-host-key", "local machines-load-balancer"],
        });
    });

    it("registers per-node resources for each of five nodes, and shared resources once", async () => {
        const tree = await treeOf((await defaultCluster()).engine);

        assert.deepEqual(tree.dev, [
            "Addon flannel",
            "Addon metrics-server",
            "Addon network-policies",
            ...documents,
            "LoadBalancer dev-load-balancer",
            ...controlPlanes.map((node) => `Node ${node}`),
            "Node worker-pool",
            "Pki dev-pki",
            "RandomId dev-evictions",
            "remote dev-declare",
            "remote dev-dns",
            "remote dev-init",
            "remote dev-kubectl",
            "remote dev-upgrade-gate",
            "remote dev-worker-scripts",
        ]);
        assert.deepEqual(
            controlPlanes.map((node) => tree[node]),
            controlPlanes.map((node) => [
                `CertRequest ${node}-kubelet-request`,
                `LocallySignedCert ${node}-kubelet`,
                `PrivateKey ${node}-kubelet-key`,
                `RandomPassword ${node}-token`,
                ...steps.map((step) => `remote ${node}-${step}`),
            ]),
        );
        assert.deepEqual(
            controlPlanes.map((node) => tree[`machines-${node}`]),
            controlPlanes.map((node) => [`PrivateKey machines-${node}-host-key`, `local machines-${node}`]),
        );
        assert.deepEqual(tree["worker-pool"], [
            ...workers.map((node) => `local ${node}-prepare`),
            "local worker-rollout",
            ...workers.flatMap((node) => [`remote ${node}-admit`, `remote ${node}-join`]),
        ]);
        assert.deepEqual(tree["machines-workers"], ["local machines-worker-1", "local machines-worker-2"]);
    });

    it("has no network addon when the user installs a network plugin", async () => {
        const engine = await makeCluster({ cni: "none" });

        assert.deepEqual(
            (await treeOf(engine)).dev?.filter((name) => name.startsWith("Addon")),
            ["Addon metrics-server"],
        );
    });

    it("registers the same resources in a preview, where the machines are unknown", async () => {
        const made = (await defaultCluster()).engine;
        const madeNames = (await made.resources()).map(({ urn }) => urn);

        const previewed = await mockPulumi({ preview: true });
        newCluster();

        assert.deepEqual(
            (await previewed.resources()).map(({ urn }) => urn),
            madeNames,
        );
    });
});

describe("the steps of a Cluster", () => {
    let engine: MockPulumi;

    before(async () => {
        ({ engine } = await defaultCluster());
    });

    it("prepare every machine before kubeadm init runs on the first one", async () => {
        const dependencies = await dependenciesOf("dev-init");

        assert.deepEqual(dependencies.filter(isStep), [...nodes.map((node) => `${node}-prepare`)]);
        assert.deepEqual(await connectionOf("dev-init"), await connectionOf("control-plane-1-prepare"));
    });

    it("prepare machines in parallel, each once it and the load balancer's machine exist", async () => {
        const dependencies = await Promise.all(nodes.map((node) => dependenciesOf(`${node}-prepare`)));

        assert.deepEqual(
            dependencies.map((names) => names.filter(isStep)),
            Array<string[]>(5).fill([]),
        );
        assert.deepEqual(
            dependencies.map((names) => names.filter(isMachine)),
            nodes.map((node) => [`machines-${node}`, "machines-load-balancer"].sort()),
        );
    });

    it("admit a node once the cluster exists, and a control plane to etcd once it is prepared", async () => {
        const dependencies = await Promise.all(nodes.map((node) => dependenciesOf(`${node}-admit`)));

        const steps = ["dev-declare", "dev-init", "dev-kubectl", "dev-load-balancer-haproxy", "flannel-apply"];
        assert.deepEqual(
            dependencies.map((names) => names.filter(isStep)),
            [
                ...controlPlanes.map((node) => [`${node}-prepare`, ...steps]),
                ...workers.map(() => ["dev-declare", "dev-worker-scripts", "flannel-apply"]),
            ],
        );
        assert.deepEqual((await dependenciesOf("dev-declare")).filter(isStep), [
            "dev-init",
            "dev-kubectl",
            "dev-load-balancer-haproxy",
        ]);
    });

    it("remove a worker before its machine and the admin machine are deleted", async () => {
        assert.deepEqual((await dependenciesOf("worker-1-admit")).filter(isMachine), [
            "machines-load-balancer",
            "machines-worker-1",
        ]);
    });

    it("store the workers' script again on a new admin machine", async () => {
        assert.deepEqual((await engine.resource("dev-worker-scripts")).inputs.triggers, [
            "stdout of machines-load-balancer",
        ]);
    });

    it("join a node after its own preparation and admission, and wait for no other node", async () => {
        const dependencies = await Promise.all(nodes.map((node) => dependenciesOf(`${node}-join`)));

        assert.deepEqual(
            dependencies.map((names) => names.filter(isStep)),
            nodes.map((node) => [`${node}-admit`, `${node}-prepare`]),
        );
    });

    it("settle each node of a new cluster when it has joined", async () => {
        assert.deepEqual(
            await stepsBefore("drain"),
            controlPlanes.map((node) => ["dev-upgrade-gate", `${node}-join`].sort()),
        );
        assert.deepEqual(await dependenciesOf("worker-rollout"), ["dev-upgrade-gate"]);
    });

    it("settle a node after its drain", async () => {
        assert.deepEqual(
            await stepsBefore("settle"),
            controlPlanes.map((node) => [`${node}-drain`]),
        );
    });

    it("check the upgrade preconditions once the cluster, its load balancer and kubectl exist", async () => {
        const dependencies = await dependenciesOf("dev-upgrade-gate");

        assert.deepEqual(dependencies.filter(isStep), ["dev-init", "dev-kubectl", "dev-load-balancer-haproxy"]);
    });

    it("run membership after settle in a new cluster, and let only the DNS check and the metrics API wait for it", async () => {
        const dependencies = await Promise.all(controlPlanes.map((node) => dependenciesOf(`${node}-membership`)));
        const others = (await engine.resources()).filter(
            ({ name }) => !["dev-dns", "metrics-server-serve"].includes(name),
        );
        const all = others.flatMap(({ options }) => options.dependsOn.map(nameOf));

        assert.deepEqual(
            dependencies.map((names) => names.filter(isStep)),
            controlPlanes.map((node) => [`${node}-settle`]),
        );
        assert.deepEqual(
            all.filter((name) => /-(membership|rollout)$/.test(name)),
            [],
        );
        assert.deepEqual((await dependenciesOf("dev-dns")).filter(isStep), [
            ...controlPlanes.flatMap((node) => [`${node}-join`, `${node}-membership`]),
            "flannel-apply",
            "network-policies-apply",
            "worker-rollout",
        ]);
    });

    it("remove nodes and revoke tokens only if the cluster's data is kept", async () => {
        const deletedWith = (await engine.resources())
            .filter(({ inputs }) => "delete" in inputs)
            .map(({ name, options }) => [name, nameOf(options.deletedWith)]);

        const onNodes = deletedWith.filter(([name = ""]) => !isMachine(name) && name !== "machines-network");
        assert.deepEqual(
            onNodes,
            nodes.map((node) => [`${node}-admit`, "dev-evictions"]),
        );
    });

    it("are replaced with their machine, as is the node's bootstrap token", async () => {
        const { inputs } = await engine.resource("control-plane-1-token");
        const triggers = await Promise.all(steps.map(async (step) => (await controlPlaneStep(step)).inputs.triggers));

        assert.deepEqual(inputs.keepers, { machine: "stdout of machines-control-plane-1" });
        assert.deepEqual(
            triggers,
            steps.map((step) => [
                "stdout of machines-control-plane-1",
                ...(step === "membership" ? ["control-plane-1-settle-id"] : []),
            ]),
        );
    });

    it("are replaced on a worker only when its machine is replaced", async () => {
        const commands = await Promise.all(workerCommands.map((step) => engine.resource(`worker-1-${step}`)));

        assert.deepEqual(
            commands.map(({ inputs, options }) => [inputs.triggers, options.replaceOnChanges]),
            workerCommands.map(() => [["stdout of machines-worker-1"], ["triggers[*]"]]),
        );
        assert.equal((await engine.resource("worker-1-join")).inputs.update, "cat >/dev/null");
    });

    it("run on the node or on the admin machine, each with its own pinned host key", async () => {
        const hosts = await Promise.all(
            steps.map(async (step) => {
                const { host, hostKey } = await connectionOf(`worker-1-${step}`);
                return [step, host, hostKey];
            }),
        );

        assert.deepEqual(hosts, [
            ["admit", "172.30.0.5", "public openssh machines-load-balancer-host-key"],
            ["drain", "172.30.0.5", "public openssh machines-load-balancer-host-key"],
            ["join", "172.30.0.101", hostKeyOf("worker-1")],
            ["membership", "172.30.0.5", "public openssh machines-load-balancer-host-key"],
            ["prepare", "172.30.0.101", hostKeyOf("worker-1")],
            ["settle", "172.30.0.101", hostKeyOf("worker-1")],
        ]);
    });

    it("never connect without a pinned host key", async () => {
        const pinned = (await allSteps(engine)).flatMap(({ connection }) => (connection ? [connection.hostKey] : []));

        assert.equal(pinned.length, 41);
        assert.deepEqual(
            new Set(pinned.filter((key) => !/^public openssh machines-\S+-host-key$/.test(String(key)))),
            new Set(workers.map(hostKeyOf)),
        );
    });

    it("never run kubeadm init again, whatever happens to the first machine", async () => {
        const init = await engine.resource("dev-init");

        assert.deepEqual(init.inputs.triggers, []);
        assert.deepEqual(init.options.ignoreChanges, ["connection", "create", "update", "stdin"]);
        assert.equal("delete" in init.inputs, false);
        assert.equal(init.inputs.update, "cat >/dev/null");
    });

    it("do nothing on creation if they only apply to changes", async () => {
        const remote = (await engine.resources()).filter(({ type }) => type === "command:remote:Command");
        const idle = remote.filter(({ inputs }) => inputs.create === "cat >/dev/null").map(({ name }) => name);

        assert.deepEqual(idle, ["dev-upgrade-gate"]);
    });

    it("change a running node only through prepare, drain, settle and membership; admit finds it already admitted", async () => {
        const updates = await Promise.all(
            steps.map(async (step) => [step, (await controlPlaneStep(step)).inputs.update]),
        );

        assert.deepEqual(
            updates.filter(([, update]) => update !== "cat >/dev/null").map(([step]) => step),
            ["admit", "drain", "membership", "prepare", "settle"],
        );
    });

    it("give a worker none of the cluster's keys", async () => {
        const stdin = await Promise.all(steps.map((step) => scriptOf(engine, `worker-1-${step}`)));

        assert.deepEqual(
            stdin.filter((text) => /private dev-pki-(?!admin)/.test(text)),
            [],
        );
    });

    async function controlPlaneStep(step: string): Promise<RegisteredResource> {
        return engine.resource(`control-plane-1-${step}`);
    }

    /** For each control plane, the steps that the given step depends on. */
    async function stepsBefore(step: string): Promise<string[][]> {
        const dependencies = await Promise.all(controlPlanes.map((node) => dependenciesOf(`${node}-${step}`)));
        return dependencies.map((names) => names.filter(isStep));
    }

    async function dependenciesOf(name: string): Promise<string[]> {
        return (await engine.resource(name)).options.dependsOn.map(nameOf).sort();
    }

    async function connectionOf(name: string): Promise<Record<string, unknown>> {
        return (await stepOf(engine, name)).connection ?? assert.fail(`${name} has no connection`);
    }
});

describe("the steps of an existing Cluster", () => {
    it("disrupt one node at a time, each after the previous one is back, workers after control planes", async () => {
        assert.deepEqual(await drainsAfter({}, nodes), [
            "",
            "control-plane-1-membership",
            "control-plane-2-membership",
            "control-plane-3-membership",
        ]);
    });

    it("renew certificates on the nodes where they are due", async () => {
        const engine = await mockPulumi({ outputs: clusterOutputs });
        newCluster({}, { knownNodes: nodes, renewals: { "control-plane-2": "2026-11-21" } });

        const settles = (await allSteps(engine)).filter(({ name }) => name.endsWith("-settle"));

        assert.deepEqual(
            settles.map(({ script }) => /^RENEWAL=(.*)$/m.exec(script)?.[1]),
            ["''", "'2026-11-21'", "''", undefined, undefined],
        );
    });

    it("leave workers unchanged when certificates are to be renewed earlier, since kubelets renew their own", async () => {
        const engine = await mockPulumi({ outputs: clusterOutputs });
        newCluster({ renewCertificatesBefore: 300 });

        const settles = (await allSteps(engine)).filter(({ name }) => name.endsWith("-settle"));

        assert.deepEqual(
            settles.map(({ script }) => /^RENEW_BEFORE_DAYS=(.*)$/m.exec(script)?.[1]),
            ["'300'", "'300'", "'300'", undefined, undefined],
        );
    });

    it("contain no etcd or static pod code on workers, so that changing that code does not affect workers", async () => {
        const engine = await mockPulumi({ outputs: clusterOutputs });
        newCluster({});

        const steps = (await allSteps(engine)).filter(({ name }) => /-(admit|join|settle|worker-scripts)$/.test(name));

        assert.deepEqual(
            steps
                .filter(({ script }) =>
                    /^(etcdctl|member_id|reconcile_control_plane|restart_static_pods)\(\)/m.test(script),
                )
                .map(({ name }) => name.replace(/-\d+-/, " "))
                .sort(),
            ["admit", "join", "settle"].flatMap((step) => Array<string>(3).fill(`control-plane ${step}`)),
        );
    });

    it("let a new control plane wait only until the one before it has settled, and no pool wait for another", async () => {
        assert.deepEqual(await drainsAfter({ workerPools: { gpu: { count: 1 } } }, ["control-plane-1", "worker-1"]), [
            "",
            "control-plane-1-settle",
            "control-plane-2-settle",
            "control-plane-3-membership",
            "control-plane-3-membership",
        ]);
    });

    it("record the same dependencies for a rollout when its pool has grown", async () => {
        const recorded = await drainsAfter({ workerNodes: 3 }, nodes);

        assert.deepEqual(recorded.slice(3), ["control-plane-3-membership"]);
    });

    it("run one node at a time if no update has completed and kubeadm init ran with a different configuration", async () => {
        const outputs: typeof clusterOutputs = (resource) =>
            resource.name === "dev-init" ? { stdin: "another description" } : clusterOutputs(resource);

        assert.deepEqual(await drainsAfter({}, [], outputs), [
            "",
            "control-plane-1-settle",
            "control-plane-2-settle",
            "control-plane-3-membership",
        ]);
    });

    /** For each control plane and pool, the step of another node that must complete before it may be drained. */
    async function drainsAfter(
        config: Record<string, unknown>,
        known: readonly string[],
        outputs = clusterOutputs,
    ): Promise<string[]> {
        const engine = await mockPulumi({ outputs });
        newCluster(config, { knownNodes: known });
        const drains = (await engine.resources()).filter(({ name }) => /-(drain|rollout)$/.test(name));
        return drains.map(({ name, options }) => {
            const own = name.replace(/drain$/, "");
            const others = options.dependsOn.map(nameOf).filter((each) => isStep(each) && !each.startsWith(own));
            return others.filter((each) => each !== "dev-upgrade-gate").join(" ");
        });
    }
});

describe("the steps of a Cluster that is restored", () => {
    const origin = "1: a.db, sha256 0123456789ab";
    const snapshot = { file: "/backups/a.db", checksum: "0123456789abcdef", problems: [] };

    it("run kubeadm init once all machines are prepared and the first has the snapshot", async () => {
        const engine = await restoredCluster({ snapshot });

        const { inputs, options } = await engine.resource("dev-init");
        assert.deepEqual(
            options.dependsOn
                .map(nameOf)
                .filter((name) => isStep(name) || name === "dev-snapshot")
                .sort(),
            [...controlPlanes.map((node) => `${node}-prepare`), "dev-snapshot", "worker-1-prepare", "worker-2-prepare"],
        );
        assert.deepEqual(inputs.triggers, [origin]);
        assert.match(String(inputs.stdin), /^SNAPSHOT_CHECKSUM='0123456789abcdef'$/m);
    });

    it("send the snapshot when the first machine is prepared, and keep its content out of the state", async () => {
        const engine = await restoredCluster({ snapshot });

        const sent = await engine.resource("dev-snapshot");
        const { inputs, options } = sent;
        assert.deepEqual(options.dependsOn.map(nameOf).filter(isStep), ["control-plane-1-prepare"]);
        assert.deepEqual(inputs.triggers, [origin, "stdout of machines-control-plane-1"]);
        assert.match(String(inputs.stdin), /^SNAPSHOT_FILE='\/backups\/a\.db'\nLOGIN='admin@172\.30\.0\.11'$/m);
        assert.match(
            String(inputs.stdin),
            /^KNOWN_HOSTS='172\.30\.0\.11 public openssh machines-control-plane-1-host-key'$/m,
        );
        assert.equal(sent.isSecret("stdin"), true);
    });

    it("reapply the objects that may differ in the snapshot", async () => {
        const engine = await restoredCluster({ snapshot });

        const triggers = await Promise.all(
            ["dev-declare", "flannel-apply"].map(async (name) => (await engine.resource(name)).inputs.triggers),
        );

        assert.deepEqual(triggers, [[origin], [origin]]);
    });

    it("recreate the removal marker after all machines, and drop that dependency in later updates", async () => {
        const machinesBefore = async (last: Partial<ClusterArgs>): Promise<string[]> => {
            const { options } = await (await restoredCluster(last)).resource("dev-evictions");
            return options.dependsOn.map(nameOf).filter(isMachine).sort();
        };

        assert.deepEqual(
            await machinesBefore({ snapshot }),
            nodes.map((node) => `machines-${node}`),
        );
        assert.deepEqual(await machinesBefore({ knownNodes: nodes }), []);
    });

    it("do not send the snapshot again in later updates", async () => {
        const engine = await restoredCluster({ knownNodes: nodes });

        const { options } = await engine.resource("dev-snapshot");
        assert.deepEqual(options.ignoreChanges, ["triggers", "create", "update", "delete", "stdin"]);
    });

    async function restoredCluster(last: Partial<ClusterArgs>): Promise<MockPulumi> {
        const engine = await mockPulumi({ outputs: clusterOutputs });
        newCluster({}, { origin, ...last });
        return engine;
    }
});

describe("the secrets of a Cluster", () => {
    const secret = new RegExp(
        `private |PRIVATE KEY|TOKEN_SECRET=|DISCOVERY=|${tokenText.slice(0, 6)}\\.?${tokenText.slice(6)}`,
    );
    let resources: readonly RegisteredResource[];

    before(async () => {
        resources = await (await defaultCluster()).engine.resources();
    });

    it("are not inputs of any component, since previews show those", () => {
        const components = resources.filter(({ type }) => type.startsWith("kubeadm:"));

        assert.equal(components.length, 20);
        assert.deepEqual(
            components.filter(({ inputs }) => secret.test(text(inputs))).map(({ name }) => name),
            [],
        );
    });

    it("are secret wherever they are an input", () => {
        const inputs = resources.flatMap((resource) =>
            Object.entries(resource.inputs).map(([key, value]) => ({ resource, key, value })),
        );
        const holding = inputs.filter(({ value }) => secret.test(text(value)));

        assert.deepEqual(
            new Set(holding.map(({ key }) => key)),
            new Set(["caPrivateKeyPem", "connection", "privateKeyPem", "stdin"]),
        );
        assert.deepEqual(
            holding.filter(({ resource, key }) => !resource.isSecret(key)),
            [],
        );
    });
});

describe("the description of a node", () => {
    it("shows a control plane's documents, without a secret", async () => {
        const engine = await makeCluster({ apiServerExtraArgs: { profiling: "false" } });

        const { inputs } = await engine.resource("control-plane-1");
        assert.deepEqual(Object.keys(inputs).sort(), ["address", "labels", "nodeConfiguration", "role", "taints"]);
        const { apiServer } = parse(await sharedDocument(engine, "cluster-configuration")) as { apiServer: unknown };
        assert.deepEqual(apiServer, {
            certSANs: ["127.0.0.1"],
            extraArgs: [
                { name: "shutdown-delay-duration", value: "4s" },
                { name: "shutdown-send-retry-after", value: "true" },
                { name: "profiling", value: "false" },
            ],
        });
    });

    it("shows the kube-proxy settings merged over the platform's, and passes them to its steps", async () => {
        const engine = await makeCluster({ kubeProxy: { conntrack: { min: 1 }, metricsBindAddress: "0.0.0.0:10249" } });

        const document = await sharedDocument(engine, "kube-proxy-configuration");
        assert.deepEqual(parse(document), {
            apiVersion: "kubeproxy.config.k8s.io/v1alpha1",
            kind: "KubeProxyConfiguration",
            mode: "nftables",
            conntrack: { maxPerCore: 0, min: 1 },
            metricsBindAddress: "0.0.0.0:10249",
        });
        for (const step of ["dev-init", "control-plane-1-settle", "control-plane-3-settle"]) {
            assert.ok(text((await engine.resource(step)).inputs).includes(JSON.stringify(document).slice(1, -1)), step);
        }
    });

    it("shows the registry mirrors, and passes them to its steps", async () => {
        const registryMirrors = { "docker.io": ["https://mirror.example.com"] };
        const engine = await makeCluster({ registryMirrors });

        assert.deepEqual((await engine.resource("worker-pool")).inputs.registryMirrors, registryMirrors);
        for (const step of ["worker-1-prepare", "worker-1-settle", "control-plane-1-settle"]) {
            assert.match(await scriptOf(engine, step), /^REGISTRIES=\('docker\.io'\)$/m, step);
        }
    });

    it("shows patches; a worker and its steps get only the kubelet patches", async () => {
        const kubelet = { "kubeletconfiguration0+merge.yaml": "maxPods: 50" };
        const patches = {
            ...kubelet,
            "corednsdeployment+merge.yaml": "spec: {replicas: 3}",
            "kube-apiserver+merge.yaml": "spec: {priority: 1}",
            "kubeproxydaemonset+merge.yaml": "spec: {minReadySeconds: 1}",
        };
        const engine = await makeCluster({ patches });

        assert.deepEqual(parse(await sharedDocument(engine, "control-plane-patches")), {
            ...corednsPatch(patches, false),
            ...kubeProxyPatch({ kubernetesVersion: defaultKubernetes, kubeProxyMode: "auto" }),
            ...servingPatch,
            ...patches,
        });
        assert.deepEqual((await engine.resource("worker-pool")).inputs.patches, { ...servingPatch, ...kubelet });
        for (const step of ["worker-1-join", "worker-1-settle"]) {
            assert.match(
                await scriptOf(engine, step),
                /^FILE_PATHS=\('pki\/kubelet\.key' 'pki\/kubelet\.crt' 'pulumi-kubeadm\/patches\/kubeletconfiguration#own\+merge\.json' 'pulumi-kubeadm\/patches\/kubeletconfiguration0\+merge\.yaml'\)$/m,
                step,
            );
        }
        const ofControlPlane = String((await engine.resource("control-plane-1-settle")).inputs.stdin);
        for (const file of Object.keys(patches)) {
            assert.ok(ofControlPlane.includes(`'pulumi-kubeadm/patches/${file}'`), file);
        }
    });

    it("has CoreDNS on each node, except in a single-node cluster", async () => {
        const sent = async (config: Parameters<typeof makeCluster>[0]): Promise<string> =>
            String((await (await makeCluster(config)).resource("dev-dns")).inputs.stdin);

        assert.ok((await sent({ controlPlaneNodes: 1, workerNodes: 1 })).includes(`NODE_DNS='${nodeDnsPatch()}'`));
        assert.match(await sent({ controlPlaneNodes: 1, workerNodes: 0 }), /^NODE_DNS=''$/m);
    });

    it("sends controlPlaneFiles only to control planes, and does not show their content", async () => {
        const flag = { "encryption-provider-config": "/etc/kubernetes/files/encryption.yaml" };
        const engine = await makeCluster({
            controlPlaneFiles: { "encryption.yaml": "s3cret" },
            apiServerExtraArgs: flag,
        });

        for (const step of ["dev-init", "control-plane-2-join", "control-plane-2-settle"]) {
            const stdin = String((await engine.resource(step)).inputs.stdin);
            assert.match(stdin, /'pulumi-kubeadm\/files\/[0-9a-f]{12}\/encryption\.yaml'/, step);
            assert.match(stdin, /'s3cret'/, step);
        }
        assert.doesNotMatch(await scriptOf(engine, "worker-1-settle"), /s3cret/);
        const { inputs } = await engine.resource("control-plane-patches");
        assert.match(JSON.stringify(inputs), /kube-apiserver-controlPlaneFiles\.json/);
        assert.doesNotMatch(JSON.stringify(inputs), /s3cret/);
    });

    it("shows only worker settings for a worker", async () => {
        const engine = await makeCluster({
            nodes: { "worker-2": { labels: { disk: "ssd" }, taints: ["a:NoExecute"] } },
        });

        const { inputs } = await engine.resource("worker-pool");
        assert.equal("clusterConfiguration" in inputs, false);
        assert.deepEqual(inputs.nodes, { "worker-2": { labels: { disk: "ssd" }, taints: ["a:NoExecute"] } });
        assert.equal(inputs.kubernetesVersion, defaultKubernetes);
    });
});

describe("the outputs of a Cluster", () => {
    let cluster: Cluster;

    before(async () => {
        ({ cluster } = await defaultCluster());
    });

    it("include a kubeconfig for the user's computer, as a secret", async () => {
        const kubeconfig = parse(await valueOf(cluster.kubeconfig)) as {
            clusters: { cluster: Record<string, string> }[];
            users: { user: Record<string, string> }[];
        };

        assert.equal(await pulumi.isSecret(cluster.kubeconfig), true);
        assert.deepEqual(kubeconfig.clusters[0]?.cluster, {
            server: "https://127.0.0.1:16443",
            "certificate-authority-data": base64(caCertificate),
        });
        assert.deepEqual(kubeconfig.users[0]?.user, {
            "client-certificate-data": base64("certificate dev-pki-admin"),
            "client-key-data": base64("private dev-pki-admin-key"),
        });
    });

    it("include the control plane endpoint and the CA, not as secrets", async () => {
        assert.equal(await valueOf(cluster.controlPlaneEndpoint), "172.30.0.5:6443");
        assert.equal(await valueOf(cluster.caCertificate), caCertificate);
        assert.equal(await valueOf(cluster.caCertHash), caCertificateHash);
        for (const name of ["controlPlaneEndpoint", "caCertificate", "caCertHash"] as const) {
            assert.equal(await pulumi.isSecret(cluster[name]), false, name);
        }
    });

    it("include every node", async () => {
        assert.deepEqual((await valueOf(cluster.nodes)).at(-1), {
            name: "worker-2",
            role: "worker",
            address: "172.30.0.102",
            version: defaultKubernetes,
        });
        assert.deepEqual(
            (await valueOf(cluster.nodes)).map(({ name }) => name),
            nodes,
        );
    });

    it("include the certificate expiry date of each control plane, not as a secret", async () => {
        const ends: Record<string, string> = {
            "control-plane-1-settle": "control-plane-1: renewing its certificates\ncertificates end 2027-11-21\n",
            "control-plane-2-settle": "certificates end 2027-11-22\n",
            "control-plane-3-settle": "certificates end 2027-11-23\n",
        };
        await mockPulumi({
            outputs: (resource) => {
                const stdout = ends[resource.name];
                return { ...clusterOutputs(resource), ...(stdout === undefined ? {} : { stdout }) };
            },
        });

        const { certificatesEnd } = newCluster();

        assert.deepEqual(await valueOf(certificatesEnd), {
            "control-plane-1": "2027-11-21",
            "control-plane-2": "2027-11-22",
            "control-plane-3": "2027-11-23",
        });
        assert.equal(await pulumi.isSecret(certificatesEnd), false);
    });

    it("include the SSH command for every machine, not as a secret", async () => {
        const commands = await valueOf(cluster.sshCommands);

        assert.deepEqual(Object.keys(commands), ["load-balancer", ...nodes]);
        assert.equal(
            commands["worker-1"],
            "ssh -i .state/stack/login-key -o UserKnownHostsFile=.state/stack/known_hosts admin@172.30.0.101",
        );
        assert.equal(await pulumi.isSecret(cluster.sshCommands), false);
    });
});

function newCluster(config: Record<string, unknown> = {}, last: Partial<ClusterArgs> = {}): Cluster {
    const parsed = configOf(config);
    const data = newData();
    return new Cluster("dev", {
        config: parsed,
        platform: createLocalPlatform(
            parsed,
            endpointForNodes(parsed),
            { hosts: { "gpu-1": 40 }, generations: {}, restore: neverRestored },
            data,
        ),
        data,
        ...firstUpdate,
        ...last,
    });
}

async function makeCluster(config: Record<string, unknown>): Promise<MockPulumi> {
    const engine = await mockPulumi({ outputs: clusterOutputs });
    newCluster(config);
    return engine;
}

let made: Promise<{ engine: MockPulumi; cluster: Cluster }> | undefined;

/** The cluster of 3 control planes and 2 workers that most tests use. It is created only once, because that is slow. */
function defaultCluster(): Promise<{ engine: MockPulumi; cluster: Cluster }> {
    made ??= mockPulumi({ outputs: clusterOutputs }).then(async (engine) => {
        const cluster = newCluster();
        await engine.resources();
        return { engine, cluster };
    });
    return made;
}

/** Child resources by their parent's name, except the children of Pki, which has its own tests. */
async function treeOf(engine: MockPulumi): Promise<Record<string, string[]>> {
    const tree: Record<string, string[]> = {};
    for (const { type, name, parent } of await engine.resources()) {
        const kind = type.startsWith("command:") ? type.split(":")[1] : type.split(":").at(-1);
        (tree[nameOf(parent)] ??= []).push(`${kind ?? ""} ${name}`);
    }
    delete tree["dev-pki"];
    return Object.fromEntries(Object.entries(tree).map(([name, children]) => [name, children.sort()]));
}

function hostKeyOf(worker: string): string {
    return deriveHostKey("private openssh machines-login", worker).publicKeyOpenssh;
}

function nameOf(urn: string): string {
    return urn.split("::").at(-1) ?? "";
}

/** Whether a resource name is that of a script step. */
function isStep(name: string): boolean {
    return /-(prepare|init|kubectl|haproxy|declare|apply|gate|admit|join|drain|settle|membership|scripts|rollout)$/.test(
        name,
    );
}

/** Whether a resource name is that of a machine's container. */
function isMachine(name: string): boolean {
    return /^machines-(load-balancer|(control-plane|worker)-\d+)$/.test(name);
}

function text(value: unknown): string {
    return JSON.stringify(value);
}

function base64(value: string): string {
    return Buffer.from(value).toString("base64");
}
