import pMap from "p-map";
import { messageOf } from "../../../config/values/readers";

/** Below sshd's default MaxStartups of 10, which a jump host applies to all connections together. */
const serversAtOnce = 8;

/** Collects messages about servers. Servers with the same message share one line. */
export class Findings {
    private readonly labels = new Map<string, Set<string>>();

    add(label: string, ...messages: readonly string[]): void {
        for (const message of messages) {
            this.labels.set(message, (this.labels.get(message) ?? new Set<string>()).add(label));
        }
    }

    /** Runs a step for each server, and returns the results of those for which it did not throw. */
    async attempt<T extends { readonly label: string }, R>(
        servers: readonly T[],
        step: (server: T) => R | Promise<R>,
    ): Promise<R[]> {
        const run = async (server: T): Promise<R[]> => {
            try {
                return [await step(server)];
            } catch (error) {
                this.add(server.label, messageOf(error));
                return [];
            }
        };
        return (await pMap(servers, run, { concurrency: serversAtOnce })).flat();
    }

    get lines(): string[] {
        const compare = (a: string, b: string): number => a.localeCompare(b, "en", { numeric: true });
        return [...this.labels]
            .map(([text, labels]) => `${[...labels].sort(compare).join(", ")}: ${text}`)
            .sort(compare);
    }
}
