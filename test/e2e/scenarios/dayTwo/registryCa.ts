import assert from "node:assert/strict";
import { createServer, type Server } from "node:https";
import { cluster } from "../../support/oneNodeCluster";
import { run, waitFor } from "../../support/command";

/** This computer's address in the machines' network. */
const address = "172.31.215.1";
const registry = `${address}:5443`;

describe("a registry with a private CA", () => {
    const asked = new Set<string | undefined>();
    let server: Server | undefined;
    let pem: string;

    before(async () => {
        await cluster.ensure();
        const subject = ["-subj", "/CN=registry", "-addext", `subjectAltName=IP:${address}`];
        pem = await run("openssl", ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", "-", ...subject]);
        server = createServer({ key: pem, cert: pem }, ({ url }, response) => {
            asked.add(url?.split("/")[2]);
            response.writeHead(404).end();
        }).listen(5443, address);
    });

    after(() => {
        server?.close().closeAllConnections();
    });

    it("is not trusted by default", async () => {
        assert.match(await pull(registry, "before"), /unknown authority/);
    });

    it("is trusted with registryCas, also as a mirror", async () => {
        cluster.configure({ registryCas: { [registry]: pem.slice(pem.indexOf("-----BEGIN CERTIFICATE")) } });
        await cluster.start().succeeds();

        await pull(registry, "direct");
        await pull("mirrored.invalid", "mirrored");

        assert.deepEqual([...asked], ["direct", "mirrored"]);
    });

    it("is no longer trusted after registryCas is removed", async () => {
        cluster.configure({ registryCas: undefined });
        await cluster.start().succeeds();

        assert.match(await pull(registry, "after"), /unknown authority/);
    });
});

/** Runs a pod with an image that the registry lacks, and returns the pull error. */
async function pull(host: string, name: string): Promise<string> {
    await cluster.kubectl(["run", name, "--image", `${host}/${name}:1`]);
    const message = "jsonpath={.status.containerStatuses[0].state.waiting.message}";
    const words = await waitFor(
        `the pull of ${name}`,
        300,
        async () => (await cluster.kubectl(["get", "pod", name, "--output", message])) || undefined,
    );
    await cluster.kubectl(["delete", "pod", name]);
    return words;
}
