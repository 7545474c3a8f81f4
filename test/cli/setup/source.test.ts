import assert from "node:assert/strict";
import { checkBeforeUp } from "../../../cli/setup/checks/main";
import { planWork } from "../../../cli/setup/plan";
import { announceSource, chooseSource, type SourceMode } from "../../../cli/setup/source";
import { Sandbox, stderrOf } from "./sandbox";

const checksums = "https://get.pulumi.com/releases/sdk/pulumi-3.259.0-checksums.txt";
const untrusted = 'echo "curl: (60) SSL certificate problem: self-signed certificate" >&2; exit 60';

describe("the source of software", () => {
    const sandbox = new Sandbox();

    it("is the vendors' sites when they have the files that will be fetched", async () => {
        sandbox.stub("curl", "");

        assert.equal(
            await choose(),
            "online, get.pulumi.com and dl.k8s.io are reachable: official Pulumi and Kubernetes are downloaded\n",
        );
        assert.match(sandbox.calls("curl")[0] ?? "", / --retry 2 /);
        assert.deepEqual(
            sandbox.calls("curl").map((call) => call.split(" ").at(-1)),
            [checksums, "https://dl.k8s.io/release/stable.txt"],
        );
    });

    it("is package registries if a site is unreachable, with curl's reason", async () => {
        sandbox.stub("curl", untrusted);

        assert.equal(
            await choose(),
            "offline, https://get.pulumi.com is unreachable (curl: (60) SSL certificate problem: self-signed certificate): " +
                "Pulumi and Kubernetes are built from source\n",
        );
    });

    it("is announced for Pulumi alone if machines download Kubernetes themselves", async () => {
        sandbox.stub("curl", untrusted);
        sandbox.write("Pulumi.dev.yaml", "config:\n  pulumi-kubeadm:platform: hosts\n");

        assert.match(await choose(), /\): Pulumi is built from source\n$/);
    });

    it("is probed without retries if an offline build exists", async () => {
        sandbox.stub("curl", untrusted);
        sandbox.write("cache/offline/toolchain/abc/bin/pulumi", "");
        await choose();

        assert.match(sandbox.calls("curl").join(), / --retry 0 /);
    });

    it("is unavailable offline without Go, which is reported once before anything is built", async () => {
        sandbox.stub("curl", untrusted);
        sandbox.stub("go", "exit 127");
        sandbox.stub("docker", "");
        const source = await chooseSource(sandbox.summary);
        const plan = await planWork(source, sandbox.summary);

        assert.equal(plan.problems.length, 1);
        await assert.rejects(
            checkBeforeUp(sandbox.stack, sandbox.summary, source, plan),
            /^ {2}offline, https:\/\/get\.pulumi\.com is unreachable \(curl: \(60\) .*\): Go 1\.26\.8 or newer is needed .* found: none\./m,
        );
    });

    const cases: { config: string; variable?: string; asked?: SourceMode; mode: string; url?: string }[] = [
        { config: "{}", variable: "offline", mode: "offline" },
        { config: "{}", variable: "offline", asked: "online", mode: "online" },
        { config: "{ mirror: 'https://m' }", mode: "online", url: "https://m" },
        { config: "{ mirror: 'https://m' }", variable: "offline", mode: "offline", url: "https://m" },
        { config: "{ mirror: 'file:///m' }", mode: "online", url: "file:///m" },
        { config: "{ mirror: 'file:///m', platform: hosts }", asked: "offline", mode: "offline" },
    ];
    for (const { config, variable = "", asked, mode, url } of cases) {
        it(`is ${mode} without a probe for ${config}, variable "${variable}" and flag "${asked ?? ""}"`, async () => {
            sandbox.stub("curl", "");
            sandbox.write("Pulumi.dev.yaml", `config: ${config}\n`);
            process.env["PULUMI_KUBEADM_SOURCE"] = variable;

            assert.deepEqual(await chooseSource(sandbox.summary, asked), { mode, reason: "as requested" });
            assert.deepEqual([process.env["PULUMI_KUBEADM_SOURCE"], process.env["BASE_URL"]], [mode, url]);
            assert.deepEqual(sandbox.calls("curl"), []);
        });
    }

    it("refuses another value of the variable", async () => {
        process.env["PULUMI_KUBEADM_SOURCE"] = "cached";

        await assert.rejects(chooseSource(sandbox.summary), {
            message: 'PULUMI_KUBEADM_SOURCE is "cached"; it must be online or offline',
        });
    });

    async function choose(): Promise<string> {
        const source = await chooseSource(sandbox.summary);
        return stderrOf(() => {
            announceSource(source, sandbox.summary);
        });
    }
});
