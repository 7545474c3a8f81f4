import assert from "node:assert/strict";
import { once } from "node:events";
import { chmodSync, mkdirSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import { ProgramStep, type ProgramStepArgs } from "../../../components/machine/programStep";
import { privateFolder, StepServer } from "../../../components/machine/stepServer";
import { mockPulumi, type MockPulumiArgs, valueOf } from "../../support/mockPulumi";
import { runCommand, stubComputer } from "../../support/stubComputer";

const answer = (text: string) => () => Promise.resolve(text);

describe("StepServer", () => {
    const computer = stubComputer();
    const servers: StepServer[] = [];

    beforeEach(() => mockPulumi());

    afterEach(() => {
        for (const server of servers.splice(0)) {
            server.remove("step");
        }
    });

    it("prints what the function returns, however long", async () => {
        const text = "é".repeat(200_000);

        assert.deepEqual(await runCommand(await serve(answer(text))), { status: 0, stdout: `${text}\n`, stderr: "" });
    });

    it("fails the command with the function's error", async () => {
        const command = await serve(() => Promise.reject(new Error("two\nlines")));

        assert.deepEqual(await runCommand(command), { status: 1, stdout: "", stderr: "two\nlines\n" });
    });

    it("fails the command of an unknown step", async () => {
        const { status, stderr } = await runCommand(`${await serve(answer(""))}2`);

        assert.deepEqual([status, stderr], [1, "unknown step step2\n"]);
    });

    it("fails the command if the program is gone", async () => {
        const command = await serve(answer(""));
        const [sockets = "none"] = readdirSync(computer.path("")).filter((name) => name.startsWith("pulumi-kubeadm."));
        rmSync(computer.path(sockets), { recursive: true });

        const { status, stderr } = await runCommand(command);

        assert.deepEqual([status, stderr], [1, "the Pulumi program exited during this step\n"]);
    });

    it("aborts the function when the command is killed", async () => {
        const kill = new AbortController();
        let reason = Promise.resolve("not called");
        const command = await serve(({ signal }) => {
            kill.abort();
            reason = once(signal, "abort").then(() => String(signal.reason));
            return reason;
        });

        await runCommand(`exec ${command}`, kill.signal);

        assert.match(await reason, /Pulumi canceled the operation on this resource/);
    });

    it("has the same command with another TMPDIR, even one too long for a socket", async () => {
        const first = await serve(answer("first"));
        process.env.TMPDIR = computer.path("long name ".repeat(12));
        mkdirSync(process.env.TMPDIR);

        assert.equal(await serve(answer("second")), first);
        assert.equal((await runCommand(first)).stdout, "second\n");
    });

    it("keeps clusters apart", async () => {
        const first = await serve(answer("first"));
        await serve(answer("second"), "another cluster");

        assert.equal((await runCommand(first)).stdout, "first\n");
    });

    it("leaves the launcher of a later update in place", async () => {
        await serve(answer("earlier"));
        const command = await serve(answer("later"));

        servers[0]?.remove("step");

        assert.equal((await runCommand(command)).stdout, "later\n");
    });

    it("writes nothing in a preview", async () => {
        await mockPulumi({ preview: true });

        await serve(answer(""));

        assert.deepEqual(readdirSync(computer.path("")), ["bin", "tools"]);
    });

    it("refuses a folder that others can access, and a link", () => {
        const folder = privateFolder(computer.path(""));

        chmodSync(folder, 0o770);
        assert.throws(() => privateFolder(computer.path("")), /only you can access/);
        rmSync(folder, { recursive: true });
        symlinkSync(computer.path(""), folder);
        assert.throws(() => privateFolder(computer.path("")), /only you can access/);
    });

    function serve(handler: Parameters<StepServer["add"]>[1], scope = "cluster"): Promise<string> {
        const server = new StepServer(pulumi.output(scope));
        servers.push(server);
        return valueOf(server.add("step", handler));
    }
});

describe("ProgramStep", () => {
    const computer = stubComputer();
    const creating: MockPulumiArgs = {
        outputs: async ({ inputs }) => ({ ...(await runCommand((inputs as { create: string }).create)) }),
    };

    it("runs each function when its Command is created, and leaves no file after the last", async () => {
        const engine = await mockPulumi(creating);
        const server = new StepServer(pulumi.output("cluster"));

        const first = new ProgramStep("first", { server, triggers: [], run: answer("one") }, {});
        const second = new ProgramStep("it's second", { server, triggers: [first.id], run: answer("two") }, {});

        assert.deepEqual(await valueOf(pulumi.all([first.stdout, second.stdout])), ["one\n", "two\n"]);
        await engine.resources();
        assert.deepEqual(readdirSync(privateFolder(computer.path(""))), []);
        assert.doesNotMatch(readdirSync(computer.path("")).join(), /pulumi-kubeadm\./);
    });

    it("starts only after the outputs that it reads have resolved", async () => {
        const created: string[] = [];
        const engine = await mockPulumi({ outputs: ({ name }) => ({ position: created.push(name) }) });
        const server = new StepServer(pulumi.output("cluster"));
        const [reads, resolve] = pulumi.deferredOutput<string>();

        new ProgramStep("reader", { server, triggers: [], reads, run: answer("") }, {});
        resolve(new ProgramStep("source", { server, triggers: [], run: answer("") }, {}).id);

        await engine.resources();
        assert.deepEqual(created, ["source", "reader"]);
    });

    it("aborts its function when the connection to the engine closes", async () => {
        const { monitor } = await mockPulumi(creating);
        Object.assign(monitor, { getChannel: () => ({ getConnectivityState: () => 0 }) });

        const step = newStep((signal) => once(signal, "abort").then(() => String(signal.reason)));

        assert.match(await valueOf(step.stdout), /the update has ended/);
    });

    function newStep(run: ProgramStepArgs["run"]): ProgramStep {
        const server = new StepServer(pulumi.output("cluster"));
        return new ProgramStep("step", { server, triggers: ["machine"], stdin: "current", run }, {});
    }
});
