/** A `##` section of the changelog. */
interface Section {
    readonly heading: string;
    readonly text: string;
}

/** The release notes: the text of the changelog's first section. */
export function releaseNotes(changelog: string): string {
    return `${sectionsOf(changelog)[0]?.text ?? ""}\n`;
}

/** Checks that the changelog begins with the version, its date and at least one entry. */
export function changelogProblems(changelog: string, { version, today }: { version: string; today: string }): string[] {
    const sections = sectionsOf(changelog);
    const own = sections.filter(({ heading }) => heading.split(" ")[0] === version);
    const wanted = `"## ${version} - ${today}"`;
    const [first] = sections;
    if (first?.heading === "Unreleased") {
        const repair =
            own.length > 0
                ? `move them to section ${version}, or raise the version in package.json`
                : `rename it to ${wanted}`;
        return [`"## Unreleased" has entries; ${repair}`];
    }
    if (first === undefined || first !== own[0]) {
        return [`the top section is not for ${version}; put the changes at the top, under ${wanted}`];
    }
    return [
        ...(own.length > 1 ? [`${version} has ${own.length} sections; merge them`] : []),
        ...(isDate(first.heading.replace(`${version} - `, ""))
            ? []
            : [`"## ${first.heading}" has no valid date; write ${wanted}`]),
        ...(hasEntries(first) ? [] : [`${version} has no entries; list the changes that users will notice`]),
    ];
}

/** Splits the changelog into sections, and drops an empty "Unreleased". */
function sectionsOf(changelog: string): Section[] {
    const [, ...parts] = changelog.split(/^## /m);
    return parts
        .map((part) => {
            const [heading = "", ...lines] = part.split("\n");
            return { heading: heading.trim(), text: lines.join("\n").trim() };
        })
        .filter((section) => section.heading !== "Unreleased" || hasEntries(section));
}

function hasEntries({ text }: Section): boolean {
    return /^[^#\s]/m.test(text);
}

function isDate(text: string): boolean {
    const day = new Date(text);
    return !Number.isNaN(day.getTime()) && day.toISOString().slice(0, 10) === text;
}
