import assert from "node:assert/strict";
import { waitFor } from "../../support/command";
import { UserComputer } from "../../support/userComputer/userComputer";

describe("the quick start of an ordinary user on Debian 13 with cgroup v2", function () {
    // The first run builds a kernel, and processes start slowly in it.
    this.timeout("90m");
    this.bail(true);
    const computer = new UserComputer();
    const dockerObjects = (): Promise<string> =>
        computer.succeeds("docker ps --all --quiet && docker network ls --quiet && docker volume ls --quiet");
    let objectsBefore: string;

    before(async () => {
        await computer.start();
        await computer.succeeds(
            "sed --in-place 's/PlaneNodes: .*/PlaneNodes: 1/; s/workerNodes: .*/workerNodes: 0/' Pulumi.dev.yaml",
        );
        objectsBefore = await dockerObjects();
    });

    after(() => computer.stop());

    it("has OpenSSH 10, no kernel configuration and no root privileges", async () => {
        assert.match(await computer.succeeds("ssh -V"), /^OpenSSH_10\./);
        assert.equal(await computer.succeeds("stat --file-system --format %T /sys/fs/cgroup"), "cgroup2fs\n");
        assert.equal(await computer.succeeds("id --groups --name"), "tester docker\n");
        await computer.succeeds("test ! -e /proc/config.gz && ! command -v sudo");
    });

    it("creates a Ready node with npm start", async () => {
        assert.match(await computer.succeeds("npm start"), /^control-plane-1 +Ready /m);
    });

    it("lists the node with npm run kubectl", async () => {
        assert.match(await computer.succeeds("npm run kubectl -- get nodes"), /^control-plane-1 +Ready /m);
    });

    it("serves the page of npm run app", async () => {
        const url = /^Open (http:\S+)$/m.exec(await computer.succeeds("npm run app"))?.[1] ?? assert.fail("no URL");

        const page = await waitFor("the page", 300, () => computer.succeeds(`curl --fail --silent ${url}`));

        assert.match(page, /visit <b>1<\/b>/);
    });

    it("is healthy according to npm run status", async () => {
        assert.match(await computer.succeeds("npm run status"), /\bhealthy\b/);
    });

    it("leaves no container, network, volume, process or state after npm stop", async () => {
        await computer.succeeds("npm stop");

        assert.equal(await dockerObjects(), objectsBefore);
        await computer.succeeds("test ! -e .state/dev -a ! -e ~/.pulumi -a ! -e ~/.kube -a ! -e ~/.ssh");
        // ssh-agent checks every 10 s whether its command has ended.
        await waitFor("all processes to exit", 120, () =>
            computer.succeeds("! pgrep --list-name '^(ssh|pulumi|kube|node)'"),
        );
    });
});
