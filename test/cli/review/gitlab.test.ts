import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";

const project = join(__dirname, "../../..");

describe("a review on GitLab", () => {
    const folder = mkdtempSync(join(tmpdir(), "gitlab-"));
    const file = join(folder, "review.md");
    const marker = "<!-- pulumi-kubeadm review of prod -->";
    const asked: string[] = [];
    let notes: { id: number; body: string }[] = [];
    let server: Server;

    before(async () => {
        server = createServer((request, response) => {
            void text(request).then((body) => {
                asked.push(`${request.method ?? ""} ${request.url ?? ""} ${body}`.trim());
                response.statusCode = request.headers["private-token"] === "token" ? 200 : 401;
                // A page holds one note here.
                const page = Number(new URL(request.url ?? "", "http://gitlab").searchParams.get("page"));
                response.setHeader("x-next-page", page < notes.length ? page + 1 : "");
                response.end(JSON.stringify(notes.slice(page - 1, page)));
            });
        }).listen(0, "127.0.0.1");
        await once(server, "listening");
    });

    beforeEach(() => {
        writeFileSync(file, `${marker}\n\nnew`);
        asked.length = 0;
    });

    after(() => {
        server.close();
        rmSync(folder, { recursive: true });
    });

    it("creates a comment the first time", async () => {
        notes = [{ id: 7, body: "fine" }];

        assert.deepEqual(await comment("token"), { code: 0, stderr: "" });

        assert.equal(asked.at(-1), `POST ${path} ${JSON.stringify({ body: `${marker}\n\nnew` })}`);
    });

    it("updates that comment afterwards, even if it is on a later page", async () => {
        notes = [
            { id: 7, body: "fine" },
            { id: 8, body: `${marker}\n\nold` },
        ];

        assert.deepEqual(await comment("token"), { code: 0, stderr: "" });

        assert.equal(asked.at(-1), `PUT ${path}/8 ${JSON.stringify({ body: `${marker}\n\nnew` })}`);
    });

    it("leaves other comments alone when npm's output precedes the review", async () => {
        notes = [{ id: 7, body: "fine" }];
        writeFileSync(file, `\nadded 372 packages\n${marker}\n\nnew`);

        await comment("token");

        assert.equal(asked.at(-1), `POST ${path} ${JSON.stringify({ body: `${marker}\n\nnew` })}`);
    });

    it("refuses a file without a review", async () => {
        writeFileSync(file, "");

        const { code, stderr } = await comment("token");

        assert.deepEqual([code, asked], [1, []]);
        assert.match(stderr, /nothing was posted/);
    });

    it("reports the permission that the token lacks, without printing the token", async () => {
        const { code, stderr } = await comment("wrong");

        assert.equal(code, 1);
        assert.match(stderr, /returned 401 Unauthorized; REVIEW_TOKEN needs the api scope/);
        assert.doesNotMatch(stderr, /wrong/);
    });

    const path = "/projects/3/merge_requests/5/notes";

    async function comment(token: string): Promise<{ code: number; stderr: string }> {
        const { port } = server.address() as AddressInfo;
        const job = { CI_API_V4_URL: `http://127.0.0.1:${port}`, CI_PROJECT_ID: "3", CI_MERGE_REQUEST_IID: "5" };
        const child = spawn(process.execPath, ["--import=tsx", "review/gitlab.ts", file], {
            cwd: project,
            env: { ...process.env, ...job, REVIEW_TOKEN: token },
            stdio: ["ignore", "inherit", "pipe"],
        });
        const stderr = await text(child.stderr);
        const [code] = child.exitCode === null ? ((await once(child, "exit")) as [number]) : [child.exitCode];
        return { code, stderr };
    }
});
