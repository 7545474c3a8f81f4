import { yamlDocument } from "../base/yamlDocument";
import type { ClusterConfig } from "./clusterConfig";
import { areKubeletsVerifiable } from "./kubeletCertificates";
import { filesFolder, withApiServerVolume } from "./staticPodFiles";

/** Those of TLS 1.2 with forward secrecy and authenticated encryption. TLS 1.3 has no others. */
const cipherSuites = ["AES_128_GCM_SHA256", "AES_256_GCM_SHA384"].flatMap((cipher) =>
    ["ECDSA", "RSA"].map((key) => `TLS_ECDHE_${key}_WITH_${cipher}`),
);
const tlsMinVersion = "VersionTLS12";
const ofAllComponents = {
    profiling: "false",
    "tls-cipher-suites": cipherSuites.join(","),
    "tls-min-version": tlsMinVersion,
};

const auditFolder = "/var/log/kubernetes/audit";
const auditFile = "hardened-audit-policy.yaml";
const admissionFile = "hardened-admission.yaml";

/** Who did what, without health checks and heartbeats. Only changes of rights are logged with their content, which has no secret. */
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
                // Without the warning, a Deployment whose pods are refused is taken in silence.
                defaults: { enforce: "baseline", warn: "baseline", audit: "restricted" },
                exemptions: { namespaces: ["kube-system"] },
            },
        },
    ],
};

/** The configuration with the settings that `hardened` stands for. What the user has set stays. */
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
            ...ofAllComponents,
            "terminated-pod-gc-threshold": "1000",
            ...config.controllerManagerExtraArgs,
        },
        schedulerExtraArgs: { ...ofAllComponents, ...config.schedulerExtraArgs },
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

/** Whether the API servers have this file's defaults for Pod Security. */
export function enforcesBaseline({ apiServerExtraArgs }: Pick<ClusterConfig, "apiServerExtraArgs">): boolean {
    return apiServerExtraArgs["admission-control-config-file"] === `${filesFolder}/${admissionFile}`;
}

function apiServerFlags(config: ClusterConfig): Record<string, string> {
    return {
        ...ofAllComponents,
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
