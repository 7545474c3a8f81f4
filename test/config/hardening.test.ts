import assert from "node:assert/strict";
import { configOf, problemsOf } from "../support/configOf";

const ownKeys = {
    controlPlaneFiles: { "keys.yaml": "text" },
    apiServerExtraArgs: { "encryption-provider-config": "/etc/kubernetes/files/keys.yaml" },
};

describe("hardened", () => {
    it("changes nothing when it is false", () => {
        assert.deepEqual(configOf({ hardened: false }), { ...configOf({}), hardened: false });
    });

    for (const kubernetesVersion of ["1.35.5", "1.36.4", "1.37.1"]) {
        it(`sets only flags, files and fields that are valid for ${kubernetesVersion}`, () => {
            assert.deepEqual(problemsOf({ hardened: true, kubernetesVersion }), []);
        });
    }

    it("is overridden by the user's flags, files and fields", () => {
        const config = configOf({
            hardened: true,
            apiServerExtraArgs: { "audit-log-path": "-" },
            schedulerExtraArgs: { profiling: true },
            controlPlaneFiles: { "hardened-audit-policy.yaml": "mine" },
            kubelet: { podPidsLimit: 99 },
        });

        assert.equal(config.apiServerExtraArgs["audit-log-path"], "-");
        assert.deepEqual(
            config.extraVolumes.apiServer?.map(({ name }) => name),
            ["encryption-keys"],
        );
        assert.deepEqual([config.schedulerExtraArgs.profiling, config.apiServerExtraArgs.profiling], ["true", "false"]);
        assert.equal(config.controlPlaneFiles["hardened-audit-policy.yaml"], "mine");
        assert.equal(config.kubelet.podPidsLimit, 99);
    });

    it("verifies kubelet certificates only if the program signs all of them", () => {
        const authorities = [{}, { "kubeletconfiguration.yaml": "tlsCertFile: /etc/own.crt" }].map(
            (patches) => configOf({ hardened: true, patches }).apiServerExtraArgs["kubelet-certificate-authority"],
        );

        assert.deepEqual(authorities, ["/etc/kubernetes/pki/ca.crt", undefined]);
    });
});

describe("encryptionKeyVersion", () => {
    const own = "/etc/kubernetes/pulumi-kubeadm-encryption/config.yaml";
    for (const [given, expected] of [
        [{}, [undefined, undefined]],
        [{ encryptionKeyVersion: 2 }, [2, own]],
        [{ hardened: true }, [1, own]],
        [{ hardened: true, encryptionKeyVersion: 0 }, [0, undefined]],
        [{ hardened: true, ...ownKeys }, [undefined, "/etc/kubernetes/files/keys.yaml"]],
    ] as const) {
        it(`is ${String(expected[0])} with ${JSON.stringify(given)}`, () => {
            const { encryptionKeyVersion, apiServerExtraArgs } = configOf(given);

            assert.deepEqual([encryptionKeyVersion, apiServerExtraArgs["encryption-provider-config"]], expected);
        });
    }

    it("is refused if it looks like a year", () => {
        assert.deepEqual(problemsOf({ encryptionKeyVersion: 2026 }), [
            "encryptionKeyVersion: 2026 is not between 0 and 1000; begin with 1, and add 1 for each new key",
        ]);
    });

    it("is refused together with the user's own encryption keys", () => {
        assert.deepEqual(problemsOf({ encryptionKeyVersion: 1, ...ownKeys }), [
            "apiServerExtraArgs: encryption-provider-config is set automatically when encryptionKeyVersion is 1; " +
                "leave it out, or set encryptionKeyVersion to 0 to configure encryption yourself",
        ]);
    });
});
