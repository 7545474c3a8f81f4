import { parseArgs } from "node:util";

export interface SizesFlags {
    readonly sizes: readonly number[];
    readonly rounds: number;
    readonly upgradeFrom: string;
    readonly program: string | undefined;
    readonly compare: string | undefined;
}

const options = {
    sizes: { type: "string", default: "" },
    rounds: { type: "string", default: "2" },
    "upgrade-from": { type: "string", default: "1.36.4" },
    program: { type: "string" },
    compare: { type: "string" },
    online: { type: "boolean" },
    offline: { type: "boolean" },
} as const;

/** Parses the flags that scripts/bench.sh describes. */
export function readSizesFlags(args: string[]): SizesFlags {
    const { sizes, rounds, program, compare, "upgrade-from": upgradeFrom } = parseArgs({ args, options }).values;
    if (!/^\d{1,3}(,\d{1,3})*$/.test(sizes)) {
        throw new Error(`--sizes is ${sizes}; it must list numbers below 1000, such as 3,30`);
    }
    if (!/^[1-9]\d?$/.test(rounds)) {
        throw new Error(`--rounds is ${rounds}; it must be a number from 1 to 99`);
    }
    return { sizes: [...new Set(sizes.split(",").map(Number))], rounds: Number(rounds), upgradeFrom, program, compare };
}
