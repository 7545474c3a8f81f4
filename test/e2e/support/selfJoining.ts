import { userDataOf } from "../../../components/node/userData";
import { joinTokenProgram } from "../../../components/platforms/aws/joinToken";
import { contextOf } from "../../support/joiningContext";
import { valueOf } from "../../support/mockPulumi";
import { programScript } from "../../support/programScripts";
import type { LocalCluster } from "./cluster";

/** A pool whose machines join by themselves. */
export const pool = {
    name: "self",
    labels: { "example.com/pool": "self" },
    taints: ["example.com/pool=self:NoSchedule"],
    kubelet: { maxPods: 30 },
    containerd: "",
    parameter: "/pulumi-kubeadm/e2e/join-token",
    group: "e2e-self",
    hook: "joined",
};

/** The pool's user data for a running cluster, compressed and base64-encoded. */
export async function userDataFor(cluster: LocalCluster): Promise<string> {
    const endpoint = String(await cluster.output("controlPlaneEndpoint"));
    const caCertificate = String(await cluster.output("caCertificate"));
    const context = contextOf({
        settings: { platform: "local" },
        endpoint,
        caCertificate,
        mirror: "file:///opt/mirror",
    });
    return valueOf(userDataOf(pool, context).text);
}

/** A script that writes `environment` to /etc/environment and makes control-plane-1 publish join tokens. */
export function handOverTokens(environment: string): string {
    const values = { NODE: "control-plane-1", JOIN_TOKEN: joinTokenProgram("control-plane-1", pool.parameter) };
    return `cat >/etc/environment <<'END'\n${environment}END\n${programScript("install-join-token").render(values)}`;
}
