import assert from "node:assert/strict";
import { Computer } from "../../support/internet/computer";
import type { Fault } from "../../support/internet/sites";

/** In the order in which the first `npm start` needs them. */
const sites: readonly { readonly site: string; readonly named?: string; readonly faults: readonly Fault[] }[] = [
    { site: "get.pulumi.com", faults: ["unavailable", "cut", "changed", "untrusted"] },
    { site: "dl.k8s.io", faults: ["unavailable", "stalled", "cut", "changed", "untrusted"] },
    { site: "github.com", faults: ["unavailable", "cut", "changed", "untrusted"] },
    { site: "registry.k8s.io", faults: ["unavailable", "untrusted"] },
    { site: "ghcr.io", faults: ["unavailable", "untrusted"] },
    { site: "registry-1.docker.io", named: "Docker Hub", faults: ["unavailable", "untrusted"] },
];

const mocha = ["mocha", "--no-config", "--import=tsx", "--timeout=900000"];

describe("a new computer with internet access", () => {
    const computer = new Computer();

    before(() => computer.start());

    after(() => computer.end());

    for (const { site, named = site, faults } of sites) {
        for (const fault of faults) {
            it(`gets an error with retry advice when a download from ${site} is ${fault}`, async () => {
                computer.fail(site, fault);

                const { code, output } = await computer.npm("start", "--", "--online").finished;

                assert.equal(code, 1, output);
                assert.match(output, new RegExp(`${named}.*run the same command again`, "s"));
            });
        }
    }

    it("creates a cluster when the same command is run again", async () => {
        computer.fail("none");

        const output = await computer.npm("start", "--", "--online").succeeds();

        assert.equal(readyNodes(output), 5, output);
    });

    it("runs a pod that pulls its image by name, and reaches a site by name", async () => {
        assert.match(
            await outputOfPod("nslookup -type=a ghcr.io. && nc -w 5 10.0.2.100 443"),
            /Address: 10\.0\.2\.100/,
        );
    });

    it("creates a cluster from machines that download all software themselves", async () => {
        await computer.npm("exec", "--", ...mocha, "test/e2e/scenarios/downloads.ts").succeeds();
    });

    it("creates a cluster from an empty cache behind a proxy", async () => {
        await computer.npm("stop").succeeds();
        await computer.run("rm", "--recursive", ".cache");
        computer.moveBehindProxy();

        const output = await computer.npm("start", "--", "--online").succeeds();

        assert.equal(readyNodes(output), 5, output);
        assert.match(await outputOfPod("echo pulled through the proxy"), /^pulled through/m);
        await computer.npm("stop").succeeds();
    });

    async function outputOfPod(script: string): Promise<string> {
        const kubectl = (...args: string[]) => computer.npm("run", "--silent", "kubectl", "--", ...args).succeeds();
        await kubectl("run", "web", "--image=web", "--restart=OnFailure", "--", "sh", "-c", script);
        await kubectl("wait", "pod/web", "--for=jsonpath={.status.phase}=Succeeded", "--timeout=120s").catch(async () =>
            assert.fail(await kubectl("describe", "pod/web")),
        );
        return kubectl("logs", "web");
    }
});

/** Counts the Ready nodes in the output of `kubectl get nodes`. */
function readyNodes(output: string): number {
    return output.split("\n").filter((line) => /^(control-plane|worker)-\d+ +Ready /.test(line)).length;
}
