import assert from "node:assert/strict";
import { gzipSync } from "node:zlib";
import { filesIn } from "../../../../cli/commands/logs/machineLogs";
import { publicConfig } from "../../../../cli/commands/logs/publicConfig";
import { redacted, redactor } from "../../../../cli/commands/logs/redact";
import { secretsIn, secretsInConfig } from "../../../../cli/commands/logs/secrets";
import { assignments } from "../../../../components/machine/script";

const base64 = (text: string): string => Buffer.from(text).toString("base64");
const packed = (text: string): string => gzipSync(text).toString("base64");

describe("redaction", () => {
    for (const [template, secret] of [
        ["[bootstrap-token] Using % now", "abcdef.0123456789abcdef"],
        ["kubeadm join --certificate-key % --control-plane", "f8902e11"],
        ["Using certificate key:\n%\n", "f8902e11"],
        ["a % b", "-----BEGIN EC PRIVATE KEY-----\nkubelet: MHcC\n-----END EC PRIVATE KEY-----"],
        ["kubelet: %\n", "MHcC".repeat(16)],
        ["data %", base64("-----BEGIN EC PRIVATE KEY-----")],
        ["secret: %", base64("k".repeat(32))],
        ["got %", "eyJhbGciOiJ9.eyJzdWIiOiJ9.c2ln"],
        ["proxy http://%@proxy:3128/", "me:p@ss"],
        ["GET /a?X-Amz-Signature=%&b=1", "abc"],
        ["Authorization: %", "Basic YTpi"],
        ['{"password":%}', '"two words"'],
        ['msg="{\\"password\\":%}"', '\\"two words\\"'],
        ["AWS_SECRET_ACCESS_KEY=% x", "abc/def"],
        ["--oidc-client-secret=%", "abc"],
        ["auth_pass %", "abc"],
        ["EnvVar{Name:DB,Value:%,ValueFrom:nil,}", "a, b"],
    ] as const) {
        it(`finds an unknown secret in ${JSON.stringify(template)}`, () => {
            assert.equal(redactor([])(template.replace("%", secret)), template.replace("%", redacted));
        });
    }

    it("keeps what a report needs", () => {
        const text = `pod="kube-system/etcd-control-plane-1" https://10.0.0.1:2379 image@sha256:${"a1".repeat(32)}
tls:index/privateKey:PrivateKey::dev-ca random:index/randomPassword:RandomPassword::dev-seed
secret "web" not found; container ${"b2".repeat(32)}
--client-cert-auth=true --tls-private-key-file=/etc/kubernetes/pki/apiserver.key failed to fetch token: connection refused`;

        assert.equal(redactor(["net"])(text), text);
    });

    it("finds a known secret in every encoding, and at every offset in base64", () => {
        const secret = 'corr"ect hörse/battery';
        const texts = [
            secret,
            JSON.stringify(secret),
            encodeURIComponent(secret),
            ...["", "a", "ab"].map((start) => base64(`${start}${secret}.`)),
        ];

        for (const text of texts) {
            assert.match(redactor([secret])(text), /^.{0,3}\[redacted\].{0,6}$/);
        }
    });

    it("learns secrets from the configuration and from the values of steps", () => {
        const stdin = packed(
            assignments({ NODE: "worker-1", TOKEN_SECRET: "it's mine", FILES: ["a", 'b\npassword = "in-file"'] }).join(
                "\n",
            ),
        );
        const config = {
            "p:registryLogins": { value: "r.example:\n  username: robot\n  password: pw1", secret: true },
            "p:httpProxy": { value: "http://me:p%40ss@proxy" },
            "p:addonSecrets": { value: '{"db":{"pin":1234}}', objectValue: { db: { pin: 1234 } } },
            "p:clusterName": { value: "shop" },
        };
        const redact = redactor([...secretsIn({ stdin }), ...secretsInConfig(config)]);

        const text = redact(`worker-1 shop robot it's mine in-file pw1 ${base64("robot:pw1")} p@ss 1234`);

        assert.equal(text, `worker-1 shop robot${` ${redacted}`.repeat(6)}`);
    });

    it("shows only the public keys of the configuration", () => {
        const hidden = {
            hostsKey: "x",
            hostKey: "x",
            "aws:secretKey": "x",
            ciliumValues: {},
            manifests: [],
            nodes: '{"a":1}',
        };

        assert.deepEqual(publicConfig({ ...hidden, workerNodes: 2, charts: [{ name: "db", values: { a: "x" } }] }), {
            ...Object.fromEntries(Object.keys(hidden).map((key) => [key, redacted])),
            workerNodes: 2,
            charts: [{ name: "db", values: redacted }],
        });
    });

    it("drops cut lines, unfinished files and paths outside the machine's folder", () => {
        const output = `Welcome\nfile a/b.log ${packed("\nwhole".padStart(500_000, "x"))} end\nfile ../c ${packed("c")} end\nfile d H4sI`;

        assert.deepEqual([...filesIn(output)], [["a/b.log", "[truncated]\nwhole"]]);
    });
});
