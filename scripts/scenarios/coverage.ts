/**
 * Lists the E2E_* variables that are set to run fewer tests than the default. A scenario that passes with such a
 * setting still counts as untested for a release.
 */
export function reducedCoverage({ E2E_KILLS = "2", E2E_YEARS = "1" }: NodeJS.ProcessEnv): { reducedBy?: string } {
    const options = [
        ...(Number(E2E_KILLS.replace(/^1-/, "")) >= 2 ? [] : [`E2E_KILLS=${E2E_KILLS}`]),
        ...(Number(E2E_YEARS) >= 1 ? [] : [`E2E_YEARS=${E2E_YEARS}`]),
    ];
    return options.length === 0 ? {} : { reducedBy: options.join(" ") };
}
