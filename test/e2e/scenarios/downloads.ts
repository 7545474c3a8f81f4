/* Runs inside the simulated computer of support/internet. The machines download all software from vendor sites. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { newCluster } from "../support/clusters";
import { type ExistingMachine, ExistingMachines } from "../support/existingMachines";
import { containerSettings, encrypted } from "../support/hostSettings";

const network = "172.31.227";
const machines = new ExistingMachines("downloads-e2e", network);
const names = ["load-balancer", "control-plane-1", "worker-1"];

describe("machines with internet access", () => {
    const hosts: Record<string, ExistingMachine> = {};

    before(async () => {
        await machines.start();
        for (const [index, name] of names.entries()) {
            hosts[name] = await machines.make(11 + index);
            await machines.on(11 + index, internetBy(`${network}.1`));
        }
    });

    it("become a cluster without a file mirror, with images from a registry that requires a login", async () => {
        const cluster = newCluster("e2e-downloads", {
            platform: "hosts",
            controlPlaneNodes: 1,
            workerNodes: 1,
            ...containerSettings,
            mirror: undefined,
            registryMirrors: { "registry.k8s.io": ["https://harbor.example.com"] },
            hosts,
        });
        const logins = "harbor.example.com: { username: robot, password: word }";
        cluster.configure({ registryLogins: await encrypted(cluster, logins, "registryLogins") });
        cluster.configure({ hostsKey: await encrypted(cluster, machines.key) });

        await cluster.start().succeeds();

        assert.deepEqual(await cluster.readyNodes(), ["control-plane-1", "worker-1"]);
        await cluster.start("--expect-no-changes").succeeds();
        await cluster.stop();
        await machines.stop();
    });
});

/** A script that resolves vendor sites to the host and trusts its CAs. Kubernetes images are only in Harbor. */
function internetBy(address: string): string {
    const lines = readFileSync("/etc/hosts", "utf8").split("\n");
    const sites = lines.flatMap((line) => /^10\.0\.2\.100 (?!registry\.k8s\.io)(\S+)$/.exec(line)?.[1] ?? []);
    const trusted = readFileSync("/etc/ssl/certs/ca-certificates.crt", "utf8");
    return [
        `cat >>/etc/hosts <<'END'\n${sites.map((site) => `${address} ${site}`).join("\n")}\nEND`,
        `cat >/etc/ssl/certs/ca-certificates.crt <<'END'\n${trusted}END`,
    ].join("\n");
}
