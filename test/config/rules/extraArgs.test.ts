import assert from "node:assert/strict";
import { problemsOf } from "../../support/configOf";

describe("extra flags", () => {
    const refused: { title: string; given: Record<string, unknown>; expected: string[] }[] = [
        {
            title: "a flag has dashes",
            given: { schedulerExtraArgs: { "--v": "4" } },
            expected: ["schedulerExtraArgs: --v starts with a dash; write v"],
        },
        {
            title: "a flag overrides a value that the cluster depends on",
            given: {
                apiServerExtraArgs: { "etcd-servers": "https://x" },
                schedulerExtraArgs: { "leader-elect": false },
            },
            expected: [
                "apiServerExtraArgs: etcd-servers is set by kubeadm for each node; leave it out",
                "schedulerExtraArgs: leader-elect must stay true, or several replicas of this component would be active at once; leave it out",
            ],
        },
        {
            title: "a flag would endanger the cluster's data or availability",
            given: {
                apiServerExtraArgs: { "etcd-prefix": "/other", "bind-address": "10.0.0.11" },
                etcdExtraArgs: {
                    "force-new-cluster": true,
                    "wal-dir": "/var/lib/wal",
                    "strict-reconfig-check": false,
                    "unsafe-no-fsync": true,
                    "discovery-srv": "example.com",
                    "auto-tls": true,
                    "peer-auto-tls": true,
                },
            },
            expected: [
                "apiServerExtraArgs: etcd-prefix must not change, or the API server would not find its data in etcd; " +
                    "leave it out",
                "apiServerExtraArgs: bind-address must stay 0.0.0.0 so that the load balancer and health checks can connect; " +
                    "leave it out",
                "etcdExtraArgs: force-new-cluster would make each member form a new single-member cluster whenever it starts; " +
                    "leave it out, and use restoreFrom to recover from lost quorum",
                "etcdExtraArgs: wal-dir must not change, or etcd would not find its data after a restart or restore; leave it out",
                "etcdExtraArgs: strict-reconfig-check must stay true, or a membership change could lose quorum; " +
                    "leave it out",
                "etcdExtraArgs: unsafe-no-fsync makes etcd lose data if a machine crashes; leave it out",
                "etcdExtraArgs: discovery-srv controls etcd membership, which is configured for each member automatically; " +
                    "leave it out",
                "etcdExtraArgs: auto-tls would replace the certificates that kubeadm manages; leave it out",
                "etcdExtraArgs: peer-auto-tls would replace the certificates that kubeadm manages; leave it out",
            ],
        },
        {
            title: "a file is not mounted in the static pod",
            given: {
                apiServerExtraArgs: { "audit-policy-file": "/etc/kubernetes/audit.yaml" },
                schedulerExtraArgs: { config: "/etc/kubernetes/pki/scheduler.yaml" },
                patches: { "kube-controller-manager0.yaml": "spec: {priority: 1}" },
            },
            expected: [
                "apiServerExtraArgs: audit-policy-file: kube-apiserver cannot access the host path /etc/kubernetes/audit.yaml, " +
                    "which is not mounted; add the file to controlPlaneFiles and use /etc/kubernetes/files/NAME, or mount the file's folder with extraVolumes.apiServer",
                "schedulerExtraArgs: config: kube-scheduler cannot access the host path /etc/kubernetes/pki/scheduler.yaml, " +
                    "which is not mounted; add the file to controlPlaneFiles and use /etc/kubernetes/files/NAME, or mount the file's folder with extraVolumes.scheduler",
            ],
        },
        {
            title: "one of several files is not mounted",
            given: {
                apiServerExtraArgs: {
                    "tls-sni-cert-key": [
                        "/etc/kubernetes/pki/a.crt,/etc/kubernetes/pki/a.key:a.example.com,*.a.example.com",
                        "/etc/kubernetes/pki/b.crt,/srv/b.key",
                    ],
                    "token-auth-file": "/etc/kubernetes/tokens.csv",
                },
                controllerManagerExtraArgs: {
                    "tls-cert-file": "/etc/kubernetes/pki/manager.crt",
                    "tls-private-key-file": "/srv/manager.key",
                },
                schedulerExtraArgs: { "client-ca-file": "/etc/kubernetes/pki/ca.crt" },
                etcdExtraArgs: {
                    "auth-token": "jwt,pub-key=/etc/kubernetes/pki/etcd/a.pub,priv-key=/srv/a.key",
                    "client-crl-file": "/etc/kubernetes/pki/etcd/crl.pem",
                },
            },
            expected: [
                "apiServerExtraArgs: tls-sni-cert-key: kube-apiserver cannot access the host path /srv/b.key, which is not mounted; " +
                    "add the file to controlPlaneFiles and use /etc/kubernetes/files/NAME, or mount the file's folder with extraVolumes.apiServer",
                "apiServerExtraArgs: token-auth-file: kube-apiserver cannot access the host path /etc/kubernetes/tokens.csv, which is not mounted; " +
                    "add the file to controlPlaneFiles and use /etc/kubernetes/files/NAME, or mount the file's folder with extraVolumes.apiServer",
                "controllerManagerExtraArgs: tls-private-key-file: kube-controller-manager cannot access the host path /srv/manager.key, " +
                    "which is not mounted; add the file to controlPlaneFiles and use /etc/kubernetes/files/NAME, or mount the file's folder with extraVolumes.controllerManager",
                "schedulerExtraArgs: client-ca-file: kube-scheduler cannot access the host path /etc/kubernetes/pki/ca.crt, which is not mounted; " +
                    "add the file to controlPlaneFiles and use /etc/kubernetes/files/NAME, or mount the file's folder with extraVolumes.scheduler",
                "etcdExtraArgs: auth-token: etcd cannot access the host path /srv/a.key, which is not mounted; " +
                    "put the file on each control plane, under /etc/kubernetes/pki/etcd",
            ],
        },
        {
            title: "a flag conflicts with file flags that kubeadm sets",
            given: {
                apiServerExtraArgs: { "service-account-signing-endpoint": "/run/signer.sock" },
                controllerManagerExtraArgs: {
                    "cluster-signing-kubelet-client-cert-file": "/etc/kubernetes/pki/ca.crt",
                    "cluster-signing-legacy-unknown-key-file": "/etc/kubernetes/pki/ca.key",
                },
            },
            expected: [
                "apiServerExtraArgs: service-account-signing-endpoint conflicts with the service account keys that kubeadm sets; " +
                    "leave it out",
                "controllerManagerExtraArgs: cluster-signing-kubelet-client-cert-file conflicts with " +
                    "cluster-signing-cert-file, which kubeadm sets; leave it out",
                "controllerManagerExtraArgs: cluster-signing-legacy-unknown-key-file conflicts with " +
                    "cluster-signing-cert-file, which kubeadm sets; leave it out",
            ],
        },
        {
            title: "a path leaves the mounted folder through ..",
            given: { apiServerExtraArgs: { "encryption-provider-config": "/etc/kubernetes/pki/../encryption.yaml" } },
            expected: [
                "apiServerExtraArgs: encryption-provider-config: kube-apiserver cannot access the host path /etc/kubernetes/encryption.yaml, " +
                    "which is not mounted; add the file to controlPlaneFiles and use /etc/kubernetes/files/NAME, or mount the file's folder with extraVolumes.apiServer",
            ],
        },
        {
            title: "authorization-mode allows every request",
            given: { apiServerExtraArgs: { "authorization-mode": ["Node,RBAC", "AlwaysAllow"] } },
            expected: [
                'apiServerExtraArgs: authorization-mode: "Node,RBAC,AlwaysAllow" allows every request; ' +
                    "write Node,RBAC",
            ],
        },
        {
            title: "authorization-mode lacks Node",
            given: { apiServerExtraArgs: { "authorization-mode": "RBAC,Webhook" } },
            expected: [
                'apiServerExtraArgs: authorization-mode: "RBAC,Webhook" must include both the Node and RBAC modes, ' +
                    "which the cluster needs; write Node,RBAC,Webhook",
            ],
        },
        {
            title: "a flag has a dedicated config key",
            given: { controllerManagerExtraArgs: { "cluster-cidr": "10.0.0.0/16" } },
            expected: [
                "controllerManagerExtraArgs: cluster-cidr is controlled by the key podSubnet; set that key instead",
            ],
        },
        {
            title: "a flag has been removed",
            given: {
                apiServerExtraArgs: { "cloud-provider": "external" },
                etcdExtraArgs: { "experimental-compaction-batch-limit": 100 },
            },
            expected: [
                "apiServerExtraArgs: cloud-provider was removed in Kubernetes 1.33; run a cloud controller manager instead",
                "etcdExtraArgs: experimental-compaction-batch-limit was removed in Kubernetes 1.37; " +
                    "drop the experimental- prefix; if the option became a feature gate, set it in feature-gates instead",
            ],
        },
        {
            title: "a repeated flag has no value",
            given: { apiServerExtraArgs: { "service-account-issuer": [] } },
            expected: ["apiServerExtraArgs: service-account-issuer has an empty list; give a value, or leave it out"],
        },
        {
            title: "the lease duration does not exceed the renew deadline",
            given: { schedulerExtraArgs: { "leader-elect-lease-duration": "10s" } },
            expected: [
                "schedulerExtraArgs: leader-elect-lease-duration 10s must be longer than leader-elect-renew-deadline 10s",
            ],
        },
        {
            title: "the renew deadline leaves no time for a retry",
            given: { schedulerExtraArgs: { "leader-elect-retry-period": "8500ms" } },
            expected: [
                "schedulerExtraArgs: leader-elect-renew-deadline 10s must be longer than 1.2 times leader-elect-retry-period 8500ms",
            ],
        },
        {
            title: "a lease duration in microseconds is shorter than the renew deadline",
            given: { controllerManagerExtraArgs: { "leader-elect-lease-duration": "5000000us" } },
            expected: [
                "controllerManagerExtraArgs: leader-elect-lease-duration 5000000us must be longer than leader-elect-renew-deadline 10s",
            ],
        },
        {
            title: "a leader election duration has no unit",
            given: { schedulerExtraArgs: { "leader-elect-retry-period": 2 } },
            expected: [
                'schedulerExtraArgs: leader-elect-retry-period: "2" is not a duration; use a value such as 30s or 1h30m',
            ],
        },
        {
            title: "a component has no such flag",
            given: {
                apiServerExtraArgs: { "audit-log-max-age": "7", "Max-Requests-Inflight": "900" },
                etcdExtraArgs: { "leader-elect": "true" },
            },
            expected: [
                "apiServerExtraArgs: audit-log-max-age is not a flag of kube-apiserver; did you mean audit-log-maxage?",
                "apiServerExtraArgs: Max-Requests-Inflight is not a flag of kube-apiserver; did you mean max-requests-inflight?",
                "etcdExtraArgs: leader-elect is not a flag of etcd; see its command-line reference",
            ],
        },
        {
            title: "a flag is newer than the cluster's version",
            given: { kubernetesVersion: "1.36.4", controllerManagerExtraArgs: { "concurrent-disruption-syncs": "5" } },
            expected: [
                "controllerManagerExtraArgs: concurrent-disruption-syncs needs Kubernetes 1.37, and this cluster has 1.36.4",
            ],
        },
        {
            title: "a flag was removed in the cluster's version",
            given: { controllerManagerExtraArgs: { "concurrent-service-syncs": "1" } },
            expected: [
                "controllerManagerExtraArgs: concurrent-service-syncs was removed in Kubernetes 1.37; " +
                    "leave it out, because the cloud controller manager now handles LoadBalancer Services",
            ],
        },
        {
            title: "a value has more than one line",
            given: {
                apiServerExtraArgs: { "service-account-issuer": ["https://a", "https://b\r"], v: "4\n" },
                schedulerExtraArgs: { "tls-min-version": "VersionTLS13\u0000" },
                etcdExtraArgs: { cors: "a\nUser=root" },
            },
            expected: [
                'apiServerExtraArgs: service-account-issuer: "https://b\\r"',
                'apiServerExtraArgs: v: "4\\n"',
                'schedulerExtraArgs: tls-min-version: "VersionTLS13\\u0000"',
                'etcdExtraArgs: cors: "a\\nUser=root"',
            ].map((flag) => `${flag} contains a line break or another control character; remove it`),
        },
        {
            title: "a required admission plugin is disabled",
            given: {
                apiServerExtraArgs: {
                    "enable-admission-plugins": "AlwaysPullImages,EventRateLimit",
                    "disable-admission-plugins": ["ServiceAccount", "StorageObjectInUseProtection"],
                },
            },
            expected: [
                'apiServerExtraArgs: enable-admission-plugins: "AlwaysPullImages,EventRateLimit" lacks NodeRestriction, ' +
                    "so a kubelet could modify other nodes; write NodeRestriction,AlwaysPullImages,EventRateLimit",
                "apiServerExtraArgs: disable-admission-plugins: ServiceAccount must stay enabled; the cluster needs NodeRestriction " +
                    "to limit kubelets and ServiceAccount to give pods tokens, so do not list either in this flag",
            ],
        },
        {
            title: "the API server could not verify kubelet certificates",
            given: {
                apiServerExtraArgs: { "kubelet-certificate-authority": "/etc/kubernetes/pki/ca.crt" },
                patches: { "kubeletconfiguration.yaml": "tlsCertFile: /etc/own.crt" },
            },
            expected: [
                "apiServerExtraArgs: kubelet-certificate-authority would break kubectl logs and exec for kubelets whose " +
                    "certificates are not signed by the cluster CA; leave it out",
            ],
        },
        ...(
            [
                ["*", "bootstrapsigner, tokencleaner"],
                ["*,bootstrapsigner", "tokencleaner"],
                ["*,bootstrapsigner,token-cleaner-controller,-csrapproving", "csrapproving"],
                ["*,bootstrapsigner,tokencleaner,-node-ipam-controller", "nodeipam"],
                [
                    "bootstrapsigner,tokencleaner,deployment",
                    "csrapproving, csrsigning, nodeipam, nodelifecycle, root-ca-cert-publisher, serviceaccount, " +
                        "serviceaccount-token",
                ],
            ] as const
        ).map(([controllers, missing]) => ({
            title: `the controllers are ${controllers}`,
            given: { controllerManagerExtraArgs: { controllers } },
            expected: [
                `controllerManagerExtraArgs: controllers: "${controllers}" disables ${missing}, which the cluster needs; ` +
                    "start the list with *,bootstrapsigner,tokencleaner and add -NAME for each controller to disable",
            ],
        })),
        {
            title: "a flag would break a component's health check",
            given: {
                controllerManagerExtraArgs: { "secure-port": "0", "bind-address": "10.0.0.5" },
                schedulerExtraArgs: { "secure-port": "10260", "bind-address": "localhost" },
                etcdExtraArgs: { "listen-metrics-urls": "http://10.0.0.5:2381", "enable-grpc-gateway": false },
            },
            expected: [
                "controllerManagerExtraArgs: secure-port must not change, because kubeadm's health probes use this port; leave it out",
                'controllerManagerExtraArgs: bind-address: "10.0.0.5" would break the health check, which connects to 127.0.0.1; ' +
                    "use 127.0.0.1 or 0.0.0.0",
                "schedulerExtraArgs: secure-port must not change, because kubeadm's health probes use this port; leave it out",
                'schedulerExtraArgs: bind-address: "localhost" would break the health check, which connects to 127.0.0.1; ' +
                    "use 127.0.0.1 or 0.0.0.0",
                'etcdExtraArgs: listen-metrics-urls: "http://10.0.0.5:2381" would break etcd\'s health checks; ' +
                    "make http://127.0.0.1:2381 or http://0.0.0.0:2381 the first URL",
                "etcdExtraArgs: enable-grpc-gateway must stay true so `npm run status` can query etcd; leave it out",
            ],
        },
        {
            title: "etcd's quota is too small",
            given: { etcdExtraArgs: { "quota-backend-bytes": "8" } },
            expected: [
                "etcdExtraArgs: quota-backend-bytes: 8 bytes is too small: a full etcd rejects writes; " +
                    "use 134217728 or more (8 GiB is 8589934592)",
            ],
        },
        {
            title: "a value has the wrong type",
            given: {
                apiServerExtraArgs: {
                    "max-requests-inflight": "many",
                    "min-request-timeout": "1800.0",
                    "audit-log-maxage": "08",
                    "goaway-chance": "often",
                    profiling: "no",
                    "event-ttl": "1d",
                },
                etcdExtraArgs: { "quota-backend-bytes": ["1.5"] },
            },
            expected: [
                'apiServerExtraArgs: max-requests-inflight: "many" is not a whole number of at most 15 digits',
                'apiServerExtraArgs: min-request-timeout: "1800.0" is not a whole number of at most 15 digits',
                'apiServerExtraArgs: audit-log-maxage: "08" is not a whole number of at most 15 digits',
                'apiServerExtraArgs: goaway-chance: "often" is not a number',
                'apiServerExtraArgs: profiling: "no" is neither true nor false',
                'apiServerExtraArgs: event-ttl: "1d" is not a duration; use a value such as 30s or 1h30m',
                'etcdExtraArgs: quota-backend-bytes: "1.5" is not a whole number of at most 15 digits',
            ],
        },
    ];

    for (const { title, given, expected } of refused) {
        it(`are refused when ${title}`, () => {
            assert.deepEqual(problemsOf(given), expected);
        });
    }

    const accepted: { title: string; given: Record<string, unknown> }[] = [
        {
            title: "flags of etcd 3.6 are given to Kubernetes 1.36",
            given: { kubernetesVersion: "1.36.4", etcdExtraArgs: { "experimental-compaction-batch-limit": "100" } },
        },
        {
            title: "values have the right types",
            given: {
                kubernetesVersion: "1.36.4",
                apiServerExtraArgs: {
                    "enable-admission-plugins": "NodeRestriction,AlwaysPullImages",
                    "authorization-mode": "Node,RBAC,Webhook",
                    "authorization-webhook-config-file": "/etc/kubernetes/pki/webhook.yaml",
                    "goaway-chance": 0.001,
                    "event-ttl": "2h",
                    "max-requests-inflight": 800,
                    "max-mutating-requests-inflight": "0x190",
                    "audit-log-maxage": "+7",
                    "service-account-issuer": ["https://a", "https://b"],
                    profiling: false,
                },
                controllerManagerExtraArgs: {
                    "concurrent-service-syncs": 2,
                    "node-eviction-rate": "1e-1",
                    "terminated-pod-gc-threshold": -1,
                    v: 4,
                },
            },
        },
        {
            title: "the files are mounted in the static pod",
            given: {
                apiServerExtraArgs: {
                    "audit-log-path": "-",
                    "encryption-provider-config": "/etc/kubernetes/pki/encryption.yaml",
                    "oidc-issuer-url": "https://id.test",
                    "oidc-client-id": "k8s",
                    "oidc-ca-file": "/etc/ssl/certs/ca-certificates.crt",
                },
            },
        },
        {
            title: "they name a host file for external etcd",
            given: { etcd: "external", etcdExtraArgs: { "client-crl-file": "/etc/etcd/crl.pem" } },
        },
        {
            title: "an extra volume mounts the controller manager's files",
            given: {
                controllerManagerExtraArgs: { "tls-sni-cert-key": "/srv/a.crt,/srv/a.key" },
                extraVolumes: { controllerManager: [{ name: "srv", hostPath: "/srv", mountPath: "/srv" }] },
            },
        },
        {
            title: "a patch mounts the files in the static pod",
            given: {
                apiServerExtraArgs: { "audit-policy-file": "/etc/kubernetes/audit/policy.yaml" },
                patches: {
                    "kube-apiserver0+json.yaml":
                        "[{op: add, path: /spec/containers/0/volumeMounts/-, value: {name: a, mountPath: /etc/kubernetes/audit}}]",
                },
            },
        },
        {
            title: "all leader election durations are increased together",
            given: {
                controllerManagerExtraArgs: {
                    "leader-elect-lease-duration": "1m",
                    "leader-elect-renew-deadline": "40s",
                    "leader-elect-retry-period": "5s",
                },
            },
        },
    ];

    for (const { title, given } of accepted) {
        it(`are accepted when ${title}`, () => {
            assert.deepEqual(problemsOf(given), []);
        });
    }
});
