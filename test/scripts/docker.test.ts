import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { copyFileSync, existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const scripts = join(__dirname, "..", "..", "scripts");

/** Starts a process named $3, and writes its PID to the daemon's PID file. */
const running = String.raw`
CACHE=$2
source "$1/docker.sh"
"$CACHE/$3" 600 >/dev/null 2>&1 &
other=$!
until [[ $(<"/proc/$other/comm") == "$3" ]]; do :; done
trap 'command kill "$other" 2>/dev/null || true' EXIT
echo "$other" >"$dockerd_pid"
docker() { :; }
`;

/** Stops the daemon, and prints "ended" if that kills a process. */
const stop = `${running}
kill() { echo ended; command kill "$1"; }
stop_docker_daemon`;

/** Fakes starting the daemon, and records whether a stale PID file still exists at that point. */
const start = `${running}
setsid() { [[ ! -e $dockerd_pid ]] || touch "$CACHE/stale"; }
refuse_docker() { :; }
start_docker_daemon
wait $!`;

describe("the Docker daemon that npm start started", () => {
    let cache: string;

    beforeEach(() => {
        cache = mkdtempSync(join(tmpdir(), "docker-"));
        const sleep = spawnSync("which", ["sleep"], { encoding: "utf8" }).stdout.trim();
        ["dockerd", "somebody"].forEach((name) => {
            copyFileSync(sleep, join(cache, name));
        });
    });

    afterEach(() => {
        rmSync(cache, { recursive: true });
    });

    it("is stopped", () => {
        assert.equal(bash(stop, "dockerd"), "ended\n");
    });

    it("is not confused with another process that reuses its PID", () => {
        assert.equal(bash(stop, "somebody"), "");
    });

    it("is not stopped if it has already exited", () => {
        writeFileSync(join(cache, "dockerd.pid"), String(spawnSync("true").pid));

        assert.equal(bash('CACHE=$2; source "$1/docker.sh"; docker() { :; }; stop_docker_daemon'), "");
    });

    it("starts without a stale PID file that now names another process", () => {
        bash(start, "somebody");

        assert.equal(existsSync(join(cache, "stale")), false);
    });

    function bash(program: string, ...args: string[]): string {
        const run = spawnSync("bash", ["-euo", "pipefail", "-c", program, "bash", scripts, cache, ...args], {
            encoding: "utf8",
        });
        assert.equal(run.status, 0, run.stderr);
        return run.stdout;
    }
});
