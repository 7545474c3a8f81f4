import assert from "node:assert/strict";
import { defaultKubernetes, kubernetesMinors } from "../../../base/kubernetes";
import { problemsOf } from "../../support/configOf";

const supported = Object.keys(kubernetesMinors).join(", ");

describe("the Kubernetes version", () => {
    const refused: { title: string; given: Record<string, unknown>; expected: string[] }[] = [
        {
            title: "it has no patch number",
            given: { kubernetesVersion: "1.37" },
            expected: [
                `kubernetesVersion: "1.37" is not a full version (major.minor.patch); use a version such as ${defaultKubernetes}`,
            ],
        },
        {
            title: "the patch is a wildcard",
            given: { kubernetesVersion: "v1.37.x" },
            expected: [
                `kubernetesVersion: "1.37.x" is not a full version (major.minor.patch); use a version such as ${defaultKubernetes}`,
            ],
        },
        {
            title: "the version is too old",
            given: { kubernetesVersion: "1.34.9" },
            expected: [
                `kubernetesVersion: 1.34.9 is not supported; use ${supported}, for example ${defaultKubernetes}`,
            ],
        },
        {
            title: "the version is too new",
            given: { kubernetesVersion: "1.99.0" },
            expected: [
                `kubernetesVersion: 1.99.0 is not supported; use ${supported}, for example ${defaultKubernetes}`,
            ],
        },
        {
            title: "init of that version may hang behind a load balancer",
            given: { kubernetesVersion: "1.35.4" },
            expected: [
                "kubernetesVersion: 1.35.4 can cause kubeadm init to fail behind a load balancer " +
                    "(kubernetes/kubernetes#138449); use 1.35.5 or newer",
            ],
        },
    ];

    for (const { title, given, expected } of refused) {
        it(`is refused when ${title}`, () => {
            assert.deepEqual(problemsOf(given), expected);
        });
    }

    const accepted: { title: string; given: Record<string, unknown> }[] = [
        { title: "it is the oldest good patch of 1.35", given: { kubernetesVersion: "1.35.5" } },
        { title: "it is the oldest good patch of 1.36", given: { kubernetesVersion: "1.36.1" } },
        { title: "it is a release candidate", given: { kubernetesVersion: "v1.38.0-rc.0" } },
    ];

    for (const { title, given } of accepted) {
        it(`is accepted when ${title}`, () => {
            assert.deepEqual(problemsOf(given), []);
        });
    }
});
