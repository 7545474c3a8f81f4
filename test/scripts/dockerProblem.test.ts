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

describe("a Docker that cannot run the machines", () => {
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = scriptFolder();
    });

    afterEach(() => {
        folder.remove();
    });

    const cases: { title: string; docker: string; env?: Record<string, string>; expected: string }[] = [
        {
            title: "is none of those that can",
            docker: client('echo "Debian GNU/Linux 13 [name=seccomp]"'),
            expected: "",
        },
        {
            title: "is none with Docker Desktop",
            docker: client('echo "Docker Desktop [name=seccomp]"'),
            expected: "",
        },
        {
            title: "is rootless",
            docker: client('echo "Ubuntu 24.04 [name=seccomp name=rootless]"'),
            expected: `this Docker is rootless, so nodes cannot set kernel parameters; a local cluster requires ${engine}`,
        },
        {
            title: "is another computer's",
            docker: client("echo Debian", "ssh://me@server"),
            expected: `the Docker daemon runs on another computer, ${unreached}`,
        },
        {
            title: "is Podman by the name of docker",
            docker: client("echo fedora", undefined, "podman version 5.2.0"),
            expected: `the docker command is Podman; a local cluster requires ${engine}`,
        },
        {
            title: "is Podman behind Docker's client",
            docker: client("echo fedora"),
            env: { COMPONENTS: "Podman Engine Conmon" },
            expected: `the daemon behind the docker command is Podman; a local cluster requires ${engine}`,
        },
        {
            title: "is stopped, and not this computer's own: no second one is put beside it",
            docker: client(silent, "unix:///home/me/.docker/desktop/docker.sock"),
            expected:
                "the daemon of the selected Docker context does not respond: Cannot connect to the Docker daemon; start it, or select " +
                "the local daemon with: docker context use default",
        },
        { title: "is a client that waits for its daemon to be installed", docker: client(silent), expected: "" },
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

    it("denies access to the current user", () => {
        folder.stub("docker", client('echo "permission denied while trying to connect" >&2; exit 1'));
        folder.stub("id", "echo me");

        assert.equal(
            problem(),
            "user me has no permission to use Docker; run: sudo usermod -aG docker me, then log in again",
        );
    });

    it("is Ubuntu's snap, if the cache is in a hidden folder", () => {
        folder.write("snap/docker", `#!/bin/bash\n${client("echo Ubuntu")}`);
        const snap = { PATH: `${folder.path}/snap:/usr/bin:/bin` };

        assert.match(
            problem({ ...snap, PULUMI_KUBEADM_CACHE: `${folder.path}/.cache/x` }),
            /^this Docker is Ubuntu's snap, which/,
        );
        assert.equal(problem({ ...snap, PULUMI_KUBEADM_CACHE: `${folder.path}/cache` }), "");
    });

    it("is missing and cannot be installed automatically", () => {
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
