import { type NeededImage, neededImages } from "../../../components/mirror/needs";
import { mayLackImage, registryAt } from "../../../components/mirror/registry";
import type { ClusterConfig } from "../../../config/clusterConfig";

/**
 * Yields each image that is missing from all of its registry mirrors. A mirror that returns an error is not queried
 * again, since repeated failed logins could lock the account. The error is ignored here: `npm run mirror` reports it
 * when it checks the mirrors at the end.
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
