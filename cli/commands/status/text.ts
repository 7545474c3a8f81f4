import { findingsText, type Health, type Severity } from "../../health/finding";
import type { Status } from "./status";
import { split, type Table, tables } from "./tables";

const labels: Readonly<Record<Health, string>> = { healthy: "ok", wrong: "WRONG", unknown: "?" };

/** Formats the status for a terminal. */
export function text(status: Status): string {
    const parts = [
        `${status.cluster}: ${summary(status)}`,
        ...tables(status).map(tableText),
        findingsText(status.findings),
    ];
    return `${parts.filter((part) => part !== "").join("\n\n")}\n`;
}

export function summary({ findings }: Pick<Status, "findings">): string {
    const count = (severity: Severity): number => findings.filter((finding) => finding.severity === severity).length;
    const [wrong, unknown] = [count("wrong"), count("unknown")];
    const parts = [
        ...(wrong === 0 ? [] : [`${things(wrong)} wrong`]),
        ...(unknown === 0 ? [] : [`${unknown} could not be checked`]),
    ];
    return parts.length === 0 ? "healthy" : parts.join(", ");
}

function things(count: number): string {
    return count === 1 ? "1 thing is" : `${count} things are`;
}

function tableText(table: Table): string {
    const [machine = "", ...others] = table.columns;
    const { shown, healthy } = split(table);
    const lines = [
        [machine, "health", ...others].map((column) => column.toUpperCase()),
        ...shown.map(({ health, cells: [name = "", ...cells] }) => [name, labels[health], ...cells]),
    ].map((line) => line.map((cell) => (cell === "" ? "-" : cell)));
    const more = healthy.length === 0 ? [] : [`${healthy.length} more rows are ok`];
    return [table.title, ...aligned(lines), ...more].join("\n");
}

/** Pads each column to its widest cell. */
function aligned(lines: readonly (readonly string[])[]): string[] {
    const widths = (lines[0] ?? []).map((_, index) => Math.max(...lines.map((line) => line[index]?.length ?? 0)));
    return lines.map((line) =>
        line
            .map((cell, index) => cell.padEnd(widths[index] ?? 0))
            .join("  ")
            .trimEnd(),
    );
}
