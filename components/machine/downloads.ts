import type { HttpProxy } from "./httpProxy";
import type { Values } from "./remoteScript";

/** The files that machines download, and where they download them from. */
export interface Downloads {
    /** Base URL of the mirror that replaces all upstream sites; empty to download from upstream. */
    readonly mirror: string;
    /**
     * Whether `mirror` is a local folder that stays mounted for as long as the machine exists. If so, binaries are
     * installed as symlinks into that folder instead of as copies.
     */
    readonly mirrorStays: boolean;
    /**
     * The files that machines can download. Each entry has five fields: name, architecture, URL path, SHA-256 ("-" if
     * none is pinned), and the path of the publisher's checksum file.
     */
    readonly downloads: readonly string[];
    readonly httpProxy?: HttpProxy | undefined;
}

/** The input variables of the script download.sh. */
export function downloadValues({ mirror, mirrorStays, downloads }: Downloads): Values {
    return { MIRROR: mirror, MIRROR_STAYS: mirrorStays, DOWNLOADS: downloads };
}
