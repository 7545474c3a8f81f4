import type { CiliumChart } from "../../base/cilium";
import { type Reader, word } from "./readers";
import { compareVersions, parseVersion } from "./version";

/** The oldest chart version that this program's Helm values were checked against. */
const oldest = "1.19.0";

/** Parses `VERSION@sha256:DIGEST`. */
export const ciliumChart: Reader<CiliumChart> = (value) => {
    const [, version = "", sha256 = ""] = /^v?(.+)@(?:sha256:)?([0-9a-f]{64})$/.exec(word(value).toLowerCase()) ?? [];
    if (parseVersion(version) === undefined || version.includes("-")) {
        throw new Error(
            `${JSON.stringify(value)} is not VERSION@sha256:DIGEST; copy the chart's version and digest from https://helm.cilium.io/index.yaml`,
        );
    }
    if (compareVersions(version, oldest) < 0) {
        throw new Error(`${version} is too old; use ${oldest} or newer`);
    }
    return { version, sha256 };
};
