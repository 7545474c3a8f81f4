import assert from "node:assert/strict";
import { join } from "node:path";
import { GatewayCluster } from "../../../../cli/commands/conformance/gatewayCluster";
import { runGatewayTests } from "../../../../cli/commands/conformance/gatewayTests";
import { Sandbox } from "../../setup/sandbox";

const passed = `    --- PASS: Gateway/One (1.00s)
        --- PASS: Gateway/One/request (0.10s)
    --- SKIP: Gateway/Mesh (0.00s)
`;

describe("Gateway API's conformance suite", () => {
    const sandbox = new Sandbox();
    const cluster = new GatewayCluster("kubectl", ["--kubeconfig=file"]);
    const cleanUps = () => sandbox.calls("kubectl").filter((call) => call.includes(" delete ")).length;
    const run = async (output: string, exitCode: number, only?: string) => {
        sandbox.stub("kubectl", "echo coredns:1");
        sandbox.stub("gateway-conformance", `echo '${output}'; exit ${exitCode}`);
        const lines: string[] = [];
        const paths = { programs: join(sandbox.path, "bin"), log: join(sandbox.path, "log") };
        const code = await runGatewayTests(cluster, {
            ...paths,
            registry: "here",
            only,
            print: (line) => void lines.push(line),
        });
        return [code, ...lines.slice(0, -1)];
    };

    it("counts neither subtests nor skipped tests, and cleans up before and after", async () => {
        assert.deepEqual(await run(passed, 0), [0, "1 passed, 0 failed"]);
        assert.match(
            sandbox.calls("gateway-conformance").join(),
            /--coredns-image=coredns:1 --echo-image=here\/echo-basic:built$/,
        );
        assert.equal(cleanUps(), 2);
    });

    it("fails if a test or the test binary fails", async () => {
        assert.deepEqual(await run(`${passed}    --- FAIL: Gateway/Two (2.00s)`, 1), [
            1,
            "failed: Two",
            "1 passed, 1 failed",
        ]);
        assert.equal((await run(passed, 2))[0], 1);
    });

    it("throws if no test ran, and still cleans up", async () => {
        await assert.rejects(run("PASS", 0), /reported no results/);
        assert.equal(cleanUps(), 2);
        await assert.rejects(run("PASS", 0, "typo"), /matches no core test/);
    });

    it("distinguishes a missing GatewayClass from an unreachable cluster", async () => {
        for (const kubectl of ["", "[[ $3 != crd ]] || echo found"]) {
            sandbox.stub("kubectl", kubectl);
            await assert.rejects(cluster.check(), /no GatewayClass traefik; .*ingress: traefik.*gatewayApi: true/);
        }
        sandbox.stub("kubectl", "echo refused >&2; exit 1");
        await assert.rejects(cluster.check(), /failed: refused/);
    });

    it("refuses only Traefik's Ingresses that serve every host", async () => {
        const http = { paths: [{ path: "/" }] };
        const specs = {
            all: { rules: [{ http }] },
            one: { rules: [{ host: "a", http }] },
            other: { ingressClassName: "nginx", defaultBackend: {} },
        };
        const items = Object.entries(specs).map(([name, spec]) => ({ metadata: { namespace: "shop", name }, spec }));
        sandbox.stub("kubectl", `echo '${JSON.stringify({ items })}'`);

        await assert.rejects(cluster.check(), /serve every host: shop\/all;/);
    });
});
