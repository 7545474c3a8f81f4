import { join } from "node:path";
import { look } from "../../health/look";
import { displayPath, resultsFolder } from "../../stack/clusterFiles";
import { replaceFile } from "../../stack/files";
import { openWithInventory } from "../../stack/openCluster";
import { inProjectTerms, type Stack } from "../../stack/stack";
import { withTunnel } from "../../stack/tunnel";
import type { Options } from "./options";
import { page } from "./page/page";
import { prometheus } from "./prometheus";
import { type Status, statusOf } from "./status";
import { text } from "./text";

/** Prints the cluster's status, writes it as an HTML page, and returns the exit code. */
export async function showStatus(stack: Stack, options: Options): Promise<number> {
    const opened = await openWithInventory(stack);
    const seen = await (options.server === undefined
        ? withTunnel(opened, (route) => {
              if (route.problem !== undefined) {
                  console.error(route.problem);
              }
              return look(opened, route);
          })
        : look(opened, options));
    const { upgradeTo } = options;
    const refusals =
        upgradeTo === undefined
            ? []
            : (await import("./upgrade.js")).upgradeFindings(upgradeTo, opened.cluster.facts, opened.described, seen);
    const status = withProjectAdvice(stack, statusOf(stack.name, opened.described, seen, options, refusals));
    const file = join(resultsFolder(stack, opened.cluster), "status.html");
    const verdict =
        upgradeTo !== undefined && status.exitCode === 0 ? `\nNothing blocks the upgrade to ${upgradeTo}.\n` : "";
    const formats = {
        text: () => `${text(status)}${verdict}\npage: ${displayPath(stack, file)}\n`,
        json: () => `${JSON.stringify(status, undefined, 2)}\n`,
        prometheus: () => prometheus(status),
    };
    process.stdout.write(formats[options.format]());
    replaceFile(file, page(status));
    return status.exitCode;
}

function withProjectAdvice(stack: Stack, status: Status): Status {
    const findings = status.findings.map((finding) => ({
        ...finding,
        what: inProjectTerms(stack, finding.what),
        repair: inProjectTerms(stack, finding.repair),
    }));
    return { ...status, findings };
}
