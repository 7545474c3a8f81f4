import type { runtime } from "@pulumi/pulumi";
import type { Resources } from "../../components/changes/lastOutputs";
import { Pki, type PkiArgs } from "../../components/pki/pki";
import { type MockPulumi, mockPulumi } from "./mockPulumi";
import { tlsOutputs } from "./tlsOutputs";

/** The PKI of the cluster `dev` under mocks, and the state that it leaves. A seed is the name of its resource. */
export async function mockPki(args: Partial<PkiArgs>): Promise<{ pki: Pki; engine: MockPulumi; state: Resources }> {
    const outputs = (resource: runtime.MockResourceArgs) => ({ ...tlsOutputs(resource), result: resource.name });
    const engine = await mockPulumi({ outputs });
    const pki = new Pki("dev-pki", { etcd: "stacked", renewBeforeDays: 90, ...args });
    const saved = (await engine.resources()).map(
        ({ urn, type, name, inputs }) => [urn, { outputs: { ...inputs, ...outputs({ type, name, inputs }) } }] as const,
    );
    return { pki, engine, state: Object.fromEntries(saved) };
}
