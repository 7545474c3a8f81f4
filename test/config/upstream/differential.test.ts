import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../../../base/packageRoot";
import { kubernetesMinors } from "../../../base/kubernetes";
import { flagProblem } from "../../../config/rules/flags";
import { minorsWithTables } from "../../../config/tables/upstream";
import { problemsOf } from "../../support/configOf";
import { casesOf, recordOf } from "./cases";

/** The cases in which the preview deliberately differs from Kubernetes' validation, by reason. */
const differences: Readonly<Record<string, readonly string[]>> = {
    "accepted: the value is normalized before the component gets it": [
        'apiServerExtraArgs {"enable-admission-plugins":"NodeRestriction, PodNodeSelector"}',
        'kubelet {"maxPods":"50"}',
        'kubelet {"kubeReserved":{"cpu":1}}',
    ],
    "accepted: a rare flag with a grammar of its own is left to the component, and a failed change is rolled back": [
        'apiServerExtraArgs {"vmodule":"many"}',
    ],
    "accepted: with an emulated version, only the names of gates are checked": [
        'apiServerExtraArgs {"feature-gates":"UserNamespacesSupport=false","emulated-version":"1.35"}',
    ],
    "refused: the component starts, but the cluster breaks or loses its protection": [
        'apiServerExtraArgs {"anonymous-auth":"false"}',
        'apiServerExtraArgs {"enable-admission-plugins":"AlwaysPullImages"}',
        'kubelet {"cgroupDriver":"cgroupfs"}',
    ],
    "refused: the kubelet exits after its validation, when it starts the resource managers": [
        'kubelet {"cpuManagerPolicy":"static"}',
        'kubelet {"memoryManagerPolicy":"Static"}',
    ],
    "refused: kubeadm recognizes a flag only with dashes": ['apiServerExtraArgs {"max_requests_inflight":"800"}'],
};

const builtVersions = readdirSync(join(packageRoot, "offline", "modules")).flatMap(
    (name) => /(?<=^kubernetes-).*/.exec(name) ?? [],
);

describe("the checks, compared with Kubernetes' own validation", () => {
    it("have tables for exactly the supported minors", () => {
        assert.deepEqual(minorsWithTables(), Object.keys(kubernetesMinors));
    });

    for (const version of builtVersions) {
        const minor = version.split(".", 2).join(".");

        it(`have a verdict of ${minor} for each case; else run offline/generate-settings.sh`, () => {
            assert.deepEqual(
                verdictsOf(minor).map(({ text }) => text),
                casesOf(minor),
            );
        });

        it(`agree with ${version}, except for the listed differences`, () => {
            const differing = verdictsOf(minor).filter(({ text, accepted }) => accepted !== isAccepted(text, version));

            assert.deepEqual(differing.map(({ text }) => text).sort(), Object.values(differences).flat().sort());
        });
    }
});

function verdictsOf(minor: string): { text: string; accepted: boolean }[] {
    const lines = readFileSync(recordOf(minor), "utf8").trim().split("\n");
    return lines.map((line) => ({ text: line.replace(/^\w+ /, ""), accepted: line.startsWith("accepted") }));
}

function isAccepted(text: string, version: string): boolean {
    const [key = "", json = ""] = text.split(/ (.*)/);
    if (key === "kubeletExtraArgs") {
        const flags = Object.entries(JSON.parse(json) as Record<string, string>);
        return flags.every(
            ([flag, value]) => flagProblem("kubeletExtraArgs", flag, { [flag]: value }, version) === undefined,
        );
    }
    return problemsOf({ kubernetesVersion: version, [key]: json }).length === 0;
}
