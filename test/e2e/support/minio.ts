import { type ChildProcess, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { S3Login } from "../../../config/values/s3";
import { run, waitFor } from "./command";

/** An S3 server with its own CA, which checks signatures and policies. Requires `minio` and `mc` on PATH. */
export class Minio {
    readonly endpoint: string;
    private readonly folder = mkdtempSync(join(tmpdir(), "minio-"));
    private readonly certificate = join(this.folder, "public.crt");
    private readonly environment: NodeJS.ProcessEnv;
    private server: ChildProcess | undefined;

    constructor(private readonly address: string) {
        const password = randomBytes(16).toString("hex");
        this.endpoint = `https://${address}:9000`;
        this.environment = {
            PATH: process.env["PATH"],
            HOME: this.folder,
            SSL_CERT_FILE: this.certificate,
            MINIO_ROOT_USER: "root",
            MINIO_ROOT_PASSWORD: password,
            MINIO_BROWSER: "off",
            MINIO_UPDATE: "off",
            MC_HOST_s3: `https://root:${password}@${address}:9000`,
        };
    }

    /** Starts the server and creates the bucket `backups` with Object Lock. Returns the certificate to trust. */
    async create(): Promise<string> {
        const request = `req -x509 -newkey rsa:2048 -nodes -subj /CN=s3 -addext subjectAltName=IP:${this.address}`;
        await run("openssl", `${request} -keyout private.key -out public.crt`.split(" "), { folder: this.folder });
        await this.start();
        await this.mc("mb", "--with-lock", "s3/backups");
        return readFileSync(this.certificate, "utf8");
    }

    async start(): Promise<void> {
        const args = ["server", "--address", `${this.address}:9000`, "--certs-dir", ".", "data"];
        const server = spawn("minio", args, { cwd: this.folder, env: this.environment, stdio: "ignore" });
        await once(server, "spawn");
        this.server = server;
        await waitFor("MinIO", 120, () => this.mc("ls", "s3"));
    }

    async stop(): Promise<void> {
        if (this.server?.kill() === true) {
            await once(this.server, "exit");
        }
    }

    async remove(): Promise<void> {
        await this.stop();
        rmSync(this.folder, { recursive: true });
    }

    /** Creates credentials that allow only these actions on the bucket. */
    async login(name: string, ...Action: readonly string[]): Promise<S3Login> {
        const secretAccessKey = `a/+${randomBytes(16).toString("hex")}`;
        const Statement = [{ Effect: "Allow", Action, Resource: ["arn:aws:s3:::backups", "arn:aws:s3:::backups/*"] }];
        writeFileSync(join(this.folder, "policy"), JSON.stringify({ Version: "2012-10-17", Statement }));
        await this.mc("admin", "user", "add", "s3", name, secretAccessKey);
        await this.mc("admin", "policy", "create", "s3", name, "policy");
        await this.mc("admin", "policy", "attach", "s3", name, "--user", name);
        return { accessKeyId: name, secretAccessKey };
    }

    /** Runs the MinIO client, with the alias `s3` for this server. */
    mc(...args: readonly string[]): Promise<string> {
        return run("mc", args, { environment: this.environment, folder: this.folder });
    }
}
