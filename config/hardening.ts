import { yamlDocument } from "../base/yamlDocument";
import type { ClusterConfig } from "./clusterConfig";
import { areKubeletsVerifiable } from "./kubeletCertificates";
import { filesFolder, withApiServerVolume } from "./staticPodFiles";

/** TLS 1.2 cipher suites with forward secrecy and authenticated encryption. All TLS 1.3 suites have both. */
const cipherSuites = ["AES_128_GCM_SHA256", "AES_256_GCM_SHA384"].flatMap((cipher) =>
    ["ECDSA", "RSA"].map((key) => `TLS_ECDHE_${key}_WITH_${cipher}`),
);
const tlsMinVersion = "VersionTLS12";
const commonFlags = {
    profiling: "false",
    "tls-cipher-suites": cipherSuites.join(","),
    "tls-min-version": tlsMinVersion,
};

const auditFolder = "/var/log/kubernetes/audit";
const auditFile = "hardened-audit-policy.yaml";
const admissionFile = "hardened-admission.yaml";

/**
 * The audit policy that `hardened: true` enables. It logs the metadata of every request except health checks and lease
 * renewals. Request bodies are logged only for RBAC changes, which contain no secrets.
 */
const auditPolicy = {
    apiVersion: "audit.k8s.io/v1",
    kind: "Policy",
    omitStages: ["RequestReceived"],
    omitManagedFields: true,
    rules: [
        { level: "None", nonResourceURLs: ["/healthz*", "/livez*", "/readyz*", "/version"] },
        {
            level: "None",
            verbs: ["get", "update"],
            namespaces: ["kube-node-lease", "kube-system"],
            resources: [{ group: "coordination.k8s.io", resources: ["leases"] }],
        },
        {
            level: "Request",
            verbs: ["create", "update", "patch", "delete", "deletecollection"],
            resources: [{ group: "rbac.authorization.k8s.io" }],
        },
        { level: "Metadata" },
    ],
};

const admission = {
    apiVersion: "apiserver.config.k8s.io/v1",
    kind: "AdmissionConfiguration",
    plugins: [
        {
            name: "PodSecurity",
            configuration: {
                apiVersion: "pod-security.admission.config.k8s.io/v1",
                kind: "PodSecurityConfiguration",
                // Set `warn` too. With only `enforce`, a Deployment is accepted silently and its pods are then
                // rejected.
                defaults: { enforce: "baseline", warn: "baseline", audit: "restricted" },
                exemptions: { namespaces: ["kube-system"] },
            },
        },
    ],
};

/** Adds the settings that `hardened: true` implies. The user's own settings take precedence. */
export function withHardening(config: ClusterConfig): ClusterConfig {
    if (config.hardened !== true) {
        return config;
    }
    const given = config.apiServerExtraArgs;
    return {
        ...("encryption-provider-config" in given ? {} : { encryptionKeyVersion: 1 }),
        ...config,
        apiServerExtraArgs: { ...apiServerFlags(config), ...given },
        controllerManagerExtraArgs: {
            ...commonFlags,
            "terminated-pod-gc-threshold": "1000",
            ...config.controllerManagerExtraArgs,
        },
        schedulerExtraArgs: { ...commonFlags, ...config.schedulerExtraArgs },
        controlPlaneFiles: {
            [auditFile]: yamlDocument(auditPolicy),
            [admissionFile]: yamlDocument(admission),
            ...config.controlPlaneFiles,
        },
        extraVolumes:
            "audit-log-path" in given
                ? config.extraVolumes
                : withApiServerVolume(config.extraVolumes, {
                      name: "hardened-audit",
                      folder: auditFolder,
                      readOnly: false,
                  }),
        kubelet: { podPidsLimit: 16384, tlsCipherSuites: cipherSuites, tlsMinVersion, ...config.kubelet },
    };
}

/** Whether the API servers use the Pod Security admission config that `hardened` provides. */
export function enforcesBaseline({ apiServerExtraArgs }: Pick<ClusterConfig, "apiServerExtraArgs">): boolean {
    return apiServerExtraArgs["admission-control-config-file"] === `${filesFolder}/${admissionFile}`;
}

function apiServerFlags(config: ClusterConfig): Record<string, string> {
    return {
        ...commonFlags,
        "admission-control-config-file": `${filesFolder}/${admissionFile}`,
        "audit-log-maxage": "30",
        "audit-log-maxbackup": "10",
        "audit-log-maxsize": "100",
        "audit-log-path": `${auditFolder}/audit.log`,
        "audit-policy-file": `${filesFolder}/${auditFile}`,
        "enable-admission-plugins": "NodeRestriction,DenyServiceExternalIPs",
        "service-account-extend-token-expiration": "false",
        ...(areKubeletsVerifiable(config) ? { "kubelet-certificate-authority": "/etc/kubernetes/pki/ca.crt" } : {}),
    };
}
