import type { Architecture } from "../../base/software";
import type { StackSummary } from "../stack/summary";

/** Whether this computer runs Linux. Platform `local` and `--offline` work only on Linux. */
export function isLinux(): boolean {
    return process.platform === "linux";
}

/** Throws unless this computer runs Linux. */
export function requireLinux(subject: string, alternative: string): void {
    if (!isLinux()) {
        const system = process.platform === "darwin" ? "macOS" : process.platform;
        throw new Error(
            `${subject} requires Linux, and this computer runs ${system}; ${alternative}, or run the command in a Linux virtual machine or the devcontainer`,
        );
    }
}

/** Throws unless this computer can run the machines of platform `local`. */
export function requireLocalSupport(): void {
    requireLinux("platform local", "use platform hosts or aws");
}

/**
 * Whether the stack's machines are Docker containers on this computer. If the stack's platform is unknown, returns true
 * on Linux, where such containers can run.
 */
export function needsLocalMachines({ platform }: StackSummary): boolean {
    return platform === "local" || (platform === "unknown" && isLinux());
}

/** This computer's operating system and architecture, as Kubernetes names them in its downloads. */
export function downloadTarget(): { os: "linux" | "darwin"; architecture: Architecture } {
    const { platform, arch } = process;
    if ((platform !== "linux" && platform !== "darwin") || (arch !== "x64" && arch !== "arm64")) {
        throw new Error(`this computer (${platform} on ${arch}) is not supported; use Linux or macOS, on x64 or arm64`);
    }
    return { os: platform, architecture: arch === "x64" ? "amd64" : arch };
}
