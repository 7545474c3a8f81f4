// Adds a Kubernetes version to base/kubernetes.ts and the docs, and prints the matching etcd and CoreDNS versions.
// add-kubernetes.sh runs this script and saves the output for the offline build.
import { readFileSync, writeFileSync } from "node:fs";
import { defaultKubernetes, findMinor, kubernetesMinors, minorOf } from "../../base/kubernetes";
import { messageOf } from "../../config/values/readers";
import { compareVersions } from "../../config/values/version";
import { recordFor } from "./recordFor";

function main([version = "", constantsFile = ""]: readonly string[]): void {
    const minor = minorOf(version);
    const record = recordFor(version, readFileSync(constantsFile, "utf8"), kubernetesMinors);
    if (findMinor(version) === undefined) {
        const fields = Object.entries(record).map(([name, value]) => `        ${name}: ${JSON.stringify(value)},\n`);
        edit("base/kubernetes.ts", /^(?=\};)/m, `    "${minor}": {\n${fields.join("")}    },\n`);
        edit(
            "docs/tasks/upgrade.md",
            /^(?=\| 1\.\d+ )/m,
            `| ${minor} | ${minor}.0 | ${record.endOfLife} (expected) |\n`,
        );
    } else if (minor === minorOf(defaultKubernetes) && compareVersions(version, defaultKubernetes) > 0) {
        edit("base/kubernetes.ts", /(?<=defaultKubernetes = ")[^"]+/, version);
    }
    process.stdout.write(`etcd-${record.etcdRelease} coredns-${record.corednsImage.slice(1)} ${record.etcdImage}\n`);
}

function edit(file: string, place: RegExp, text: string): void {
    const before = readFileSync(file, "utf8");
    if (!place.test(before)) {
        throw new Error(`cannot edit ${file}: nothing matches ${String(place)}`);
    }
    writeFileSync(file, before.replace(place, text));
}

try {
    main(process.argv.slice(2));
} catch (error) {
    process.stderr.write(`${messageOf(error)}\n`);
    process.exitCode = 1;
}
