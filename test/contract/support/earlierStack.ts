import { rmSync } from "node:fs";
import { programOf } from "../../support/earlierRelease";
import { StandInStack } from "./standInStack";

/** Creates a stack with a commit's program, then runs `test` with the current one. `earlier` is the commit's folder. */
export function withStackOf(
    commit: string,
    hook: Mocha.Context,
    test: (stack: StandInStack, earlier: string) => void,
): void {
    const earlier = programOf(commit, hook);
    const stack = new StandInStack();
    const { program } = stack;
    try {
        stack.program = earlier;
        stack.up({});
        stack.program = program;
        test(stack, earlier);
    } finally {
        stack.remove();
        rmSync(earlier, { recursive: true });
    }
}
