import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LocalWorkspace, type Stack } from "@pulumi/pulumi/automation";
import { Pki } from "../../components/pki/pki";
import { nameOf } from "../e2e/support/events";
import "./support/isolatedConnections";
import { requireEngine } from "./support/requireEngine";

const day = 24 * 3600 * 1000;

describe("certificates that the program issues, under the real engine and its tls plugin", () => {
    const folder = mkdtempSync(join(tmpdir(), "certificates-"));
    let stack: Stack;

    before(async function () {
        requireEngine(this);
        const program = () => Promise.resolve(new Pki("pki", { etcd: "external", renewBeforeDays: 90 }));
        const envVars = {
            PULUMI_HOME: join(folder, "home"),
            PULUMI_BACKEND_URL: `file://${folder}`,
            PULUMI_CONFIG_PASSPHRASE: "test",
        };
        stack = await LocalWorkspace.createOrSelectStack(
            { stackName: "test", projectName: "test", program },
            { workDir: folder, envVars },
        );
        await stack.up();
    });

    after(() => {
        rmSync(folder, { recursive: true });
    });

    const ages = [
        { daysLeft: 365, due: [] },
        { daysLeft: 89, due: ["pki-etcd-client"] },
        { daysLeft: 29, due: ["pki-admin", "pki-etcd-client"] },
        { daysLeft: -100, due: ["pki-admin", "pki-etcd-client", "pki-etcd-steps", "pki-steps"] },
    ];

    ages.forEach(({ daysLeft, due }) => {
        it(`are renewed when due, without a refresh: ${String(due.length)} with ${String(daysLeft)} days left`, async () => {
            await age(daysLeft);

            assert.deepEqual(await renewed(), due);
        });
    });

    /** Edits the state so that all certificates expire in this many days. */
    async function age(daysLeft: number): Promise<void> {
        const state = await stack.exportStack();
        for (const { outputs } of certificatesOf(state.deployment)) {
            outputs.validityEndTime = new Date(Date.now() + daysLeft * day).toISOString();
        }
        await stack.importStack(state);
    }

    /** Runs an update and returns the names of the certificates that it renewed. */
    async function renewed(): Promise<string[]> {
        const before = await texts();
        await stack.up();
        const after = await texts();
        return [...after.keys()].filter((name) => after.get(name) !== before.get(name)).sort();
    }

    /** The PEM of each certificate by name. */
    async function texts(): Promise<Map<string, unknown>> {
        const state = await stack.exportStack();
        return new Map(certificatesOf(state.deployment).map(({ urn, outputs }) => [nameOf(urn), outputs.certPem]));
    }
});

/** The certificates of a deployment, to be changed in place. */
function certificatesOf(deployment: unknown) {
    const { resources } = deployment as {
        resources: { urn: string; type: string; outputs: Record<string, unknown> }[];
    };
    return resources.filter(({ type }) => type === "tls:index/locallySignedCert:LocallySignedCert");
}
