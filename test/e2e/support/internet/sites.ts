/* Fakes the vendor sites: files from one folder per host name, their redirects, and an image registry. */
import { createReadStream, existsSync, readFileSync, statSync } from "node:fs";
import { type IncomingMessage, request, type ServerResponse } from "node:http";
import { createServer } from "node:https";
import { join } from "node:path";
import { createSecureContext } from "node:tls";

/** What may be wrong with a site. */
export type Fault = "unavailable" | "stalled" | "cut" | "changed" | "untrusted";

const [folder = ""] = process.argv.slice(2);
/** The hosts to which the real sites redirect downloads. */
const redirects: Readonly<Record<string, string>> = {
    "dl.k8s.io": "cdn.dl.k8s.io",
    "github.com": "release-assets.githubusercontent.com",
};
/** A corporate registry that requires a login. */
const harbor = { site: "harbor.example.com", authorization: `Basic ${Buffer.from("robot:word").toString("base64")}` };
const registry = { host: "127.0.0.1", port: 5000 };

const signed = contextOf("sites");
const unsigned = contextOf("nobody");

createServer(
    {
        SNICallback: (name, callback) => {
            callback(null, faultOf(name) === "untrusted" ? unsigned : signed);
        },
    },
    (asked, answer) => {
        const site = (asked.headers.host ?? "").replace(/:\d+$/, "");
        console.log(`${site}${asked.url ?? ""}`);
        // A kept-alive connection would outlive a certificate change.
        answer.shouldKeepAlive = false;
        if (faultOf(site) === "unavailable") {
            answer.writeHead(503).end();
        } else if (site === harbor.site && asked.headers.authorization !== harbor.authorization) {
            answer.writeHead(401, { "www-authenticate": 'Basic realm="harbor"' }).end();
        } else if ((asked.url ?? "").startsWith("/v2/")) {
            askRegistry(asked, answer);
        } else {
            sendFile(site, asked, answer);
        }
    },
).listen(443);

/** Rereads the faults file, which changes at run time. It has one fault per line, such as `dl.k8s.io cut`. */
function faultOf(site: string): Fault | undefined {
    const file = join(folder, "faults");
    const lines = existsSync(file) ? readFileSync(file, "utf8").split("\n") : [];
    return lines.find((line) => line.startsWith(`${site} `))?.split(" ")[1] as Fault | undefined;
}

function contextOf(name: string) {
    return createSecureContext({
        key: readFileSync(join(folder, `${name}.key`)),
        cert: readFileSync(join(folder, `${name}.pem`)),
    });
}

function sendFile(site: string, asked: IncomingMessage, answer: ServerResponse): void {
    const path = decodeURIComponent(new URL(asked.url ?? "/", "https://site").pathname);
    const target = redirects[site];
    const owner = Object.keys(redirects).find((each) => redirects[each] === site) ?? site;
    const file = join(folder, owner, path);
    if (!existsSync(file) || !statSync(file).isFile()) {
        answer.writeHead(404).end();
    } else if (target !== undefined) {
        answer.writeHead(302, { location: `https://${target}${path}` }).end();
    } else {
        answer.writeHead(200, { "content-length": statSync(file).size });
        send(file, faultOf(owner), answer);
    }
}

/** Faults affect only large files, from the midpoint on. Small files such as checksums are served intact. */
function send(file: string, fault: Fault | undefined, answer: ServerResponse): void {
    const { size } = statSync(file);
    if (fault === undefined || size < 1_000_000) {
        createReadStream(file).pipe(answer);
        return;
    }
    const half = Math.floor(size / 2);
    createReadStream(file, { end: half - 1 })
        .on("end", () => {
            if (fault === "cut") {
                answer.destroy();
            } else if (fault === "changed") {
                answer.write(Buffer.from([0]));
                createReadStream(file, { start: half + 1 }).pipe(answer);
            }
        })
        .pipe(answer, { end: false });
}

function askRegistry({ method, url, headers }: IncomingMessage, answer: ServerResponse): void {
    request({ ...registry, method, path: url, headers }, (found) => {
        answer.writeHead(found.statusCode ?? 502, found.headers);
        found.pipe(answer);
    }).end();
}
