import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type IncomingMessage, request, type Server } from "node:http";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { stringify } from "yaml";
import { listening, webServer } from "../../support/servers";
import { run, waitFor } from "./command";

/** Host names that only the proxy resolves: the web server, and an alias that poses as a second registry. */
export const outside = { files: "files.outside.test", registry: "registry.outside.test" };
export const registryLogin = { username: "robot", password: 'pull "se$ame' };
/** The bcrypt hash of that password. */
const htpasswd = "robot:$2b$04$tEZ3M5TYklHIZ9PBnm.60OQMCNqQs1ClsjVUyQU.DDvPITdaYNXam";
const proxyLogin = "CORP\\me:open@sesame $'#";
const registryPort = 5443;

/**
 * The only services that an isolated network can reach: a registry with a private CA, and a proxy. Both need a login.
 */
export class ClosedSite {
    private readonly folder = mkdtempSync(join(tmpdir(), "pulumi-kubeadm-site-"));
    /** The document root of the web server behind the proxy. */
    readonly files = join(this.folder, "files");
    /** "METHOD host" of every request that machines sent to the proxy. */
    readonly asked = new Set<string>();
    readonly registry: string;
    /** The registry's CA certificate, as PEM. */
    ca = "";
    /** The proxy URL with unescaped credentials, as a user would type it. */
    proxy = "";
    /** The proxy URL for the test host, which needs no credentials. */
    proxyOfOperator = "";
    private process: ChildProcess | undefined;

    /** `address` is the test host's address in the machines' network. */
    constructor(readonly address: string) {
        this.registry = `${address}:${registryPort}`;
    }

    async start(): Promise<void> {
        await this.startRegistry();
        const port = await listening(this.proxyTo(await listening(webServer(this.files))), this.address);
        this.proxy = `http://${proxyLogin}@${this.address}:${port}`;
        this.proxyOfOperator = `http://${this.address}:${port}`;
    }

    stop(): void {
        this.process?.kill();
        rmSync(this.folder, { recursive: true });
    }

    private async startRegistry(): Promise<void> {
        const { folder } = this;
        await run("docker-registry", ["--version"]);
        const names = `subjectAltName=IP:${this.address},DNS:${outside.registry}`;
        const selfSigned = "req -x509 -newkey rsa:2048 -nodes -keyout key -out ca -subj /CN=site -addext";
        await run("openssl", [...selfSigned.split(" "), names], { folder });
        this.ca = readFileSync(join(folder, "ca"), "utf8");
        const config = {
            version: 0.1,
            storage: { filesystem: { rootdirectory: join(folder, "images") } },
            http: { addr: this.registry, tls: { certificate: "ca", key: "key" } },
            auth: { htpasswd: { realm: "site", path: "htpasswd" } },
        };
        writeFileSync(join(folder, "htpasswd"), htpasswd);
        writeFileSync(join(folder, "config"), stringify(config));
        this.process = spawn("docker-registry", ["serve", "config"], { cwd: folder, stdio: "ignore" });
        await waitFor("the registry", 120, () =>
            run("curl", ["--cacert", "ca", `https://${this.registry}`], { folder }),
        );
    }

    private proxyTo(webPort: number): Server {
        return createServer((asked, answer) => {
            if (!this.lets(asked, outside.files)) {
                answer.writeHead(403).end();
                return;
            }
            request({ host: "127.0.0.1", port: webPort, path: asked.url, method: asked.method }, (found) =>
                found.pipe(answer.writeHead(found.statusCode ?? 502)),
            ).end();
        }).on("connect", (asked, client) => {
            if (!this.lets(asked, `${outside.registry}:443`)) {
                client.destroy();
                return;
            }
            client.write("HTTP/1.1 200 OK\r\n\r\n");
            pipeline(client, connect(registryPort, this.address), client, () => client.destroy());
        });
    }

    private lets({ socket, method = "", headers }: IncomingMessage, host: string): boolean {
        if (socket.remoteAddress === this.address) {
            return headers.host === host;
        }
        this.asked.add(`${method} ${headers.host ?? ""}`);
        return headers.host === host && headers["proxy-authorization"] === `Basic ${btoa(proxyLogin)}`;
    }
}
