// Writes docs/status.png: the status page of a sample cluster.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { packageRoot } from "../../base/packageRoot";
import { page } from "../../cli/commands/status/page/page";
import { statusOf } from "../../cli/commands/status/status";
import { describedCluster, seenCluster } from "../support/seenCluster";

const described = describedCluster(3, 2);
const status = statusOf("dev", described, seenCluster(described), { certificateDays: 30 });
const folder = mkdtempSync(join(tmpdir(), "status-picture-"));
try {
    writeFileSync(join(folder, "status.html"), page(status));
    execFileSync("chromium", [
        ...["--headless", "--disable-gpu", "--no-first-run", `--user-data-dir=${folder}`],
        ...["--disable-background-networking", "--disable-component-update", "--disable-sync", "--disable-quic"],
        ...(process.getuid?.() === 0 ? ["--no-sandbox"] : []),
        ...["--hide-scrollbars", "--window-size=1100,830", "--force-device-scale-factor=1.5"],
        `--screenshot=${join(packageRoot, "docs", "status.png")}`,
        join(folder, "status.html"),
    ]);
} finally {
    rmSync(folder, { recursive: true, force: true });
}
