import type { Candidate } from "../../scripts/release/candidate";

/** A commit that can be released as 1.2.0, with optional overrides. */
export function candidate(given: Partial<Candidate> = {}): Candidate {
    const { version = "1.2.0" } = given;
    return {
        name: "pulumi-kubeadm",
        version,
        isPrivate: true,
        otherVersions: { "package-lock.json": version },
        changelog: `# Changelog\n\n## ${version} - 2026-05-01\n\n- Pools.\n`,
        today: "2026-05-04",
        commit: "a".repeat(40),
        changed: [],
        taggedCommit: undefined,
        earlierTags: [],
        remote: { name: "origin", url: "https://git.example.com/cluster.git" },
        tracked: ["LICENSE", "README.md", "base/names.ts", "base/ports.ts", "config.ts", "docs/aws.md"],
        untested: [],
        promised: ["base", "config.ts"],
        ...given,
    };
}
