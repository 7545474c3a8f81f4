import { rmSync } from "node:fs";
import { programOf } from "../../support/earlierRelease";
import { type Config, StandInStack } from "./standInStack";

/** Creates a stack with a commit's program, then runs `test` with the current one. `earlier` is the commit's folder. */
export function withStackOf(
    commit: string,
    hook: Mocha.Context,
    test: (stack: StandInStack, earlier: string) => void,
    config: Config = {},
): void {
    const earlier = programOf(commit, hook);
    const stack = new StandInStack(config["platform"] === "aws" ? ["aws", "command"] : ["command"]);
    const { program } = stack;
    try {
        stack.program = earlier;
        stack.up(config);
        stack.program = program;
        test(stack, earlier);
    } finally {
        stack.remove();
        rmSync(earlier, { recursive: true });
    }
}
