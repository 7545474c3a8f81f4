/* A corporate HTTP proxy. Only it can resolve the vendors' host names. */
import { createServer, request } from "node:http";
import { connect } from "node:net";
import { readFileSync } from "node:fs";
import { join } from "node:path";

const [folder = "", port = ""] = process.argv.slice(2);
const sites = new Set(readFileSync(join(folder, "sites"), "utf8").trim().split("\n"));

const server = createServer((asked, answer) => {
    console.log(`${asked.method ?? ""} ${asked.url ?? ""}`);
    const passed = request(asked.url ?? "", { method: asked.method, headers: asked.headers }, (found) => {
        answer.writeHead(found.statusCode ?? 502, found.headers);
        found.pipe(answer);
    });
    passed.on("error", () => answer.destroy());
    asked.pipe(passed);
});

server.on("connect", (asked, client, first) => {
    console.log(`CONNECT ${asked.url ?? ""}`);
    const [host = "", to = "443"] = (asked.url ?? "").split(":");
    const site = connect(Number(to), sites.has(host) ? "127.0.0.1" : host, () => {
        client.write("HTTP/1.1 200 Connection established\r\n\r\n");
        site.write(first);
        site.pipe(client).pipe(site);
    });
    for (const [each, other] of [
        [site, client],
        [client, site],
    ] as const) {
        each.on("error", () => other.destroy());
    }
});

server.listen(Number(port));
