import { chmodSync, existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { cacheFolder } from "../stack/files";
import { createInCache, downloadFile, downloadText, extract, urlOf, verifyChecksum } from "./download";
import { withProgress } from "./progress";
import { runScript } from "./script";
import type { Source } from "./source";
import { downloadTarget } from "./system";

const task = "download-conformance";

/** Downloads or builds e2e.test, ginkgo and kubectl for a Kubernetes version, unless cached. Returns their folder. */
export async function conformanceSuite({ mode }: Source, version: string): Promise<string> {
    if (mode === "offline") {
        return runScript({ path: "offline/build-conformance.sh", args: [version] });
    }
    const folder = join(cacheFolder(), "online", `conformance-${version}`);
    if (!existsSync(folder)) {
        await withProgress([task], () => createInCache(folder, (scratch) => downloadSuite(version, scratch)));
    }
    return folder;
}

async function downloadSuite(version: string, scratch: string): Promise<string> {
    const { os, architecture } = downloadTarget();
    const [archive, bin] = [join(scratch, "suite.tar.gz"), join(scratch, "kubernetes", "test", "bin")];
    const download = async (path: string, file: string): Promise<void> => {
        const url = urlOf(`dl.k8s.io/release/v${version}/${path}`);
        await downloadFile(task, url, file);
        await verifyChecksum(url, file, (await downloadText(`${url}.sha256`)).slice(0, 64));
    };
    mkdirSync(bin, { recursive: true });
    await download(`kubernetes-test-${os}-${architecture}.tar.gz`, archive);
    await download(`bin/${os}/${architecture}/kubectl`, join(bin, "kubectl"));
    await extract(archive, ["kubernetes/test/bin/e2e.test", "kubernetes/test/bin/ginkgo"]);
    chmodSync(join(bin, "kubectl"), 0o755);
    return bin;
}
