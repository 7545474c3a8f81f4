import { join } from "node:path";
import { gatewayApiVersion } from "../../base/addonSoftware";
import { packageRoot } from "../../base/packageRoot";
import { cacheFolder } from "../stack/files";
import { capture } from "../stack/process";
import { isOnPath } from "../stack/pulumiHome";
import { say } from "./progress";
import { runScript } from "./script";
import type { Source } from "./source";

/**
 * Builds the Gateway API conformance suite, because upstream publishes no binary. Returns the output folder.
 * In offline mode or on platform `local`, the folder also contains the container image of the tests' backend.
 */
export async function gatewaySuite({ mode }: Source, platform: string): Promise<string> {
    if (!isOnPath("go")) {
        throw new Error("--gateway needs Go to build the suite, but go is not on PATH; see https://go.dev/doc/install");
    }
    if (mode === "offline" || platform === "local") {
        return runScript({ path: "offline/build-gateway-conformance.sh" });
    }
    const name = `gateway-conformance-${gatewayApiVersion}`;
    const folder = join(cacheFolder(), "online", name);
    say("building Gateway API's conformance suite; the first build takes a few minutes");
    const args = ["-C", join(packageRoot, "offline", "modules", name), "build", "-buildvcs=false", "-o", `${folder}/`];
    const { exitCode } = await capture("go", args, { env: { GOWORK: "off", CGO_ENABLED: "0" }, showsErrors: true });
    if (exitCode !== 0) {
        throw new Error("Gateway API's conformance suite could not be built; see Go's error above");
    }
    return folder;
}
