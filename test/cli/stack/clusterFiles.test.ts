import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { resultsFolder, writeClusterFiles } from "../../../cli/stack/clusterFiles";
import { IncompleteClusterError, parseCluster } from "../../../cli/stack/parseCluster";
import type { Stack } from "../../../cli/stack/stack";
import { machineAccess, outputsWithAccess } from "../../support/clusterStack";

const admin = machineAccess("admin", "bastion", { host: "10.0.0.5", port: 2222, user: "root" });
const direct = [admin, machineAccess("worker-1", "worker")];
const overAdmin = [admin, machineAccess("worker-1", "worker", { bastion: "admin" })];
const proxyCommand =
    "ssh -i .state/dev/login-key -o UserKnownHostsFile=.state/dev/known_hosts -F none -o BatchMode=yes -o IdentitiesOnly=yes -o StrictHostKeyChecking=yes -W %h:%p ssh://root@10.0.0.5:2222\n";

describe("the files of a cluster", () => {
    let stack: Stack;

    beforeEach(() => {
        const project = mkdtempSync(join(tmpdir(), "cluster-files-"));
        const [file, folder] = [join(project, "Pulumi.dev.yaml"), join(project, ".state", "dev")];
        stack = { name: "dev", qualifiedName: "dev", project, file, folder, isProgram: true, cluster: undefined };
    });

    afterEach(() => {
        rmSync(stack.project, { recursive: true });
    });

    it("hold the credentials, for this user only", () => {
        write(outputsWithAccess(1, { kubeconfig: "kind: Config", loginKey: "key\n", machines: overAdmin }));

        const files = ["kubeconfig", "login-key", "known_hosts", "proxy-command"];
        const knownHosts = "[10.0.0.5]:2222 ssh-ed25519 AAAA\nworker-1 ssh-ed25519 AAAA\n";
        assert.deepEqual(files.map(read), ["kind: Config\n", "key\n", knownHosts, proxyCommand]);
        assert.ok(files.every((file) => (statSync(join(stack.folder, file)).mode & 0o777) === 0o600));
    });

    it("lose the proxy command when the bastion is removed", () => {
        write(outputsWithAccess(1, { machines: overAdmin }));

        write(outputsWithAccess(1, { machines: direct }));

        assert.ok(!existsSync(join(stack.folder, "proxy-command")));
    });

    it("lose the login key when the cluster switches to an SSH agent", () => {
        write(outputsWithAccess(1, { loginKey: "key", machines: overAdmin }));

        write(outputsWithAccess(1, { loginKey: "", machines: overAdmin }));

        assert.ok(!existsSync(join(stack.folder, "login-key")));
        assert.doesNotMatch(read("proxy-command"), /login-key|IdentitiesOnly/);
    });

    it("stay if the stack has no outputs", () => {
        write(outputsWithAccess(1, { loginKey: "key", machines: overAdmin }));

        assert.throws(() => write({}), IncompleteClusterError);

        assert.deepEqual(["login-key", "proxy-command"].map(read), ["key\n", proxyCommand]);
    });

    it("are in a private folder outside the user's own project", () => {
        stack = { ...stack, isProgram: false };

        const folder = write(outputsWithAccess());

        assert.equal(statSync(folder).mode & 0o777, 0o700);
        assert.equal(readFileSync(join(folder, "login-key"), "utf8"), "the login key of dev\n");
        assert.ok(!existsSync(stack.folder));
    });

    it("keep results below the stack's folder, whatever the component's name", () => {
        const folders = ["east", "..", "a/../b"].map((component) => resultsFolder(stack, { component }));

        assert.deepEqual(
            folders,
            ["east", "%2E.", "a%2F..%2Fb"].map((name) => `${stack.folder}/clusters/${name}`),
        );
    });

    function write(outputs: object): string {
        return writeClusterFiles(stack, parseCluster(outputs));
    }

    function read(file: string): string {
        return readFileSync(join(stack.folder, file), "utf8");
    }
});
