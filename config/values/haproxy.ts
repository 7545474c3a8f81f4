import { objectOf } from "./objects";
import { type Reader, text } from "./readers";

const places = ["global", "defaults", "frontend", "backend", "sections"] as const;

/**
 * Extra lines for haproxy.cfg, by section. `frontend` and `backend` extend the sections that proxy the Kubernetes API.
 * `sections` adds entirely new sections.
 */
export type HaproxySettings = Readonly<Partial<Record<(typeof places)[number], string>>>;

/** Parses a map whose keys are haproxy.cfg sections and whose values are the lines to add. */
export const haproxy: Reader<HaproxySettings> = objectOf(
    "the valid sections are",
    Object.fromEntries(places.map((place) => [place, text] as const)),
);
