const number = "(0|[1-9][0-9]*)";
const pattern = new RegExp(`^${number}\\.${number}\\.${number}(-(alpha|beta|rc)\\.${number})?$`);

/** Whether a string has the form 1.2.3, optionally followed by -alpha.N, -beta.N or -rc.N, as in Kubernetes. */
export function isVersion(text: string): boolean {
    return pattern.test(text);
}

/** Whether a version is an alpha, a beta or a release candidate. */
export function isPrerelease(version: string): boolean {
    return version.includes("-");
}
