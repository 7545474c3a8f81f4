import assert from "node:assert/strict";
import { spawnSync, type SpawnSyncReturns } from "node:child_process";
import { join } from "node:path";
import { packageRoot } from "../../../../base/packageRoot";
import type { Conversion } from "../../../../cli/setup/import/convert";

const file = "apiVersion: kubeadm.k8s.io/v1beta4\r\nkind: ClusterConfiguration\r\nclusterName: shop\r\n";

function runImport(input: string | Buffer, ...args: readonly string[]): SpawnSyncReturns<string> {
    const command = [join(packageRoot, "cli/bin.js"), "import", ...args];
    return spawnSync(process.execPath, command, { cwd: "/", input, encoding: "utf8" });
}

describe("pulumi-kubeadm import, outside a project,", () => {
    it("prints the stack file on stdout and the report on stderr", () => {
        const { status, stdout, stderr } = runImport(`${file}certificatesDir: /pki`, "-");

        assert.deepEqual([status, stdout], [1, "config:\n  pulumi-kubeadm:clusterName: shop\n"]);
        assert.match(stderr, /^Not carried over:\n {2}ClusterConfiguration.certificatesDir: is always /m);
    });

    it("reads UTF-16, and prints only JSON with --json", () => {
        const { status, stdout, stderr } = runImport(Buffer.from(`\ufeff${file}`, "utf16le"), "-", "--json");

        assert.deepEqual([status, (JSON.parse(stdout) as Conversion).config, stderr], [0, { clusterName: "shop" }, ""]);
    });

    it("refuses an endless file", () => {
        const { status, stdout, stderr } = runImport("", "/dev/zero");

        assert.deepEqual([status, stdout], [2, ""]);
        assert.match(stderr, /^\/dev\/zero: is larger than 4 MiB/);
    });
});
