import type { HttpProxy } from "./httpProxy";
import type { Values } from "./remoteScript";

/** The software that machines download, and where from. */
export interface Downloads {
    /** Base URL that stands for all download sites; empty for the sites themselves. */
    readonly mirror: string;
    /** Whether the mirror is a folder of each machine for as long as that is there. */
    readonly mirrorStays: boolean;
    /** As scripts take them: name, architecture, path, checksum or "-", checksums. */
    readonly downloads: readonly string[];
    readonly httpProxy?: HttpProxy | undefined;
}

/** Values of download.sh. */
export function downloadValues({ mirror, mirrorStays, downloads }: Downloads): Values {
    return { MIRROR: mirror, MIRROR_STAYS: mirrorStays, DOWNLOADS: downloads };
}
