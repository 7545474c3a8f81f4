import assert from "node:assert/strict";
import { createServer, type RequestListener } from "node:http";
import { metricsServerImage } from "../../../base/software";
import { adviseOfMirrors } from "../../../components/changes/announce";
import { checkMirrors, type Findings } from "../../../components/mirror/check";
import { neededFiles } from "../../../components/mirror/needs";
import { reviewOf } from "../../../cli/review/review";
import { configOf } from "../../support/configOf";
import { programLog } from "../../support/programLog";
import { listening } from "../../support/servers";

const nothing = { missing: [], unchecked: [] };

describe("the mirror check", () => {
    it("names files that are missing from the server or its checksum file, without showing credentials", async () => {
        const [unlisted = "", gone = "", ...others] = neededFiles(configOf({}), ["amd64"]).map(({ path }) => path);
        const list = [gone, ...others].map((path) => `${"0".repeat(64)}  ${path}\n`).join("");
        const host = await serve(({ url }, response) => response.writeHead(url === `/${gone}` ? 404 : 200).end(list));

        assert.deepEqual((await check({ mirror: `http://me:word@${host}` })).missing, [
            `mirror: ${unlisted} is missing in http://…@${host}/SHA256SUMS`,
            `mirror: ${gone} is missing in http://…@${host}`,
        ]);
    });

    for (const scheme of ["Basic", "Bearer"] as const) {
        it(`names the images that are missing from a registry with ${scheme} authentication`, async () => {
            const host = await serve(registry(scheme, []));

            assert.deepEqual(await check(settings("word", host)), {
                ...nothing,
                missing: [`registryMirrors: ${metricsServerImage} is missing in http://${host}`],
            });
        });

        it(`tries wrong credentials only once with ${scheme} authentication`, async () => {
            const tried: string[] = [];

            const { missing, unchecked } = await check(settings("wrong", await serve(registry(scheme, tried))));

            assert.deepEqual([missing, tried.length], [[], 1]);
            assert.match(
                unchecked.join(),
                /was not checked \(the server answers with status 401, so check the credentials\)/,
            );
        });
    }

    it("does not send credentials to a server that the mirror redirects to", async () => {
        const tried: string[] = [];
        const location = `http://${await serve(registry("Bearer", tried))}/v2/`;

        const { unchecked } = await check(
            settings("word", await serve((_, response) => response.writeHead(307, { location }).end())),
        );

        assert.deepEqual([unchecked.length, tried], [1, []]);
    });

    it("does not report an image that a second mirror has", async () => {
        const hosts = [await serve(registry("Basic", [])), await serve((_, response) => response.end())];

        assert.deepEqual(await check(settings("word", ...hosts)), nothing);
    });

    it("gives one line of advice for a server that does not answer, and refuses nothing", async () => {
        const host = await serve(({ socket }) => socket.destroy());

        const { missing, unchecked } = await check({ mirror: `http://${host}`, ...settings("word", host) });

        const diagnostics = await programLog("review", () => adviseOfMirrors({ missing, unchecked }));
        const { advice, refused, happens } = reviewOf("dev", { steps: [], diagnostics });
        assert.deepEqual([missing, refused, happens], [[], [], []]);
        assert.match(
            advice.join("\n"),
            /^mirror: \S+ was not checked \(curl: .*\nregistryMirrors: \S+ was not checked .*$/,
        );
    });

    it("makes no request when the machines use a local mirror folder", async () => {
        const given = settings("word", await serve(registry("Basic", [])));

        assert.deepEqual(await checkMirrors(configOf(given)), nothing);
        assert.deepEqual(await check({ ...given, mirror: "file:///srv/mirror" }), nothing);
    });
});

function check(given: Record<string, unknown>): Promise<Findings> {
    return checkMirrors({ ...configOf(given), platform: "hosts" });
}

function settings(password: string, ...hosts: string[]): Record<string, unknown> {
    return {
        registryMirrors: { _default: hosts.map((host) => `http://${host}`) },
        registryLogins: Object.fromEntries(hosts.map((host) => [host, { username: "me", password }])),
    };
}

async function serve(listener: RequestListener): Promise<string> {
    return `127.0.0.1:${await listening(createServer(listener))}`;
}

/** A mock registry that has every image except metrics-server's, and records the credentials that it receives. */
function registry(scheme: "Basic" | "Bearer", tried: string[]): RequestListener {
    const login = `Basic ${btoa("me:word")}`;
    return ({ url = "", headers: { authorization, host = "" } }, response) => {
        tried.push(...(authorization === undefined ? [] : [authorization]));
        if (url === "/token?service=site&scope=pull" && authorization === login) {
            response.end('{"token": "abc"}');
        } else if (authorization === (scheme === "Basic" ? login : "Bearer abc")) {
            response.writeHead(url.startsWith("/v2/metrics-server/") ? 404 : 200).end();
        } else {
            const challenge = `${scheme} realm="http://${host}/token",service="site",scope="pull"`;
            response.writeHead(401, { "WWW-Authenticate": challenge }).end();
        }
    };
}
