import assert from "node:assert/strict";
import { configOf, problemsOf } from "../../support/configOf";

const flag = { "audit-policy-file": "/etc/kubernetes/files/audit.yaml" };
const files = { "audit.yaml": "kind: Policy" };

describe("controlPlaneFiles", () => {
    it("are mounted into components whose flags use them, from a host folder that depends on their content", () => {
        const folders = ["kind: Policy", "kind: Other"].map((text) => {
            const { patches } = configOf({ controlPlaneFiles: { "audit.yaml": text }, apiServerExtraArgs: flag });
            assert.deepEqual(Object.keys(patches), ["kube-apiserver-controlPlaneFiles.json"]);
            const { spec } = JSON.parse(Object.values(patches).join()) as { spec: Record<string, unknown[]> };
            assert.deepEqual(spec["containers"], [
                {
                    name: "kube-apiserver",
                    volumeMounts: [{ name: "control-plane-files", mountPath: "/etc/kubernetes/files", readOnly: true }],
                },
            ]);
            return JSON.stringify(spec["volumes"]);
        });

        assert.match(
            folders.join(),
            /"path":"\/etc\/kubernetes\/pulumi-kubeadm\/files\/[0-9a-f]{12}","type":"Directory"/,
        );
        assert.notEqual(folders[0], folders[1]);
    });

    it("are not mounted if no flag uses them", () => {
        assert.deepEqual(configOf({ controlPlaneFiles: files }).patches, {});
    });

    it("reserve their mount path only if there are any", () => {
        const volume = { name: "own", hostPath: "/etc/own", mountPath: "/etc/kubernetes/files/", readOnly: true };
        const own = { extraVolumes: { apiServer: [volume] }, apiServerExtraArgs: flag };

        assert.deepEqual(configOf(own).patches, {});
        assert.deepEqual(problemsOf({ ...own, controlPlaneFiles: files }), [
            "extraVolumes: apiServer: the name control-plane-files and the path /etc/kubernetes/files are reserved for controlPlaneFiles; " +
                "use another name and mountPath",
        ]);
    });

    it("are read-only, so they cannot be a log path", () => {
        const log = { "audit-log-path": "/etc/kubernetes/files/audit.yaml" };

        assert.deepEqual(problemsOf({ controlPlaneFiles: files, apiServerExtraArgs: log }), [
            "apiServerExtraArgs: audit-log-path: kube-apiserver cannot access the host path /etc/kubernetes/files/audit.yaml, which is not mounted; " +
                "mount the file's folder with extraVolumes.apiServer",
        ]);
    });

    it("are refused when a flag names a file that is not among them", () => {
        const other = { "audit-policy-file": "/etc/kubernetes/files/audit.yml" };

        assert.deepEqual(problemsOf({ controlPlaneFiles: files, apiServerExtraArgs: flag }), []);
        assert.deepEqual(problemsOf({ controlPlaneFiles: files, apiServerExtraArgs: other }), [
            "apiServerExtraArgs: audit-policy-file: kube-apiserver cannot access the host path /etc/kubernetes/files/audit.yml, which is not mounted; " +
                "add the file to controlPlaneFiles and use /etc/kubernetes/files/NAME, or mount the file's folder with extraVolumes.apiServer",
        ]);
    });

    it("have names without folders", () => {
        assert.deepEqual(problemsOf({ controlPlaneFiles: { "audit/policy.yaml": "" } }), [
            'controlPlaneFiles: "audit/policy.yaml" is not a valid file name; use a name like audit-policy.yaml',
        ]);
    });
});
