import type { Command, Option } from "commander";

export type Candidate = readonly [word: string, description?: string];

/** Looks up names in the project. `given` has the values of the options typed so far. */
export type Names = (kind: "stacks" | "machines", given: Readonly<Record<string, string>>) => Promise<string[]>;

interface Position {
    command: Command;
    /** The option whose value comes next. */
    option?: Option | undefined;
    readonly given: Record<string, string>;
    readonly operands: string[];
}

/** The completions of the last word of a command line, from the program's own definitions. */
export async function complete(program: Command, words: readonly string[], names: Names): Promise<Candidate[]> {
    // bash sends --stack=prod as three words, and completes only the value. The other shells send one word.
    const split = words.flatMap((word) => /^(--[\w-]+)=(.*)$/.exec(word)?.slice(1) ?? [word]);
    const prefix = /^--[\w-]+=/.exec(words.at(-1) ?? "")?.[0] ?? "";
    const current = (split.pop() ?? "").replace(/^=$/, "");
    const position = positionAfter(
        program,
        split.filter((word) => word !== "="),
    );
    const all = split.includes("--") ? [] : await candidates(position, current, names);
    return all.filter(([word]) => word.startsWith(current)).map(([word, ...rest]) => [prefix + word, ...rest]);
}

function positionAfter(program: Command, words: readonly string[]): Position {
    const position: Position = { command: program, given: {}, operands: [] };
    for (const word of words) {
        const { command, option } = position;
        const subcommand = command.commands.find((each) => each.name() === word);
        if (option !== undefined) {
            position.given[option.name()] = word;
            position.option = undefined;
        } else if (word.startsWith("-")) {
            position.option = command.options.find(
                ({ long, short, required }) => required && [long, short].includes(word),
            );
        } else if (subcommand === undefined) {
            position.operands.push(word);
        } else {
            position.command = subcommand;
        }
    }
    return position;
}

async function candidates(
    { command, option, given, operands }: Position,
    current: string,
    names: Names,
): Promise<Candidate[]> {
    const help = command.createHelp();
    const plain = (words: readonly string[] = []): Candidate[] => words.map((word) => [word]);
    if (option !== undefined) {
        return plain(option.name() === "stack" ? await names("stacks", given) : option.argChoices);
    }
    if (current.startsWith("-")) {
        return help.visibleOptions(command).map(({ long, short = "", description }) => [long ?? short, description]);
    }
    if (command.commands.length > 0) {
        return help.visibleCommands(command).map((each) => [each.name(), help.subcommandDescription(each)]);
    }
    const argument = command.registeredArguments.find(({ variadic }, index) => variadic || index === operands.length);
    return plain(
        /^(node|machine)s?$/.test(argument?.name() ?? "") ? await names("machines", given) : argument?.argChoices,
    );
}
