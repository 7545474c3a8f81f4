import { checkHealth } from "../../cli/health/checkHealth";
import { describedCluster, type Differences, seenCluster } from "./seenCluster";

/** The findings for a cluster of three control planes and two workers that is healthy except for these differences. */
export function findings(differences: Differences, certificateDays = 30): string[] {
    const described = describedCluster();
    return checkHealth(described, seenCluster(described, differences), { certificateDays }).map(
        ({ severity, section, subject, what }) => `${severity}, ${section}, ${subject}: ${what}`,
    );
}
