/**
 * Lists the E2E_* environment variables whose values shorten an e2e scenario. A release needs a full run of each
 * scenario, so a shortened run does not count.
 */
export function reducedCoverage({ E2E_KILLS = "2", E2E_YEARS = "1" }: NodeJS.ProcessEnv): { reducedBy?: string } {
    const options = [
        ...(Number(E2E_KILLS.replace(/^1-/, "")) >= 2 ? [] : [`E2E_KILLS=${E2E_KILLS}`]),
        ...(Number(E2E_YEARS) >= 1 ? [] : [`E2E_YEARS=${E2E_YEARS}`]),
    ];
    return options.length === 0 ? {} : { reducedBy: options.join(" ") };
}
