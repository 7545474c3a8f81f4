import { type NeededImage, neededImages } from "../../../components/mirror/needs";
import { mayLackImage, registryAt } from "../../../components/mirror/registry";
import type { ClusterConfig } from "../../../config/clusterConfig";

/**
 * Yields the images that the cluster needs but that no registry mirror has yet.
 * If a mirror returns an error, all remaining images for that mirror are skipped, because repeated failed logins could
 * lock the account. `npm run mirror` reports the error in its final check.
 */
export async function* imagesToPush(config: ClusterConfig): AsyncGenerator<NeededImage> {
    const failed = new Set<string>();
    const lacks = async (url: string, image: NeededImage): Promise<boolean> => {
        try {
            return !failed.has(url) && (await mayLackImage(registryAt(url, config), image));
        } catch {
            failed.add(url);
            return false;
        }
    };
    for (const image of neededImages(config).filter(({ mirrors }) => mirrors.length > 0)) {
        if ((await Promise.all(image.mirrors.map((url) => lacks(url, image)))).every(Boolean)) {
            yield image;
        }
    }
}
