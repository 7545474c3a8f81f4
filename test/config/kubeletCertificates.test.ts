import assert from "node:assert/strict";
import { setsServingCertificate } from "../../config/kubeletCertificates";

describe("setsServingCertificate", () => {
    const patches: Readonly<Record<string, boolean>> = {
        "tlsCertFile: /etc/kubelet.crt": true,
        "maxPods: 50\n---\ntlsPrivateKeyFile: /etc/kubelet.key": true,
        "tlsCertFile: null": true,
        '[{ "op": "remove", "path": "/tlsCertFile" }]': true,
        "serverTLSBootstrap: true": true,
        "serverTLSBootstrap: Yes": true,
        "rotateCertificates: &enabled true\nserverTLSBootstrap: *enabled": true,
        '[{ "op": "add", "path": "/serverTLSBootstrap", "value": true }]': true,
        "serverTLSBootstrap: false": false,
        "serverTLSBootstrap: off": false,
        '{ "serverTLSBootstrap": false }': false,
        '[{ "op": "add", "path": "/serverTLSBootstrap", "value": false }]': false,
        '[{ "op": "remove", "path": "/serverTLSBootstrap" }]': false,
        "# tlsCertFile: /etc/kubelet.crt\nmaxPods: 50": false,
        "maxPods: 50 # unrelated to serverTLSBootstrap": false,
        "maxPods: *undefined": false,
    };
    for (const [patch, expected] of Object.entries(patches)) {
        it(`is ${expected} for the patch ${JSON.stringify(patch)}`, () => {
            assert.equal(setsServingCertificate({}, { "kubeletconfiguration.yaml": patch }), expected);
        });
    }

    it("ignores patches for other targets", () => {
        assert.equal(setsServingCertificate({}, { "etcd.yaml": "tlsCertFile: /etc/etcd.crt" }), false);
    });
});
