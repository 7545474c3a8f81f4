const stages = ["alpha", "beta", "rc"];
const number = "(0|[1-9][0-9]*)";
const pattern = new RegExp(`^${number}\\.${number}\\.${number}(?:-(${stages.join("|")})\\.${number})?$`);

/** Whether it is a semantic version as Kubernetes has them: 1.2.3, or 1.2.3-rc.1 with alpha, beta or rc. */
export function isVersion(text: string): boolean {
    return pattern.test(text);
}

/** Whether it is an alpha, a beta or a release candidate. */
export function isPrerelease(version: string): boolean {
    return version.includes("-");
}

/** Sorts versions, the oldest first. */
export function byAge(one: string, other: string): number {
    const differences = ranksOf(one).map((rank, index) => rank - (ranksOf(other)[index] ?? 0));
    return differences.find((difference) => difference !== 0) ?? 0;
}

function ranksOf(version: string): number[] {
    const [, major, minor, patch, stage, count = 0] = pattern.exec(version) ?? [];
    return [major, minor, patch, stage === undefined ? stages.length : stages.indexOf(stage), count].map(Number);
}
