import { flannelManifest } from "../../components/addons/flannel";
import { metricsServerManifest } from "../../components/addons/metricsServerManifest";
import { networkPoliciesManifest } from "../../components/addons/networkPolicies";
import { nodeDnsPatch } from "../../components/addons/nodeDns";

/** What plain.sh applies, so that its cluster runs the same pods as the program's. */
export const manifests = [
    flannelManifest({ podSubnet: "10.244.0.0/16" }),
    networkPoliciesManifest(),
    metricsServerManifest({ verifiesKubelets: false, hasOneNode: false }),
].join("\n---\n");

/** The patch that turns CoreDNS's pod template into the node-dns DaemonSet. */
export const nodeDns = nodeDnsPatch();
