import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { appendFileSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { writeIn } from "../support/writeIn";

describe("conformance-suite.sh, online", () => {
    const arch = process.arch === "arm64" ? "arm64" : "amd64";
    const [archive, kubectl] = [`kubernetes-test-linux-${arch}.tar.gz`, `bin/linux/${arch}/kubectl`];
    let folder: string;
    let release: string;
    const get = () =>
        spawnSync(join(__dirname, "../../scripts/conformance-suite.sh"), ["1.37.1", "--online"], {
            encoding: "utf8",
            env: { ...process.env, BASE_URL: `file://${folder}`, PULUMI_KUBEADM_CACHE: join(folder, "cache") },
        });

    beforeEach(() => {
        folder = mkdtempSync(join(tmpdir(), "suite-"));
        release = join(folder, "dl.k8s.io/release/v1.37.1");
        for (const file of [
            kubectl,
            ...["e2e.test", "ginkgo", "kubemark"].map((name) => `kubernetes/test/bin/${name}`),
        ]) {
            writeIn(release, file, file);
        }
        const publish = 'tar czf "$1" kubernetes; for file; do sha256sum "$file" | head -c 64 >"$file.sha256"; done';
        execFileSync("bash", ["-c", publish, "-", archive, kubectl], { cwd: release });
    });

    afterEach(() => {
        rmSync(folder, { recursive: true });
    });

    it("downloads the three programs once", () => {
        assert.equal(get().status, 0);
        rmSync(release, { recursive: true });

        assert.deepEqual(readdirSync(get().stdout.trim()), ["e2e.test", "ginkgo", "kubectl"]);
    });

    it("refuses a file that was changed", () => {
        appendFileSync(join(release, kubectl), "changed");

        const { status, stderr } = get();

        assert.equal(status, 1);
        assert.match(stderr, /kubectl does not have its publisher's checksum/);
    });
});
