import { once } from "node:events";
import { join } from "node:path";
import { parseDocument } from "yaml";
import { quote } from "../../../components/machine/script";
import { kubeconfigField, serverName } from "../../stack/apiServer";
import { temporaryFolder } from "../../stack/clusterFiles";
import { replaceFile } from "../../stack/files";
import { openCluster } from "../../stack/openCluster";
import { freePort } from "../../stack/portForward";
import type { Stack } from "../../stack/stack";
import { privateBastion, withTunnelAt } from "../../stack/tunnel";

/** Keeps a tunnel to the API server open until this process is interrupted. */
export async function tunnel(stack: Stack, givenPort: number | undefined): Promise<number> {
    const opened = await openCluster(stack);
    const { kubeconfig, endpoint } = opened.cluster;
    const wanted =
        givenPort ??
        (privateBastion(opened.cluster) && Number(kubeconfigField(kubeconfig, "server").split(":").at(-1)));
    const port = await freePort(wanted);
    if (wanted !== undefined && port !== wanted) {
        throw new Error(`port ${wanted} of 127.0.0.1 is in use or reserved; choose another with --port`);
    }
    return withTunnelAt(opened, port, async ({ server, problem }) => {
        if (server === undefined) {
            throw new Error(problem);
        }
        const [document, file] = [parseDocument(kubeconfig), join(temporaryFolder(), "kubeconfig")];
        document.setIn(["clusters", 0, "cluster", "server"], server);
        document.setIn(["clusters", 0, "cluster", "tls-server-name"], serverName(kubeconfig));
        replaceFile(file, document.toString({ lineWidth: 0 }));
        const interrupted = Promise.race([once(process, "SIGINT"), once(process, "SIGTERM")]);
        console.error(`Forwarding ${server} to ${endpoint} until Ctrl-C. In another terminal, run:`);
        console.log(`export KUBECONFIG=${quote(file)}`);
        await interrupted;
        return 0;
    });
}
