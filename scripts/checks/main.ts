import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseDocument } from "yaml";
import type { ClusterConfig } from "../../config/clusterConfig";
import { projectName, projectNameProblems } from "../../config/projectName";
import { addresses, type Container, containers, folder, isTaken, networksBeside, routes, size } from "./computer";
import type { Finding } from "./finding";
import { subnetFindings } from "./network";
import { diskFindings, nodeDisk, roomFindings } from "./room";
import { readStackFile } from "./stackFile";

/**
 * Prints what is wrong with a stack's configuration and, for platform local, with this computer: "problem" or "note" and a
 * sentence on each line. Takes the stack, "known" where its state is at hand, the cache, and the MiB that are to be put there.
 */
async function main([stack = "", known = "", cache = "", missing = "0"]: readonly string[]): Promise<void> {
    const file = readStackFile(stack, readFileSync(join(process.cwd(), `Pulumi.${stack}.yaml`), "utf8"));
    const name = String(parseDocument(readFileSync("Pulumi.yaml", "utf8")).get("name"));
    const problems = [...projectNameProblems(name), ...file.problems].map((text): Finding => ({
        isProblem: true,
        text,
    }));
    const local =
        file.config?.platform === "local"
            ? await computerFindings(file.config, known === "known", [
                  folder(cache, Number(missing)),
                  folder("/var/lib/docker", nodeDisk),
              ])
            : [];
    for (const { isProblem, text } of [...problems, ...local]) {
        console.log(`${isProblem ? "problem" : "note"} ${text}`);
    }
}

async function computerFindings(
    config: ClusterConfig,
    isKnown: boolean,
    folders: ReturnType<typeof folder>[],
): Promise<Finding[]> {
    const cluster = `${projectName}-${config.clusterName}`;
    const running = containers();
    const own = running.filter((each) => each.cluster === cluster);
    return [
        ...(own.length > 0 && !isKnown ? [strangers(cluster, own)] : []),
        ...(await portFindings("localApiPort", config, running, cluster)),
        ...(await portFindings("localSshPort", config, running, cluster)),
        ...subnetFindings(config.localSubnet, {
            ofDocker: networksBeside(cluster),
            routes: routes(),
            addresses: addresses(),
        }).filter(
            // What only is tight was told when the cluster was made.
            ({ isProblem }) => isProblem || own.length === 0,
        ),
        ...(own.length > 0 ? diskFindings(folders.slice(0, 1)) : roomFindings(config, { ...size(), folders })),
    ];
}

/** Machines whose state is elsewhere would be taken down by new ones of their names. */
function strangers(cluster: string, own: readonly Container[]): Finding {
    const text =
        `the cluster ${cluster} runs on this computer (${own.length} containers), and its state is not in this folder; ` +
        "go on from the folder that it was started in, or give this one another clusterName";
    return { isProblem: true, text };
}

async function portFindings(
    key: "localApiPort" | "localSshPort",
    { [key]: port }: ClusterConfig,
    running: readonly Container[],
    cluster: string,
): Promise<Finding[]> {
    if (port === undefined) {
        return [];
    }
    const holder = running.find(
        ({ ports }) => ports.includes(`127.0.0.1:${port}->`) || ports.includes(`0.0.0.0:${port}->`),
    );
    if (holder?.cluster === cluster || (holder === undefined && !(await isTaken(port)))) {
        return [];
    }
    const by = holder === undefined ? "" : ` by the container ${holder.name}`;
    return [
        {
            isProblem: true,
            text: `${key}: ${port} of this computer is taken${by}; choose another one, or free it`,
        },
    ];
}

void main(process.argv.slice(1));
