import { type NeededImage, neededImages } from "../../../components/mirror/needs";
import { mayLackImage, registryAt } from "../../../components/mirror/registry";
import type { ClusterConfig } from "../../../config/clusterConfig";

/**
 * Yields each needed image that none of its registry mirrors has. After an error, a mirror is not queried again, since
 * repeated failed logins could lock the account. Its images are skipped, and the final check of `npm run mirror`
 * reports the error.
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
