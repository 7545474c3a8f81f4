import { projectName } from "../../config/projectName";
import { capture } from "./process";

/** The ids of the containers or networks of a cluster on platform `local`. Stopped containers are included. */
export async function dockerObjects(kind: "containers" | "networks", clusterName: string): Promise<string[]> {
    const list = kind === "containers" ? ["ps", "--all"] : ["network", "ls"];
    const filter = `label=${projectName}=${projectName}-${clusterName}`;
    return (await docker(...list, "--quiet", "--filter", filter)).split("\n").filter((id) => id !== "");
}

/** The output of a Docker command. Throws with Docker's error message. */
export async function docker(...args: readonly string[]): Promise<string> {
    const { exitCode, stdout, stderr } = await capture("docker", args);
    if (exitCode !== 0) {
        throw new Error(`docker ${args.join(" ")} failed: ${stderr.trim()}`);
    }
    return stdout;
}
