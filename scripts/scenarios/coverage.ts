/**
 * Returns the environment settings that make e2e scenarios skip tests, such as `{reducedBy: "E2E_KILLS=0"}`.
 * A run that skips tests does not count for a release.
 */
export function reducedCoverage({ E2E_KILLS = "2", E2E_YEARS = "1" }: NodeJS.ProcessEnv): { reducedBy?: string } {
    const options = [
        ...(Number(E2E_KILLS.replace(/^1-/, "")) >= 2 ? [] : [`E2E_KILLS=${E2E_KILLS}`]),
        ...(Number(E2E_YEARS) >= 1 ? [] : [`E2E_YEARS=${E2E_YEARS}`]),
    ];
    return options.length === 0 ? {} : { reducedBy: options.join(" ") };
}
