import { mapWith, type Reader, textMap } from "./readers";

const places = ["global", "defaults", "frontend", "backend", "sections"] as const;

/**
 * Extra lines for haproxy.cfg, by section. `frontend` and `backend` extend the sections that proxy the Kubernetes API.
 * `sections` adds entirely new sections.
 */
export type HaproxySettings = Readonly<Partial<Record<(typeof places)[number], string>>>;

/** Parses a map whose keys are haproxy.cfg sections and whose values are the lines to add. */
export const haproxy: Reader<HaproxySettings> = (value) => textMap(mapWith("the valid sections are", places, value));
