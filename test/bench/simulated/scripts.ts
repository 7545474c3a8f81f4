import { gunzipSync } from "node:zlib";

export interface Answer {
    readonly stdout?: string;
    /** Whether the script runs until the client closes the connection. */
    readonly keepsRunning?: boolean;
    /** Whether the script includes close-connection.sh. */
    readonly closesConnection?: boolean;
}

/** Answers the scripts whose effects the program depends on. All others succeed without output. */
export class SimulatedScripts {
    /** The ConfigMap pulumi-kubeadm-rollout. */
    private records: Readonly<Record<string, unknown>> = {};
    private readonly stored = new Map<string, string>();

    /** Throws if the script would fail. */
    answer(address: string, command: string, stdin: string): Answer {
        const text = command.includes("gunzip") ? gunzipSync(Buffer.from(stdin, "base64")).toString() : "";
        const storedPath = variable(text, "STORED_PATH");
        if (storedPath !== undefined) {
            this.stored.set(`${address}:${storedPath}`, text);
            return {};
        }
        const calledPath = /^source (\/var\/lib\/pulumi-kubeadm\/steps\/\w+)$/m.exec(text)?.[1];
        if (calledPath !== undefined) {
            return this.call(`${address}:${calledPath}`);
        }
        if (text.includes("patch configmap pulumi-kubeadm-rollout")) {
            const { data } = JSON.parse(variable(text, "PATCH") ?? "") as { data: Record<string, unknown> };
            const merged = Object.entries({ ...this.records, ...data });
            this.records = Object.fromEntries(merged.filter(([, value]) => value !== null));
        }
        if (text.includes('echo "locked ')) {
            return { stdout: `locked ${JSON.stringify(this.records)}\n`, keepsRunning: true };
        }
        return text.includes("api live") ? { stdout: "api live\n" } : {};
    }

    private call(file: string): Answer {
        const text = this.stored.get(file);
        if (text === undefined) {
            throw new Error(`${file} was called before it was stored`);
        }
        return { closesConnection: text.includes("(close_connection_later)") };
    }
}

function variable(script: string, name: string): string | undefined {
    return new RegExp(`^${name}='([^']*)'$`, "m").exec(script)?.[1];
}
