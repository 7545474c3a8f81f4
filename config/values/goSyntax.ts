/** Parses a boolean like strconv.ParseBool; undefined if invalid. */
export function goBoolean(text: string): boolean | undefined {
    if (/^(1|t|T|true|True|TRUE)$/.test(text)) {
        return true;
    }
    return /^(0|f|F|false|False|FALSE)$/.test(text) ? false : undefined;
}

/** Parses an integer flag like strconv.ParseInt with base 0; NaN if invalid. */
export function goInteger(text: string): number {
    const [, sign, digits] = /^([+-]?)(0x(_?[\da-f])+|0b(_?[01])+|0o?(_?[0-7])+|0|[1-9](_?\d)*)$/i.exec(text) ?? [];
    return Number(digits?.replaceAll("_", "").replace(/^0(?=\d)/, "0o")) * (sign === "-" ? -1 : 1);
}

/** Parses a decimal number like strconv.ParseFloat; NaN if invalid. */
export function goFloat(text: string): number {
    const plain = text.replace(/(?<=\d)_(?=\d)/g, "");
    return /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(plain) ? Number(plain) : NaN;
}

const seconds: Readonly<Record<string, number>> = { h: 3600, m: 60, s: 1, ms: 1e-3, us: 1e-6, ns: 1e-9 };

/** Converts a duration such as 1m30s to seconds, like time.ParseDuration; NaN if invalid. */
export function secondsOf(duration: string): number {
    const text = duration.replace(/[\u00b5\u03bc]/g, "u");
    if (!/^[+-]?(0|((\d+(\.\d*)?|\.\d+)(ns|us|ms|s|m|h))+)$/.test(text)) {
        return NaN;
    }
    const parts = [...text.matchAll(/([\d.]+)([a-z]+)/g)];
    const sum = parts.reduce((total, [, count, unit = ""]) => total + Number(count) * (seconds[unit] ?? NaN), 0);
    return sum * 1e9 > 2 ** 63 ? NaN : sum * (text.startsWith("-") ? -1 : 1);
}

/** Converts a Kubernetes quantity such as 1.5Gi or 100m to a number; NaN if invalid. */
export function quantityOf(text: string): number {
    const [, count, binary, decimal = " ", exponent = "0"] =
        /^([+-]?(?:\d+\.?\d*|\.\d+))(?:([KMGTPE])i|([numkMGTPE])|[eE]([+-]?\d+))?$/.exec(text) ?? [];
    const unit = binary === undefined ? 1000 ** ("num kMGTPE".indexOf(decimal) - 3) : 1024 ** " KMGTPE".indexOf(binary);
    return Number(count) * unit * 10 ** Number(exponent);
}

/** Splits comma-separated flag values as Kubernetes components do, without trimming spaces. */
export function commaSeparated(values: readonly string[]): string[] {
    return values.flatMap((value) => value.split(",")).filter((part) => part !== "");
}

/** Splits flag values such as "a=1, b=2" into trimmed names and values. */
export function pairsOf(values: readonly string[], separator = "="): [string, string][] {
    return commaSeparated(values).map((pair) => {
        const [name = "", ...rest] = pair.split(separator);
        return [name.trim(), rest.join(separator).trim()];
    });
}
