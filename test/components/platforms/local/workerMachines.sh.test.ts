import assert from "node:assert/strict";
import { deriveHostKey } from "../../../../components/platforms/local/hostKey";
import { removeContainer } from "../../../../components/platforms/local/workerMachines";
import { clusterOutputs } from "../../../support/clusterOutputs";
import { mockCluster } from "../../../support/mockCluster";
import { runCommand, stubComputer } from "../../../support/stubComputer";

describe("the container of a worker", () => {
    const computer = stubComputer();

    it("is created with its pool's size and its host key, and its ID identifies the machine", async () => {
        docker('inspect) echo abc ;; exec) cat >"$TMPDIR/keys"');

        const workerPools = { big: { count: 1, cpus: 4, memory: "8Gi" } };
        const engine = await mockCluster({ workerPools }, {}, async (resource) =>
            resource.name === "machines-big-1"
                ? { stdout: (await runCommand((resource.inputs as { create: string }).create)).stdout.trim() }
                : clusterOutputs(resource),
        );

        const { privateKeyOpenssh } = deriveHostKey("private openssh machines-login", "big-1");
        assert.deepEqual((await engine.resource("big-1-admit")).inputs.triggers, ["abc"]);
        assert.match(
            computer.lines("calls").join("\n"),
            /^create --name project-dev-big-1 .* --cpus 4 --memory 8192m /m,
        );
        assert.ok(computer.lines("keys").join("\n").includes(privateKeyOpenssh));
        assert.equal((await engine.resource("machines-big-1")).inputs.delete, removeContainer("project-dev-big-1"));
    });

    it("is removed by its exact name, with its volumes", async () => {
        docker("ps) echo abc");

        assert.equal((await runCommand(removeContainer("dev-worker-1"))).status, 0);
        assert.deepEqual(computer.lines("calls"), ["ps -aq --no-trunc -f name=^dev-worker-1$", "rm -fv abc"]);
    });

    const frozen = 'ps) echo abc ;; run) : >"$TMPDIR/thawed-${!#}" ;; rm) [[ -e $TMPDIR/thawed-abc ]]';
    for (const [title, answers, status, calls] of [
        ["counts as removed if it is gone", "ps) true", 0, "ps"],
        ["does not count as removed if Docker does not answer", "ps) exit 1", 1, "ps"],
        ["is thawed if it cannot be killed", frozen, 0, "ps rm run rm"],
        ["does not count as removed if thawing does not help", "ps) echo abc ;; rm) exit 1", 1, "ps rm run rm"],
    ] as const) {
        it(title, async () => {
            docker(answers);

            assert.equal((await runCommand(removeContainer("dev-worker-1"))).status, status);
            assert.equal(
                computer
                    .lines("calls")
                    .map((call) => call.split(" ")[0])
                    .join(" "),
                calls,
            );
        });
    }

    function docker(answers: string): void {
        computer.stub("docker", `echo "$*" >>"$TMPDIR/calls"\ncase $1 in ${answers} ;; esac`);
    }
});
