import { connect } from "../../stack/connect";
import { withKubectl } from "../../stack/kubectl";
import { runForeground } from "../../stack/process";
import type { Stack } from "../../stack/stack";

/** Runs kubectl in the foreground, and returns its exit code. */
export function runKubectl(stack: Stack, args: readonly string[]): Promise<number> {
    return withKubectl(stack, (file, leading) => runForeground(file, [...leading, ...args]), connect);
}
