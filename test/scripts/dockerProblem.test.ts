import assert from "node:assert/strict";
import { type ScriptFolder, scriptFolder } from "../support/scriptFolder";

const engine = "Docker Engine on this computer: https://docs.docker.com/engine/install";
const unreached = `whose containers are unreachable at their IP addresses; a local cluster requires ${engine}`;
const silent = 'echo "Cannot connect to the Docker daemon" >&2; exit 1';

/** A fake Docker client that runs `info` for `docker info`. */
const client = (info: string, endpoint = "unix:///var/run/docker.sock", version = "Docker version 29.0.0"): string => `
case $1 in
--version) echo "${version}" ;;
info) ${info} ;;
context) echo "${endpoint}" ;;
version) echo "\${COMPONENTS:-Engine containerd runc}" ;;
esac`;

describe("docker_problem", () => {
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = scriptFolder();
    });

    afterEach(() => {
        folder.remove();
    });

    const cases: { title: string; docker: string; env?: Record<string, string>; expected: string }[] = [
        {
            title: "accepts a local Docker Engine",
            docker: client('echo "Debian GNU/Linux 13 [name=seccomp]"'),
            expected: "",
        },
        {
            title: "accepts Docker Desktop",
            docker: client('echo "Docker Desktop [name=seccomp]"'),
            expected: "",
        },
        {
            title: "reports rootless Docker",
            docker: client('echo "Ubuntu 24.04 [name=seccomp name=rootless]"'),
            expected: `this Docker is rootless, so nodes cannot set kernel parameters; a local cluster requires ${engine}`,
        },
        {
            title: "reports a remote daemon",
            docker: client("echo Debian", "ssh://me@server"),
            expected: `the Docker daemon runs on another computer, ${unreached}`,
        },
        {
            title: "reports Podman installed as the docker command",
            docker: client("echo fedora", undefined, "podman version 5.2.0"),
            expected: `the docker command is Podman; a local cluster requires ${engine}`,
        },
        {
            title: "reports a Podman daemon behind the Docker client",
            docker: client("echo fedora"),
            env: { COMPONENTS: "Podman Engine Conmon" },
            expected: `the daemon behind the docker command is Podman; a local cluster requires ${engine}`,
        },
        {
            title: "reports a stopped daemon of a non-default context",
            docker: client(silent, "unix:///home/me/.docker/desktop/docker.sock"),
            expected:
                "the daemon of the selected Docker context does not respond: Cannot connect to the Docker daemon; start it, or select " +
                "the local daemon with: docker context use default",
        },
        { title: "accepts a client whose local daemon can still be installed", docker: client(silent), expected: "" },
    ];
    cases.forEach(({ title, docker, env, expected }) => {
        it(title, () => {
            folder.stub("docker", docker);
            // With these commands, Docker can be installed and started.
            ["apt-get", "sudo"].forEach((command) => {
                folder.stub(command, "");
            });

            assert.equal(problem(env), expected);
        });
    });

    it("reports that the current user has no access to Docker", () => {
        folder.stub("docker", client('echo "permission denied while trying to connect" >&2; exit 1'));
        folder.stub("id", "echo me");

        assert.equal(
            problem(),
            "user me has no permission to use Docker; run: sudo usermod -aG docker me, then log in again",
        );
    });

    it("reports Ubuntu's snap only if the cache is in a hidden folder", () => {
        folder.write("snap/docker", `#!/bin/bash\n${client("echo Ubuntu")}`);
        const snap = { PATH: `${folder.path}/snap:/usr/bin:/bin` };

        assert.match(
            problem({ ...snap, PULUMI_KUBEADM_CACHE: `${folder.path}/.cache/x` }),
            /^this Docker is Ubuntu's snap, which/,
        );
        assert.equal(problem({ ...snap, PULUMI_KUBEADM_CACHE: `${folder.path}/cache` }), "");
    });

    it("reports that Docker is missing and cannot be installed automatically", () => {
        const tools = ["bash", "dirname", "id"].map((tool) => `ln -s "$(command -v ${tool})" tools/`).join("; ");

        const run = folder.bash(
            `mkdir tools; ${tools}; PATH=$PWD/tools; CACHE=x; source scripts/docker.sh; docker_problem`,
        );

        assert.equal(
            run.stdout,
            `Docker is missing, but a local cluster needs it to run its nodes; install ${engine}\n`,
        );
    });

    function problem(env: Record<string, string> = {}): string {
        const run = folder.bash("CACHE=$PULUMI_KUBEADM_CACHE; source scripts/docker.sh; docker_problem", env);
        assert.equal(run.status, 0, run.stderr);
        return run.stdout.trim();
    }
});
