import type { ClusterConfig } from "../clusterConfig";
import { loadBalancer } from "../../base/machinesInFront";
import type { PlatformTraits } from "../platformTraits";

/** Names of the haproxy.cfg sections that this program generates. */
const generatedSections = ["kubernetes", "control-planes", "statistics"];

/** Keywords that start a section. https://docs.haproxy.org/3.0/configuration.html */
const headings = [
    "backend",
    "cache",
    "crt-store",
    "defaults",
    "fcgi-app",
    "frontend",
    "global",
    "http-errors",
    "listen",
    "log-forward",
    "mailers",
    "peers",
    "program",
    "resolvers",
    "ring",
    "traces",
    "userlist",
];

/**
 * Validates the user's extra haproxy.cfg lines: the cluster must run HAProxy, and only `sections` may contain section
 * headers. HAProxy checks the syntax later.
 */
export function haproxyRules(config: ClusterConfig, platform: PlatformTraits): string[] {
    const { sections, ...lines } = config.haproxy;
    if (Object.keys(config.haproxy).length > 0 && !platform.machinesInFront(config).includes(loadBalancer)) {
        return ["haproxy: this cluster has no managed HAProxy; remove this key, and configure your own load balancer"];
    }
    return [
        ...Object.entries(lines).flatMap(([place, text]) =>
            wordsOf(text)
                .filter(([word = ""]) => headings.includes(word))
                .map(
                    (words) =>
                        `haproxy: ${place}: "${words.join(" ")}" is a section header; move it to haproxy.sections`,
                ),
        ),
        ...sectionProblems(wordsOf(sections ?? "")),
    ];
}

function sectionProblems(lines: readonly string[][]): string[] {
    const [first] = lines;
    return [
        ...(first === undefined || headings.includes(first[0] ?? "")
            ? []
            : [
                  `haproxy: sections: the first line, "${first.join(" ")}", is not a section header; ` +
                      'begin with a header such as "frontend metrics"',
              ]),
        ...lines
            .filter(([word = "", name = ""]) => headings.includes(word) && generatedSections.includes(name))
            .map(
                (words) =>
                    `haproxy: sections: ${words.join(" ")} is already in the generated haproxy.cfg; use another name`,
            ),
    ];
}

/** Splits each non-empty line into words, ignoring comments. */
function wordsOf(text: string): string[][] {
    return text
        .split("\n")
        .map((line) => line.replace(/#.*/, "").trim())
        .filter((line) => line !== "")
        .map((line) => line.split(/\s+/));
}
