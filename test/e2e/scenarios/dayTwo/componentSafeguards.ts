import { join } from "node:path";
import { defaultKubernetes } from "../../../../base/kubernetes";
import type { Settings } from "../../support/cluster";
import { project } from "../../support/componentCluster";
import { containerSettings } from "../../support/hostSettings";
import { safeguardsHold } from "../../support/safeguards";

describe("the safeguards of a protected component", () => {
    before(async () => {
        await project.use("clusters.ts");
        await project.configure("machines", { shop: ["load-balancer", "control-plane-1", "worker-1"] });
        await update({});
    });

    after(() => update({ deletionProtection: false }));

    // Pulumi remembers the selected stack per backend, so a copy of the state has none.
    const environment = (): NodeJS.ProcessEnv => ({ ...project.environment, PULUMI_STACK: "dev" });

    safeguardsHold({ ...project, name: "shop", environment, configure });
});

async function configure(edit: Settings): Promise<string> {
    const usual = { ...containerSettings, kubernetesVersion: defaultKubernetes, deletionProtection: true };
    await project.configure("settings", { ...usual, ...edit });
    return join(project.folder, "Pulumi.dev.yaml");
}

async function update(edit: Settings): Promise<void> {
    await configure(edit);
    await project.pulumi("up", "--yes", "--skip-preview");
}
