import { imagePath } from "../../cli/setup/mirrorFolder";
import { kubernetesSoftware } from "../../cli/setup/softwareList";
import { downloadTarget } from "../../cli/setup/system";
import { defaultOverrides } from "../../config/software";
import type { ScriptFolder } from "./scriptFolder";

/** Gives a checkout's cache a finished download of a Kubernetes version, whose files are empty. */
export function fillMirror(folder: ScriptFolder, version: string): void {
    const { architecture } = downloadTarget();
    const { files, images } = kubernetesSoftware(version, architecture, [{}, defaultOverrides(version)]);
    for (const path of [...files.map((file) => file.path), ...images.map(imagePath)]) {
        folder.write(`cache/mirror/${path}`, "");
    }
    folder.write(`cache/mirror/.complete/${version}-${architecture}`, "official\n");
}
