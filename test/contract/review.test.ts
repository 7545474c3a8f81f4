import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { defaultKubernetes } from "../../base/kubernetes";
import { differences } from "../../cli/review/against";
import { readPreview } from "../../cli/review/preview";
import { type Review, reviewOf } from "../../cli/review/review";
import { text } from "../../cli/review/text";
import { EventLog } from "../e2e/support/events";
import { fatesIn, fatesSaid } from "../e2e/support/fates";
import { previousRelease } from "../support/earlierRelease";
import { withStackOf } from "./support/earlierStack";
import { snapshot, snapshotFile } from "../support/snapshot";
import { requireEngine } from "./support/requireEngine";
import { StandInStack } from "./support/standInStack";

interface Edit {
    readonly title: string;
    readonly edit: Readonly<Record<string, unknown>>;
    readonly expected: string;
}

const restoreFrom = snapshotFile(snapshot());

/** Expected reviews of edits to a cluster with 3 control planes and 2 workers. */
const edits: readonly Edit[] = [
    { title: "no change", edit: {}, expected: "dev: nothing changes\n" },
    {
        title: "a flag of the API server @ci",
        edit: { apiServerExtraArgs: { "max-requests-inflight": "500" } },
        expected: `dev: changes 3 machines

1. control-plane-1 to control-plane-3: kube-apiserver restarts, one node at a time (apiServerExtraArgs)
   the Kubernetes API may stop responding for a few seconds at a time

ClusterConfiguration of control-plane-1 to control-plane-3
     - name: shutdown-send-retry-after
       value: "true"
+    - name: max-requests-inflight
+      value: "500"
 controllerManager:
   extraArgs: []
`,
    },
    {
        title: "one more worker",
        edit: { workerNodes: 3 },
        expected: `dev: changes 1 machine

1. worker-3: joins the cluster
`,
    },
    {
        title: "one worker less",
        edit: { workerNodes: 1 },
        expected: `dev: changes 1 machine, and part of the update cannot be undone

1. worker-2: the node is drained and leaves the cluster CANNOT BE UNDONE
   its pods move to other nodes
   data lost: local PersistentVolumes, hostPath and emptyDir volumes, and everything else on the machine's disks
`,
    },
    {
        title: "removing a worker by name",
        edit: { withoutNodes: ["worker-1"] },
        expected: `dev: changes 1 machine, and part of the update cannot be undone

1. worker-1: the node is drained and leaves the cluster CANNOT BE UNDONE
   its pods move to other nodes
   data lost: local PersistentVolumes, hostPath and emptyDir volumes, and everything else on the machine's disks
`,
    },
    {
        title: "disabling NetworkPolicy enforcement",
        edit: { networkPolicies: "none" },
        expected: `dev: nothing changes on any machine

1. the cluster: network-policies is removed
   NetworkPolicies are not enforced any more
`,
    },
    {
        title: "removing metrics-server",
        edit: { metricsServer: "none" },
        expected: `dev: nothing changes on any machine

1. the cluster: metrics-server is removed
   HorizontalPodAutoscalers and \`kubectl top\` have no metrics, unless another metrics API server provides them
`,
    },
    {
        title: "40 more workers",
        edit: { workerNodes: 42 },
        expected: `dev: changes 40 machines

1. worker-3 to worker-42: joins the cluster
`,
    },
    {
        title: "replacing the first control plane",
        edit: { replace: ["control-plane-1"] },
        expected: `dev: changes 1 machine, and part of the update cannot be undone

1. control-plane-1: the node leaves the cluster, and rejoins on another machine, one node at a time (replace) CANNOT BE UNDONE
   the Kubernetes API may stop responding for a few seconds at a time; its pods move to other nodes
   data lost: any etcd snapshots on the machine, local PersistentVolumes, hostPath and emptyDir volumes, and everything else on the machine's disks
`,
    },
    {
        title: "more control planes",
        edit: { controlPlaneNodes: 5 },
        expected: `dev: changes 3 machines

1. load-balancer: HAProxy reloads, connections stay open
2. control-plane-4, control-plane-5: joins the cluster

haproxy.cfg of load-balancer
     server control-plane-2 172.30.0.12:6443
     server control-plane-3 172.30.0.13:6443
+    server control-plane-4 172.30.0.14:6443
+    server control-plane-5 172.30.0.15:6443
 
 listen statistics
`,
    },
    {
        title: "fewer control planes",
        edit: { controlPlaneNodes: 1 },
        expected: `dev: changes 3 machines, and part of the update cannot be undone

advice: the update first saves a snapshot of etcd in .state/dev/backups

1. load-balancer: HAProxy reloads, connections stay open
2. control-plane-2, control-plane-3: the node is drained and leaves the cluster CANNOT BE UNDONE
   the Kubernetes API may stop responding for a few seconds at a time; its pods move to other nodes
   data lost: any etcd snapshots on the machine, local PersistentVolumes, hostPath and emptyDir volumes, and everything else on the machine's disks

haproxy.cfg of load-balancer
     balance leastconn
     option httpchk GET /readyz
-    http-check expect error-status L7OKC ! string "[-]shutdown failed"
     http-check expect status 200
     default-server check check-ssl verify required ca-file /etc/haproxy/kubernetes-ca.crt verifyhost kubernetes.default.svc
     default-server tcp-ut 2s observe layer4 error-limit 3 on-error mark-down
-    default-server inter 2s fastinter 300ms downinter 500ms fall 3 rise 1 on-marked-down shutdown-sessions
+    default-server inter 2s fastinter 300ms downinter 500ms fall 3 rise 1
     server control-plane-1 172.30.0.11:6443
-    server control-plane-2 172.30.0.12:6443
-    server control-plane-3 172.30.0.13:6443
 
 listen statistics
`,
    },
    {
        title: "a cluster-wide kubelet setting",
        edit: { kubelet: { maxPods: 50 } },
        expected: `dev: changes 5 machines

1. control-plane-1 to control-plane-3: the kubelet restarts, pods keep running, one node at a time (kubelet)
2. worker-1, worker-2: the kubelet restarts, pods keep running (kubelet)

KubeletConfiguration of control-plane-1 to control-plane-3, worker-1, worker-2
 imageGCHighThresholdPercent: 100
 maxOpenFiles: 20000
+maxPods: 50
`,
    },
    {
        title: "labels and taints",
        edit: { workerLabels: { disk: "ssd" }, workerTaints: ["a=b:NoSchedule"] },
        expected: `dev: changes 2 machines

1. worker-1, worker-2: the configured labels and taints are applied

labels of worker-1, worker-2
+disk: ssd

NodeConfiguration of worker-1, worker-2
   criSocket: unix:///run/containerd/containerd.sock
-  taints: []
+  taints:
+    - key: a
+      value: b
+      effect: NoSchedule
   imagePullPolicy: IfNotPresent
   imagePullSerial: false

taints of worker-1, worker-2
+- a=b:NoSchedule
`,
    },
    {
        title: "a new worker pool",
        edit: { workerPools: { gpu: { count: 2 } } },
        expected: `dev: changes 2 machines

1. gpu-1, gpu-2: joins the cluster
`,
    },
    {
        title: "an HAProxy setting",
        edit: { haproxy: { defaults: "timeout client 1h" } },
        expected: `dev: changes 1 machine

1. load-balancer: HAProxy reloads, connections stay open (haproxy)

haproxy.cfg of load-balancer
     timeout client 4h
     timeout server 4h
+    timeout client 1h
 
 frontend kubernetes
`,
    },
    {
        title: "a change to an immutable setting",
        edit: { podSubnet: "10.128.0.0/16" },
        expected: `dev: refused, nothing happens

  this change has 1 problem:
    podSubnet: 10.244.0.0/16 cannot become 10.128.0.0/16, because this key determines the addresses of running pods; restore the previous value, or create a second stack and move the workloads
`,
    },
    {
        title: "mistakes in the configuration",
        edit: { controlPlaneNodes: 2, workerNode: 3 },
        expected: `dev: refused, nothing happens

  Pulumi.dev.yaml has 2 problems:
    unknown key workerNode; did you mean workerNodes?
    controlPlaneNodes: 2 is even, but etcd should have an odd count; use 1, 3, 5 or 7
`,
    },
    {
        title: "a Kubernetes patch upgrade",
        edit: { kubernetesVersion: "1.37.99" },
        expected: `dev: changes 5 machines, and part of the update cannot be undone

1. control-plane-1 to control-plane-3: the static pods and the kubelet restart, one node at a time (kubernetesVersion ${defaultKubernetes} to 1.37.99) CANNOT BE UNDONE
   the Kubernetes API may stop responding for a few seconds at a time
2. worker-1, worker-2: the kubelet restarts (kubernetesVersion ${defaultKubernetes} to 1.37.99) CANNOT BE UNDONE

ClusterConfiguration of control-plane-1 to control-plane-3
 apiVersion: kubeadm.k8s.io/v1beta4
 kind: ClusterConfiguration
-kubernetesVersion: v${defaultKubernetes}
+kubernetesVersion: v1.37.99
 clusterName: dev
 controlPlaneEndpoint: 172.30.0.5:6443

kubernetesVersion of worker-1, worker-2
-${defaultKubernetes}
+1.37.99
`,
    },
    {
        title: "a patch of CoreDNS",
        edit: { patches: { "corednsdeployment.yaml": "spec: { replicas: 3 }" } },
        expected: `dev: changes 3 machines

1. control-plane-1 to control-plane-3: CoreDNS pods are replaced, one node at a time (patches corednsdeployment.yaml)

patches of control-plane-1 to control-plane-3
             matchLabelKeys:
               - pod-template-hash
+corednsdeployment.yaml: "spec: { replicas: 3 }"
 kubeletconfiguration#own+merge.json: '{"tlsCertFile":"/etc/kubernetes/pki/kubelet.crt","tlsPrivateKeyFile":"/etc/kubernetes/pki/kubelet.key"}'
 kubeproxydaemonset#cpu+strategic.yaml: |
`,
    },
    {
        title: "a restore",
        edit: { restoreFrom },
        expected: `dev: changes all machines, and part of the update cannot be undone

advice: the snapshot's ConfigMaps are not readable, so it may be of another cluster
advice: the cluster dev is running, and the restore discards its data
advice: the update first saves a snapshot of etcd in .state/dev/backups

1. all machines: they are replaced, including the load balancer and the etcd machines; the cluster's data is restored from the snapshot (restoreFrom) CANNOT BE UNDONE
   the cluster is down until the restore completes, and all of its pods restart
   data lost: everything written to etcd after the snapshot, any etcd snapshots on the machine, local PersistentVolumes, hostPath and emptyDir volumes, and everything else on the machine's disks
`,
    },
];

/** The same with 3 members of external etcd. */
const etcdEdits: readonly Edit[] = [
    {
        title: "more members of external etcd",
        edit: { etcdNodes: 5 },
        expected: `dev: changes 8 machines

1. etcd-1 to etcd-3: its configuration is reconciled, and services restart if needed
2. etcd-4, etcd-5: joins etcd as a new member
3. control-plane-1 to control-plane-3: kube-apiserver restarts, one node at a time (etcdNodes 3 to 5)
   the Kubernetes API may stop responding for a few seconds at a time

ClusterConfiguration of control-plane-1 to control-plane-3
       - https://172.30.0.32:2379
       - https://172.30.0.33:2379
+      - https://172.30.0.34:2379
+      - https://172.30.0.35:2379
     caFile: /etc/kubernetes/pki/etcd/ca.crt
     certFile: /etc/kubernetes/pki/apiserver-etcd-client.crt
`,
    },
    {
        title: "fewer members of external etcd",
        edit: { etcdNodes: 1 },
        expected: `dev: changes 6 machines, and part of the update cannot be undone

advice: the update first saves a snapshot of etcd in .state/dev/backups

1. etcd-1: its configuration is reconciled, and services restart if needed
2. control-plane-1 to control-plane-3: kube-apiserver restarts, one node at a time (etcdNodes 3 to 1)
   the Kubernetes API may stop responding for a few seconds at a time
3. etcd-2, etcd-3: the member leaves etcd CANNOT BE UNDONE
   data lost: any etcd snapshots on the machine, and everything else on its disks

ClusterConfiguration of control-plane-1 to control-plane-3
     endpoints:
       - https://172.30.0.31:2379
-      - https://172.30.0.32:2379
-      - https://172.30.0.33:2379
     caFile: /etc/kubernetes/pki/etcd/ca.crt
     certFile: /etc/kubernetes/pki/apiserver-etcd-client.crt
`,
    },
];

describe("the sample review in the docs @ci", () => {
    for (const title of ["a flag of the API server @ci", "one worker less"]) {
        it(`matches the complete output for ${title}`, () => {
            const { expected } = edits.find((edit) => edit.title === title) ?? assert.fail(title);

            assert.ok(readFileSync("docs/tasks/review.md", "utf8").includes(`\n\`\`\`\n${expected}\`\`\`\n`), expected);
        });
    }
});

describe("the review of an edit, as the real engine previews it", function () {
    this.timeout(0);

    before(function () {
        requireEngine(this);
    });

    [
        { title: "on a cluster with stacked etcd, for", config: {}, all: edits },
        { title: "on a cluster with external etcd, for", config: { etcd: "external" }, all: etcdEdits },
    ].forEach(({ title, config, all }) => {
        describe(title, () => {
            let stack: StandInStack;

            before(() => {
                stack = new StandInStack();
                stack.up(config);
            });

            after(() => {
                stack.remove();
            });

            all.forEach(({ title, edit, expected }) => {
                it(title, () => {
                    const preview = readPreview(stack.preview({ ...config, ...edit }));

                    assert.equal(text(reviewOf("dev", preview)), expected);
                });
            });
        });
    });

    describe("and the engine's own output", () => {
        const config = { etcd: "external" };
        let stack: StandInStack;

        before(() => {
            stack = new StandInStack();
            stack.up(config);
        });

        after(() => {
            stack.remove();
        });

        it("have the same order when machines of several roles are added or changed", () => {
            const edit = { etcdNodes: 5, controlPlaneNodes: 5, kubelet: { maxPods: 50 } };
            const { happens } = reviewOf("dev", readPreview(stack.preview({ ...config, ...edit })));
            const events = new EventLog(stack.up({ ...config, ...edit }));

            const said = fatesSaid(happens);
            assert.deepEqual(
                said.map(([first]) => first),
                [
                    "load-balancer changes",
                    "etcd-1 changes",
                    "etcd-4 is new",
                    "control-plane-1 changes",
                    "control-plane-4 is new",
                    "worker-1 changes",
                ],
            );
            assert.deepEqual(fatesIn(events.steps(), happens), said);
        });
    });

    it("reconciles the workers of an earlier release, and removes none", function () {
        withStackOf(previousRelease, this, (stack) => {
            const { happens, steps } = reviewOf("dev", readPreview(stack.preview({})));

            assert.ok(steps.includes("delete worker-1") && steps.includes("delete machines-worker-1"));
            assert.deepEqual(
                happens.filter(({ isFinal, what }) => isFinal || what.includes("joins")),
                [],
            );
            assert.match(
                happens.find(({ nodes }) => nodes.join() === "worker-1,worker-2")?.what ?? "",
                /is reconciled/,
            );
        });
    });

    describe("compared with a later review", () => {
        const flag = { apiServerExtraArgs: { "max-requests-inflight": "500" } };
        let stack: StandInStack;

        before(() => {
            stack = new StandInStack();
            stack.up(withKey("first"));
        });

        after(() => {
            stack.remove();
        });

        it("matches for the same update", () => {
            const edit = { ...flag, workerNodes: 3, replace: ["control-plane-1"], ...withKey("second") };

            assert.deepEqual(differences(reviewed(edit), reviewed(edit)), []);
        });

        it("differs when a secret changes, without revealing the secret", () => {
            const before = reviewed(withKey("second"));
            const after = reviewed(withKey("third"));

            assert.deepEqual(differences(before, after), [
                "~ control-plane-1 to control-plane-3: same operations as in the saved review, but a secret or another input differs",
            ]);
            assert.doesNotMatch(JSON.stringify([before, after]), /second|third/);
        });

        it("differs when the cluster has changed in between", () => {
            const before = reviewed({ ...withKey("first"), ...flag, workerNodes: 3 });
            stack.up({ ...withKey("first"), workerNodes: 3 });

            assert.deepEqual(differences(before, reviewed({ ...withKey("first"), ...flag, workerNodes: 3 })), [
                "- worker-3: joins the cluster",
            ]);
        });

        function reviewed(config: Readonly<Record<string, unknown>>): Review {
            return reviewOf("dev", readPreview(stack.preview(config)));
        }
    });
});

/** A configuration with a secret file for the control plane. */
function withKey(text: string) {
    return { controlPlaneFiles: { "key.yaml": text } };
}
