/**
 * Returns an error message if the `pulumi` arguments contain `--stack` or `stack rename`.
 * @param stackName Undefined if the user runs their own Pulumi program. Such a stack may be renamed.
 */
export function refusalOf(args: readonly string[], stackName: string | undefined): string | undefined {
    const own = args.includes("--") ? args.slice(0, args.indexOf("--")) : args;
    // The CLI appends its own --stack flag, which would silently override one given here.
    const stackFlag = own.find((argument) => /^(--stack(=|$)|-[defjry]*s)/.test(argument));
    if (stackFlag !== undefined) {
        return `${stackFlag} cannot follow the pulumi subcommand; put --stack NAME first, as in npm run pulumi -- --stack NAME preview, or set PULUMI_STACK=NAME`;
    }
    if (stackName !== undefined && / stack (-.* )?rename /.test(` ${own.join(" ")} `)) {
        return `stack rename is not allowed: .state/${stackName} and the default clusterName depend on the stack's name. Nothing was changed. Set clusterName to the cluster's current name, then follow "Rename a stack" in docs/tasks/state.md`;
    }
    return undefined;
}
