import { type FSWatcher, readFileSync, watch } from "node:fs";
import { join } from "node:path";
import { type Connection, Server, type ServerChannel } from "ssh2";
import { type Answer, SimulatedScripts } from "./scripts";

/** How long close-connection.sh waits on an idle machine. */
const closeDelayMilliseconds = 4000;

export interface Load {
    /** The number of machines that got a connection. */
    readonly contacted: number;
    /** The most connections that were open to one machine at once. */
    readonly peakConnections: number;
}

/** SSH servers whose scripts take no time, one on each address that has a host key. */
export class SimulatedMachines {
    private readonly scripts = new SimulatedScripts();
    private readonly servers = new Map<string, Server>();
    private readonly peaks = new Map<string, number>();
    private readonly newKeys: FSWatcher;

    /** Host keys appear in the folder as `<address>.key`. */
    constructor(folder: string) {
        this.newKeys = watch(folder, (_, file) => {
            const address = /^(.*)\.key$/.exec(file ?? "")?.[1];
            if (address !== undefined && !this.servers.has(address)) {
                this.servers.set(address, this.listen(address, readFileSync(join(folder, `${address}.key`))));
            }
        });
    }

    async loadOf(work: () => Promise<unknown>): Promise<Load> {
        this.peaks.clear();
        await work();
        return { contacted: this.peaks.size, peakConnections: Math.max(0, ...this.peaks.values()) };
    }

    stop(): void {
        this.newKeys.close();
        for (const server of this.servers.values()) {
            server.close();
        }
    }

    private listen(address: string, hostKey: Buffer): Server {
        let open = 0;
        return new Server({ hostKeys: [hostKey] }, (client) => {
            open += 1;
            this.peaks.set(address, Math.max(open, this.peaks.get(address) ?? 0));
            client.once("close", () => (open -= 1));
            this.serve(address, client);
        }).listen(22, address);
    }

    private serve(address: string, client: Connection): void {
        // Avoids waits for delayed ACKs. The method is missing in ssh2's types.
        (client as Connection & { setNoDelay(isOn: boolean): void }).setNoDelay(true);
        client.on("error", () => undefined);
        client.on("authentication", (context) => {
            context.accept();
        });
        client.on("session", (accept) => {
            accept().on("exec", (acceptExec, _, { command }) => {
                respond(client, acceptExec(), (stdin) => this.scripts.answer(address, command, stdin));
            });
        });
    }
}

function respond(client: Connection, channel: ServerChannel, answer: (stdin: string) => Answer): void {
    const chunks: Buffer[] = [];
    const exit = (code: number): void => {
        channel.exit(code);
        channel.end();
    };
    channel.on("data", (chunk: Buffer) => chunks.push(chunk));
    channel.once("end", () => {
        try {
            const { stdout, keepsRunning, closesConnection } = answer(Buffer.concat(chunks).toString());
            if (closesConnection === true) {
                setTimeout(() => client.end(), closeDelayMilliseconds).unref();
            }
            if (stdout !== undefined) {
                channel.write(stdout);
            }
            if (keepsRunning !== true) {
                exit(0);
            }
        } catch (error) {
            channel.stderr.write(`${String(error)}\n`);
            exit(1);
        }
    });
}
