/** The result of one conformance test (a Ginkgo spec). */
export interface Result {
    readonly name: string;
    /** Whether the spec must run alone. */
    readonly isSerial: boolean;
    readonly seconds: number;
    /** The failure message, if the spec did not pass. */
    readonly failure?: string;
}

/** The fields of Ginkgo's types.SpecReport that are used. */
interface SpecReport {
    readonly ContainerHierarchyTexts: readonly string[] | null;
    readonly LeafNodeText: string;
    readonly LeafNodeType: string;
    readonly State: string;
    readonly RunTime: number;
    readonly Failure?: { readonly Message: string };
}

/**
 * The maximum number of specs in one batch. Results are saved after each batch.
 * A parallel batch ends with minutes of waiting for its slowest spec, so a few large batches are faster than many small
 * ones.
 */
const specsInPart = { parallel: 200, serial: 10 };

/**
 * The finished specs in Ginkgo's JSON report. A spec that skips itself while running counts as failed, because
 * conformance requires every spec to pass.
 */
export function resultsIn(json: string): Result[] {
    const suites = JSON.parse(json) as readonly { readonly SpecReports: readonly SpecReport[] | null }[];
    return suites
        .flatMap(({ SpecReports }) => SpecReports ?? [])
        .filter(({ LeafNodeType, State }) => LeafNodeType === "It" && State !== "interrupted")
        .filter(({ State, Failure }) => State === "passed" || Failure !== undefined)
        .map(({ ContainerHierarchyTexts, LeafNodeText, State, RunTime, Failure }) => {
            const name = [...(ContainerHierarchyTexts ?? []), LeafNodeText].filter(Boolean).join(" ");
            return {
                name,
                isSerial: /\[(Serial|Disruptive)\]/.test(name),
                seconds: RunTime / 1e9,
                ...(State === "passed" ? {} : { failure: `${State}: ${Failure?.Message ?? ""}` }),
            };
        });
}

/** The most recent result of each spec, by name. */
export function latestOf(results: readonly Result[]): ReadonlyMap<string, Result> {
    return new Map(results.map((result) => [result.name, result]));
}

/** Splits the specs that have not passed yet into batches. Serial specs get separate batches, which come last. */
export function partsLeft(specs: readonly Result[], results: readonly Result[]): Result[][] {
    const latest = latestOf(results);
    const left = specs.filter(({ name }) => !latest.has(name) || latest.get(name)?.failure !== undefined);
    return [false, true].flatMap((serial) => {
        const ofKind = left.filter(({ isSerial }) => isSerial === serial);
        const length = Math.ceil(ofKind.length / (serial ? specsInPart.serial : specsInPart.parallel));
        return Array.from({ length }, (_, part) => ofKind.filter((_spec, index) => index % length === part));
    });
}

/** The regular expression for Ginkgo that matches one spec. */
export function focusOf({ name }: Result): string {
    return ` ${name.replace(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`)}$`;
}
