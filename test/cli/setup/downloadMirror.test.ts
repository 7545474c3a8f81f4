import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { defaultKubernetes } from "../../../base/kubernetes";
import { withCacheLock } from "../../../cli/setup/cacheLock";
import { downloadAddons, downloadKubernetes, planKubernetes } from "../../../cli/setup/downloadMirror";
import { checksumsIn, imagePath, localMirror } from "../../../cli/setup/mirrorFolder";
import { kubernetesSoftware } from "../../../cli/setup/softwareList";
import { Sandbox, stderrOf } from "./sandbox";

const sha256 = (text: string) => createHash("sha256").update(text).digest("hex");

describe("downloads into the local mirror", () => {
    const sandbox = new Sandbox();
    const inMirror = (path: string): string => join(localMirror(), path);

    beforeEach(() => {
        sandbox.pretend("linux", "x64");
    });

    describe("from a server", () => {
        const { files, images } = kubernetesSoftware(defaultKubernetes, "amd64", [{}]);
        const paths = [...files.map(({ path }) => path), ...images.map(imagePath)];
        const [first = "", , third = ""] = paths;
        const marker = `.complete/${defaultKubernetes}-amd64`;
        let server: Server;
        let address: string;
        let requested: string[];
        /** The statuses with which the next requests for a path fail. */
        let failures: Record<string, number[]>;

        beforeEach(async () => {
            [requested, failures] = [[], {}];
            const list = paths.map((path) => `${sha256(path)}  ${path}\n`).join("");
            server = createServer(({ url = "", headers }, response) => {
                const path = new URL(url, "http://any").pathname.slice(1);
                const isAdmitted = headers.authorization === `Basic ${btoa("me:hunter2")}`;
                requested.push(path);
                response.writeHead(isAdmitted ? (failures[path]?.shift() ?? 200) : 401);
                response.end(path === "SHA256SUMS" ? list : path);
            }).listen(0, "127.0.0.1");
            await once(server, "listening");
            address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
            process.env["BASE_URL"] = `http://me:hunter2@${address}`;
        });

        afterEach(() => {
            server.close();
        });

        it("publish nothing after a failure, and resume after the verified files", async () => {
            failures[third] = [404];

            await assert.rejects(downloadKubernetes(defaultKubernetes, [{}]), /kubectl could not be downloaded .*404/);
            assert.equal(planKubernetes(defaultKubernetes, [{}]).length, paths.length);
            await downloadKubernetes(defaultKubernetes, [{}]);

            assert.equal(requested.filter((path) => path === first).length, 1);
            assert.deepEqual(planKubernetes(defaultKubernetes, [{}]), []);
            assert.ok(!readdirSync(localMirror()).some((name) => name.startsWith(".downloads")));
            execFileSync("sha256sum", ["--check", "SHA256SUMS"], { cwd: localMirror() });
        });

        it("replace an offline build once, and keep other versions", async () => {
            sandbox.write("cache/mirror/SHA256SUMS", `${sha256("old")}  old/kubeadm\n`);
            sandbox.write(`cache/mirror/${marker}`, "built 0123\n");
            paths.forEach((path) => {
                sandbox.write(`cache/mirror/${path}`, path === first ? "built" : path);
            });

            await downloadKubernetes(defaultKubernetes, [{}]);
            const downloaded = requested.splice(0).filter((path) => path !== "SHA256SUMS");
            await downloadKubernetes(defaultKubernetes, [{}]);

            assert.deepEqual([downloaded, requested], [[first], []]);
            assert.equal(readFileSync(inMirror(first), "utf8"), first);
            assert.equal(checksumsIn(localMirror()).size, paths.length + 1);
        });

        it("use the computer's proxy, and retry after a server error", async () => {
            Object.assign(process.env, { BASE_URL: "http://me:hunter2@mirror.invalid", http_proxy: address });
            failures[first] = [503];

            await downloadKubernetes(defaultKubernetes, [{}], false);

            assert.equal(requested.filter((path) => path === first).length, 2);
            assert.equal(checksumsIn(localMirror()).size, files.length);
        });

        it("keep the password out of arguments, errors and the cache", async () => {
            const curl = execFileSync("which", ["curl"], { encoding: "utf8" }).trim();
            sandbox.stub("curl", `exec ${curl} "$@"`);
            failures[first] = [404];

            const error = await downloadKubernetes(defaultKubernetes, [{}], false).catch(String);
            await downloadKubernetes(defaultKubernetes, [{}], false);

            assert.match(String(error), /404/);
            assert.doesNotMatch([error, ...sandbox.calls("curl"), readFileSync(inMirror(marker))].join(), /hunter2/);
        });
    });

    describe("from the official sites", () => {
        const file = { name: "tool", path: "site.invalid/tool", checksums: "site.invalid/sums" };
        const serve = (sums: string): void => {
            const body = `for word; do [[ $last != --output ]] || { printf tool >"$word"; exit; }; last=$word; done`;
            sandbox.stub("curl", `${body}; printf '${sums}'`);
        };

        for (const [sums, expected] of [
            [`${sha256("a")}  a\n${sha256("tool")} *tool\n`, /^stored$/],
            [`${sha256("changed")}  tool\n`, /does not match its published checksum/],
            [`${sha256("tool")}  a\n`, /no checksum was found/],
        ] as const) {
            it(`are checked against the publisher's list: ${expected.source}`, async () => {
                serve(sums);

                const result = await downloadAddons({ files: [file], images: [] }).then(() => "stored", String);

                assert.match(result, expected);
                assert.equal(existsSync(inMirror(file.path)), result === "stored");
            });
        }

        it("name the registry that failed, and Docker's reason", async () => {
            sandbox.stub("docker", "echo toomanyrequests >&2; exit 1");

            await assert.rejects(
                downloadAddons({ files: [], images: ["docker.io/library/app:1"] }),
                /Docker Hub \(toomanyrequests\).*run the same command again/,
            );
        });
    });

    it("wait for a script that fills the cache, and lock out the next one", async () => {
        const lock = join(sandbox.path, "cache", "lock");
        const isFree = (): boolean => execFileSync("sh", ["-c", 'flock -n "$0" echo free; true', lock]).length > 0;
        const script = spawn("bash", ["-c", "source scripts/cache.sh; lock_cache; echo locked; read -r"]);
        await once(script.stdout, "data");
        // Ends the script as soon as the CLI has found the lock taken.
        const flock = execFileSync("which", ["flock"], { encoding: "utf8" }).trim();
        sandbox.stub("flock", `[[ $1 != 3 ]] || kill ${script.pid ?? ""}; exec ${flock} "$@"`);
        let wasFree = true;

        const stderr = await stderrOf(() =>
            withCacheLock(() => {
                wasFree = isFree();
                return Promise.resolve();
            }),
        ).finally(() => script.kill());

        assert.match(stderr, /another run is filling/);
        assert.deepEqual([wasFree, isFree()], [false, true]);
    });
});
