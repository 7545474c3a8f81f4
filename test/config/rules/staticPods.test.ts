import assert from "node:assert/strict";
import { configOf, problemsOf } from "../../support/configOf";

const audit = { name: "audit", hostPath: "/srv/audit", mountPath: "/etc/kubernetes/audit" };

describe("volumes and variables of static pods", () => {
    it("are read per component, with defaults for omitted volume fields", () => {
        const config = configOf({
            extraVolumes: {
                apiServer: [audit, { ...audit, name: "b", mountPath: "/b", readOnly: true, pathType: "File" }],
            },
            extraEnvs: { scheduler: { GOGC: 90 } },
        });

        assert.deepEqual(config.extraVolumes, {
            apiServer: [
                { ...audit, readOnly: false, pathType: "" },
                { ...audit, name: "b", mountPath: "/b", readOnly: true, pathType: "File" },
            ],
        });
        assert.deepEqual(config.extraEnvs, { scheduler: { GOGC: "90" } });
    });

    it("are empty by default", () => {
        const { extraVolumes, extraEnvs } = configOf({});

        assert.deepEqual([extraVolumes, extraEnvs], [{}, {}]);
    });

    const mounts: { title: string; given: unknown; expected: string }[] = [
        {
            title: "a value that is not a list",
            given: audit,
            expected:
                "extraVolumes: apiServer: " +
                `${JSON.stringify(audit)} is not a list; for example extraVolumes: {apiServer: [{name: audit, hostPath: /srv/audit, mountPath: /srv/audit}]}`,
        },
        {
            title: "an unknown field",
            given: [{ ...audit, readonly: true }],
            expected:
                'extraVolumes: apiServer: "readonly" is not known; a volume has name, hostPath, mountPath, readOnly, pathType',
        },
        {
            title: "a volume without a name",
            given: [{ hostPath: "/srv", mountPath: "/srv" }],
            expected:
                "extraVolumes: apiServer: name is missing; " +
                "for example {name: audit, hostPath: /etc/kubernetes/audit, mountPath: /etc/kubernetes/audit, readOnly: true}",
        },
        {
            title: "a name that is not a DNS label",
            given: [{ ...audit, name: "Audit" }],
            expected: 'extraVolumes: apiServer: "Audit" is not a DNS label; use a name such as audit',
        },
        {
            title: "a volume name that kubeadm uses",
            given: [{ ...audit, name: "k8s-certs" }],
            expected: "extraVolumes: apiServer: k8s-certs is a volume name that kubeadm uses; use another name",
        },
        {
            title: "a mountPath that kubeadm uses",
            given: [{ ...audit, mountPath: "/etc/kubernetes/pki" }],
            expected:
                "extraVolumes: apiServer: audit: kubeadm mounts /etc/kubernetes/pki itself; give another mountPath",
        },
        {
            title: "another spelling of a mountPath that kubeadm uses",
            given: [{ ...audit, mountPath: "/etc//kubernetes/./pki/" }],
            expected:
                "extraVolumes: apiServer: audit: kubeadm mounts /etc//kubernetes/./pki/ itself; give another mountPath",
        },
        {
            title: "a hostPath that contains ..",
            given: [{ ...audit, hostPath: "/srv/../audit" }],
            expected: 'extraVolumes: apiServer: audit: "/srv/../audit" contains a parent reference (..); write /audit',
        },
        {
            title: "a mountPath that contains ..",
            given: [{ ...audit, mountPath: "/etc/kubernetes/audit/.." }],
            expected:
                'extraVolumes: apiServer: audit: "/etc/kubernetes/audit/.." contains a parent reference (..); write /etc/kubernetes',
        },
        {
            title: "a relative path",
            given: [{ ...audit, hostPath: "srv/audit" }],
            expected:
                'extraVolumes: apiServer: audit: "srv/audit" is not an absolute path; use a path such as /etc/kubernetes/audit',
        },
        {
            title: "an unknown pathType",
            given: [{ ...audit, pathType: "Folder" }],
            expected:
                'extraVolumes: apiServer: audit: pathType "Folder" is not known; ' +
                "use DirectoryOrCreate, Directory, FileOrCreate, File, Socket, CharDevice, BlockDevice",
        },
        {
            title: "two volumes with the same mountPath",
            given: [audit, { ...audit, name: "b", mountPath: "/etc/kubernetes/audit/" }],
            expected: "extraVolumes: apiServer: mountPath /etc/kubernetes/audit is given more than once",
        },
    ];

    mounts.forEach(({ title, given, expected }) => {
        it(`refuse ${title}`, () => {
            assert.deepEqual(problemsOf({ extraVolumes: { apiServer: given } }), [expected]);
        });
    });

    it("refuse a component that is not a control plane static pod", () => {
        assert.deepEqual(problemsOf({ extraVolumes: { kubelet: [] }, extraEnvs: { apiserver: {} } }), [
            'extraVolumes: "kubelet" is not known; static pods are apiServer, controllerManager, scheduler',
            'extraEnvs: "apiserver" is not known; static pods are apiServer, controllerManager, scheduler',
        ]);
    });

    it("refuse an invalid variable name", () => {
        assert.deepEqual(problemsOf({ extraEnvs: { apiServer: { "A=B": "c" } } }), [
            'extraEnvs: apiServer: "A=B" is not a valid variable name; use one like HTTPS_PROXY',
        ]);
    });

    it("require NO_PROXY with HTTPS_PROXY", () => {
        const proxy = { HTTPS_PROXY: "http://proxy.example.com:3128" };

        assert.deepEqual(problemsOf({ extraEnvs: { apiServer: { ...proxy, NO_PROXY: "10.0.0.0/8,.svc" } } }), []);
        assert.deepEqual(problemsOf({ extraEnvs: { apiServer: proxy } }), [
            "extraEnvs: apiServer: HTTPS_PROXY would also apply to traffic bound for nodes, pods and Services; " +
                "add NO_PROXY with 10.244.0.0/16,10.96.0.0/12,.svc,.cluster.local and the CIDR of the node network",
        ]);
    });

    it("may use a path that kubeadm mounts only into other components", () => {
        const pki = { name: "pki", hostPath: "/etc/kubernetes/pki", mountPath: "/etc/kubernetes/pki", readOnly: true };

        assert.deepEqual(problemsOf({ extraVolumes: { scheduler: [pki] } }), []);
    });

    it("let a flag name a file in a mounted volume", () => {
        const apiServerExtraArgs = { "audit-policy-file": "/etc/kubernetes/audit/policy.yaml" };
        const slashed = { ...audit, mountPath: "/etc/kubernetes/audit/" };

        assert.deepEqual(problemsOf({ apiServerExtraArgs, extraVolumes: { apiServer: [audit] } }), []);
        assert.deepEqual(problemsOf({ apiServerExtraArgs, extraVolumes: { apiServer: [slashed] } }), []);
        assert.deepEqual(problemsOf({ apiServerExtraArgs, extraVolumes: { scheduler: [audit] } }), [
            "apiServerExtraArgs: audit-policy-file: kube-apiserver cannot access the host path /etc/kubernetes/audit/policy.yaml, which is not mounted; " +
                "add the file to controlPlaneFiles and use /etc/kubernetes/files/NAME, or mount the file's folder with extraVolumes.apiServer",
        ]);
    });
});
