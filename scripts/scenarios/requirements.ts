/** The programs that scenarios run but do not install, each with where to get it. */
const requirements = [
    { program: "docker-registry", source: "Debian package", scenarios: ["closedNetwork", "ownSettings"] },
    { program: "skopeo", source: "Debian package", scenarios: ["closedNetwork", "ownSettings"] },
    { program: "promtool", source: "part of Prometheus", scenarios: ["repair"] },
    { program: "minio", source: "MinIO server", scenarios: ["s3", "loggedIn"] },
    { program: "mc", source: "MinIO client", scenarios: ["s3", "loggedIn"] },
];

/** Describes each program that one of the named scenarios needs and that is not installed. */
export function missingPrograms(names: readonly string[], isInstalled: (program: string) => boolean): string[] {
    return requirements.flatMap(({ program, source, scenarios }) => {
        const users = scenarios.filter((name) => names.includes(name));
        return users.length === 0 || isInstalled(program) ? [] : [`${program} (${source}), for ${users.join(" and ")}`];
    });
}
