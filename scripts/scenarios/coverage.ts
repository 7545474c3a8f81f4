/** Names the E2E_* options that skip tests which run by default. A pass with these does not count for a release. */
export function reducedCoverage({ E2E_KILLS = "2", E2E_YEARS = "1" }: NodeJS.ProcessEnv): { reducedBy?: string } {
    const options = [
        ...(Number(E2E_KILLS.replace(/^1-/, "")) >= 2 ? [] : [`E2E_KILLS=${E2E_KILLS}`]),
        ...(Number(E2E_YEARS) >= 1 ? [] : [`E2E_YEARS=${E2E_YEARS}`]),
    ];
    return options.length === 0 ? {} : { reducedBy: options.join(" ") };
}
