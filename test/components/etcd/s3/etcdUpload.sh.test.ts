import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { S3Client } from "@aws-sdk/client-s3";
import { decryptSnapshot } from "../../../../components/etcd/s3/decryptSnapshot";
import { type Destination, uploadCommand } from "../../../../components/etcd/s3/uploads";
import { quote } from "../../../../components/machine/script";
import { credentials, makeInstance } from "../../../support/fakeInstance";
import { type FakeNode, fakeNode, type Run } from "../../../support/fakeNode";
import { key, login } from "../../../support/s3";

process.env["AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED"] = "true";

const folder = "/var/lib/pulumi-kubeadm/etcd-snapshots";
const [older, newer] = ["etcd-20261121T060000Z-scheduled", "etcd-20261121T120000Z-before-v1.37.1"] as const;
const pathOf = (name: string): string => `/backups/prod/${name}-etcd-1.db.gz.enc`;
const sent = (name: string): string => `etcd-1: sent s3:/${pathOf(name)}\n`;

describe("etcd-upload.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        node.stub("openssl", `PATH=${quote(process.env["PATH"] ?? "")} exec openssl "$@"`);
        node.write(`${folder}/${older}.db`, "what etcd knew");
        s3Answers("echo 200");
    });

    it("uploads a snapshot that the key decrypts, with no secret in any command line", async () => {
        assert.equal(upload().stdout, sent(older));

        await decryptSnapshot({ sealed: node.path("/body"), opened: node.path("/opened") }, key);
        assert.equal(node.read("/opened"), "what etcd knew");
        assert.doesNotMatch(node.calls().join("\n"), new RegExp(`secret/|Signature|${key}`));
        assert.match(
            node.calls("curl").join(),
            / --header If-None-Match: \* https:\/\/s3\.example\.com:9000\/backups\//,
        );
    });

    const long = { ...login, secretAccessKey: "x".repeat(80) };
    const role = { accessKeyId: credentials.id, secretAccessKey: credentials.key, sessionToken: credentials.session };
    for (const [title, given, expected] of [
        ["static credentials", login, login],
        ["a secret key longer than a SHA-256 block", long, long],
        ["the instance role", undefined, role],
    ] as const) {
        it(`signs as AWS's SDK does, with ${title}`, async () => {
            upload({ login: given });

            const lines = [...node.read("/headers").matchAll(/^(.*?): ?(.*)$/gm)];
            const headers = Object.fromEntries(lines.map(([, name = "", value = ""]) => [name, value]));
            const time = headers["x-amz-date"]?.replace(/(....)(..)(..T..)(..)/, "$1-$2-$3:$4:") ?? "";
            const body = readFileSync(node.path("/body"));
            const own = { host: "s3.example.com:9000", "content-md5": createHash("md5").update(body).digest("base64") };
            const signer = await new S3Client({ region: "us-east-1", credentials: { ...expected } }).config.signer();
            const request = {
                method: "PUT",
                protocol: "https:",
                hostname: "",
                path: pathOf(older),
                headers: own,
                body,
            };
            assert.deepEqual(headers, (await signer.sign(request, { signingDate: new Date(time) })).headers);
        });
    }

    it("uploads each snapshot once, newest first, and again if the destination changes", () => {
        node.write(`${folder}/${newer}.db`);

        assert.equal(upload().stdout, sent(newer) + sent(older));
        assert.equal(upload().stdout, "");
        assert.equal(upload({ endpoint: "https://other.example.com" }).stdout, sent(newer) + sent(older));
    });

    it("sends through the configured proxy", () => {
        s3Answers(`echo "$https_proxy $no_proxy" >${quote(node.path("/proxy"))}; echo 200`);

        upload({ proxy: { url: "http://proxy.example.com:3128", exceptions: ["10.0.0.0/8"] } });

        assert.equal(node.read("/proxy"), "http://proxy.example.com:3128 10.0.0.0/8\n");
    });

    it("uploads only the named snapshot", () => {
        node.write(`${folder}/${newer}.db`);

        assert.equal(upload({}, `${folder}/${older}.db`).stdout, sent(older));
    });

    it("keeps no record of a deleted snapshot", () => {
        upload();
        node.remove(`${folder}/${older}.db`);
        upload();

        const kept = Object.keys(node.files()).filter((file) => file.includes("etcd-upload"));
        assert.deepEqual(kept, ["/var/lib/pulumi-kubeadm/etcd-upload/lock"]);
    });

    for (const [title, answer] of [
        ["already has the snapshot from an interrupted run", "echo 412"],
        ["fails once", '[[ -e $LOG/failed ]] && echo 200 || { touch "$LOG/failed"; echo 500; }'],
        ["does not support conditional writes", "[[ $line == *If-None-Match* ]] && echo 501 || echo 200"],
    ] as const) {
        it(`succeeds with a server that ${title}`, () => {
            s3Answers(answer);

            assert.equal(upload().stdout, sent(older));
        });
    }

    for (const [answer, words] of [
        ["echo '<Code>Expired</Code><Message>old</Message><Token>t</Token>'; echo 400", "HTTP 400 Expired: old"],
        ["echo '<Code>PermanentRedirect</Code><Message>go</Message>'; echo 301", "HTTP 301 PermanentRedirect: go"],
        ["echo 'curl: (7) refused' >&2; echo 000; exit 7", "curl: (7) refused"],
    ] as const) {
        it(`fails with ${words}, and uploads the snapshot on the next run`, () => {
            s3Answers(answer);
            const { status, stderr } = upload();
            s3Answers("echo 200");

            assert.notEqual(status, 0);
            assert.equal(stderr, `${older}.db was not sent to s3://backups/prod: ${words}\n`);
            assert.equal(upload().stdout, sent(older));
        });
    }

    for (const [status, attempts] of [
        [503, 4],
        [429, 4],
        [403, 1],
    ] as const) {
        it(`gives up after ${attempts} answer(s) with status ${status}`, () => {
            s3Answers(`echo ${status}`);

            assert.match(upload().stderr, new RegExp(`HTTP ${status}`));
            assert.equal(node.calls("curl").length, attempts);
        });
    }

    it("uploads nothing if compression fails halfway", () => {
        node.stub("gzip", "echo half; exit 1");

        assert.notEqual(upload().status, 0);
        assert.deepEqual(node.calls("curl"), []);
    });

    function s3Answers(answer: string): void {
        const keep = `for each; do [[ $each != @* ]] || cat "\${each#@}" >'${node.path("/headers")}'; done`;
        makeInstance(node, { others: `${keep}; cp partial '${node.path("/body")}'; ${answer}` });
    }

    function upload(given: Partial<Destination> = {}, file = ""): Run {
        const destination = { to: "s3://backups/prod", endpoint: "https://s3.example.com:9000", login, ...given };
        return node.run({ render: () => `set -- ${file}\n${uploadCommand("etcd-1", destination, key)}` }, {});
    }
});
