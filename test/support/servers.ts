import { once } from "node:events";
import { createReadStream, existsSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";

/** Starts a server on a free port and returns the port. The server does not keep the process alive. */
export async function listening(server: Server, address = "127.0.0.1"): Promise<number> {
    await once(server.listen(0, address).unref(), "listening");
    return (server.address() as AddressInfo).port;
}

/** A plain web server with the files of a folder. */
export function webServer(folder: string): Server {
    return createServer(({ url = "", method }, response) => {
        const file = join(folder, new URL(url, "http://server").pathname);
        if (method === "GET" && existsSync(file)) {
            createReadStream(file).pipe(response);
        } else {
            response.writeHead(existsSync(file) ? 200 : 404).end();
        }
    });
}
