import { didYouMean } from "../../base/names";
import { imageRepositories, type Overrides, programNames } from "../../base/overrides";
import { anyMap, type Json, quoted, readEach, readItem, word } from "./readers";
import { bareVersion, compareVersions } from "./version";

const names = [...programNames, ...Object.keys(imageRepositories)];

/** The oldest versions that understand the configuration and the flags that we give them. */
const oldest: Readonly<Record<string, string>> = { containerd: "2.1.0", helm: "4.0.0" };

/** Software whose version another key sets. */
const otherKeys = [
    [/^(kube(rnetes|adm|let|ctl)|pause)$/, "kubernetesVersion"],
    [/^(coredns|kube-(apiserver|controller-manager|scheduler|proxy))$/, "kubernetesVersion, or an image in patches"],
    [/^cilium$/, "ciliumChart"],
] as const;

/** Parses the config key `software`, and normalizes its values. */
export function softwareOverrides(value: Json): Overrides {
    const entries = Object.entries(anyMap(value)).filter(([, item]) => item !== null);
    return Object.fromEntries(
        readEach(entries, ([name, item]) => [name, readItem(name, item, () => override(name, item))]),
    );
}

function override(name: string, value: Json): string {
    if (!names.includes(name)) {
        const [, key] = otherKeys.find(([pattern]) => pattern.test(name)) ?? [];
        const hint = key === undefined ? didYouMean(name, names, `use ${names.join(", ")}`) : `use ${key}`;
        throw new Error(`cannot be set here; ${hint}`);
    }
    const isProgram = programNames.includes(name);
    const [typed = "", ...pins] = (typeof value === "string" ? word(value) : "").toLowerCase().split(/\s*@\s*/);
    const version = bareVersion(name === "etcd" ? typed.replace(/-0$/, "") : typed);
    if (!(isProgram ? /^\d+\.\d+\.\d+$/ : /^\d+\.\d+\.\d+(-[\w.-]+)?$/).test(version)) {
        throw new Error(`${quoted(value)} is not a full version; use the form 1.2.3, or 1.2.3@sha256:CHECKSUM`);
    }
    const allowed = isProgram ? ["", "sha256", "amd64", "arm64", "amd64,arm64"] : ["", "sha256"];
    if (
        !allowed.includes(
            pins
                .sort()
                .map((pin) => /^(\w+):[0-9a-f]{64}$/.exec(pin)?.[1] ?? "?")
                .join(),
        )
    ) {
        const ofBoth = isProgram ? `, or ${version}@amd64:CHECKSUM@arm64:CHECKSUM` : "";
        throw new Error(
            `${quoted(value)} has no valid checksum of 64 hex digits; use ${version}@sha256:CHECKSUM${ofBoth}`,
        );
    }
    if (compareVersions(version, oldest[name] ?? version) < 0) {
        throw new Error(`${version} is too old; use ${oldest[name] ?? ""} or newer`);
    }
    return [version, ...pins].join("@");
}
