export type Report = (what: string, value: number, unit?: string) => void;

/** Prints a Markdown table row by row. A figure that was already reported for this size gets its ratio to that one. */
export class SizesTable {
    private readonly earlier = new Map<string, number>();

    constructor(private readonly print: (line: string) => void) {
        print("| workers | program | what | value | ratio |\n|---|---|---|---|---|");
    }

    reporter(workers: number, program: string): Report {
        return (what, value, unit = "") => {
            const key = `${workers} ${what}`;
            const baseline = this.earlier.get(key) ?? 0;
            const ratio = baseline === 0 ? "" : (value / baseline).toFixed(2);
            const figure = `${Number(value.toFixed(1))} ${unit}`.trim();
            this.earlier.set(key, value);
            this.print(`| ${[workers, program, what, figure, ratio].join(" | ")} |`);
        };
    }
}
