import { appendFileSync, existsSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import type * as pulumi from "@pulumi/pulumi";
// The SDK's main module takes three times as long to load, and the engine starts this program for every command.
import { main } from "@pulumi/pulumi/provider/server";
import { anyVpc, awsResults } from "../../support/awsOutputs";
import { answerLocalRun, runOnSimulatedCluster } from "../../support/simulatedCluster";

/** Holds the stand-in's log and its control files, such as `image` and `kill`. */
const folder = process.env.AWS_STAND_IN ?? "";
const cluster = join(folder, "cluster");
const engine = process.ppid;

/** Inputs that force a replacement in the real providers, by resource type. */
const forcesNew: Readonly<Record<string, readonly string[]>> = {
    "aws:ec2/eipAssociation:EipAssociation": ["allocationId", "instanceId"],
    "aws:ec2/instance:Instance": ["ami", "primaryNetworkInterface", "subnetId", "userData"],
    "aws:lb/targetGroupAttachment:TargetGroupAttachment": ["targetId"],
    "command:local:Command": ["triggers"],
    "command:remote:Command": ["triggers"],
};

type Values = Readonly<Record<string, unknown>>;

/**
 * A provider that only pretends to create resources, so that tests can see what the engine does. It enforces one rule
 * of AWS (see `attach`), and never uses SSH.
 */
class StandIn implements pulumi.provider.Provider {
    private made = 0;

    constructor(readonly version: string) {}

    check(_urn: pulumi.URN, _olds: Values, news: Values): Promise<pulumi.provider.CheckResult> {
        return Promise.resolve({ inputs: news });
    }

    diff(_id: pulumi.ID, urn: pulumi.URN, olds: Values, news: Values): Promise<pulumi.provider.DiffResult> {
        const changed = Object.keys(news).filter(
            (key) => !key.startsWith("__") && JSON.stringify(olds[key]) !== JSON.stringify(news[key]),
        );
        const replaces = changed.filter((key) => forcesNew[typeOf(urn)]?.includes(key));
        // A membership step lists its triggers in `replaceOnChanges`.
        const engineDecides = replaces.length === 0 || urn.endsWith("-membership");
        if (engineDecides && existsSync(join(folder, "replace-on-changes"))) {
            // Without a verdict the engine compares the inputs itself, and so learns which of them changed.
            return Promise.resolve({});
        }
        return Promise.resolve({ changes: changed.length > 0, replaces });
    }

    async create(urn: pulumi.URN, inputs: Values): Promise<pulumi.provider.CreateResult> {
        this.made += 1;
        recordState(urn, inputs, "create");
        const name = note("make", urn);
        const number = String(this.made);
        const outs = { arn: `arn:${name}`, dnsName: `${name}.elb`, zoneId: "Z1", name, publicIp: "198.51.100.7" };
        const said = kindOf(urn) === "LaunchTemplate" ? { latestVersion: 1 } : { stdout: "", stderr: "" };
        const id = `${name}-${process.pid}-${number}`;
        await keepAccount(urn, id, inputs);
        return {
            id,
            outs: { ...outs, ...said, privateIp: `10.0.0.${number}`, ...inputs, ...attach(urn, {}, inputs) },
        };
    }

    update(_id: pulumi.ID, urn: pulumi.URN, olds: Values, news: Values): Promise<pulumi.provider.UpdateResult> {
        const attached = attach(urn, olds, news);
        recordState(urn, news, "update");
        note("change", urn);
        return Promise.resolve({ outs: { ...olds, ...news, ...attached } });
    }

    delete(id: pulumi.ID, urn: pulumi.URN, olds: Values): Promise<void> {
        recordState(urn, olds, "delete");
        note("end", urn);
        return keepAccount(urn, id);
    }

    invoke(token: string, inputs: Values): Promise<pulumi.provider.InvokeResult> {
        if (token === "command:local:run") {
            return Promise.resolve({ outputs: answerLocalRun(cluster, inputs) });
        }
        const image = () => ({ value: readFileSync(join(folder, "image"), "utf8") });
        const answer = awsResults({ ...anyVpc, "aws:ssm/getParameter:getParameter": image });
        return Promise.resolve({ outputs: answer({ token, inputs }) });
    }
}

/** The one step whose script really runs. */
function recordState(urn: string, { stdin }: Values, action: string): void {
    if (urn.endsWith("-state-record")) {
        runOnSimulatedCluster(cluster, stdin, action);
    }
}

/**
 * Simulates attaching an Elastic IP through its `instance` input. The provider sends the new instance together with the
 * last known network interface, and AWS refuses an interface that was deleted with the old instance.
 */
function attach(urn: string, { instance: before, networkInterface: seen }: Values, { instance }: Values): Values {
    if (typeOf(urn) !== "aws:ec2/eip:Eip" || typeof instance !== "string" || instance === before) {
        return {};
    }
    const networkInterface = `eni of ${instance}`;
    if (typeof seen === "string" && seen !== networkInterface) {
        throw new Error(`InvalidNetworkInterfaceID.NotFound: The networkInterface ID '${seen}' does not exist`);
    }
    return { networkInterface };
}

/** File with the log line at which to kill the engine. */
const killer = join(folder, "kill");
/** File with the log line of the step that should fail. */
const failing = join(folder, "fail");

function typeOf(urn: string): string {
    return urn.split("::")[2]?.split("$").at(-1) ?? "";
}

/**
 * If the folder `account` exists, keeps a file in it for each live AWS resource. The operation whose log line is in the
 * file `hold` renames that file to `held`, and blocks until it is removed.
 */
async function keepAccount(urn: string, id: string, inputs?: Values): Promise<void> {
    const [account, hold, held] = [join(folder, "account"), join(folder, "hold"), join(folder, "held")];
    const file = join(account, `${kindOf(urn)}.${encodeURIComponent(id)}`);
    if (inputs === undefined) {
        rmSync(file, { force: true });
    } else if (existsSync(account) && typeOf(urn).startsWith("aws:")) {
        writeFileSync(file, JSON.stringify(inputs));
    }
    if (existsSync(hold) && readFileSync(hold, "utf8") === lineOf(inputs === undefined ? "end" : "make", urn)) {
        renameSync(hold, held);
        while (existsSync(held)) {
            await setTimeout(100);
        }
    }
}

function kindOf(urn: string): string {
    return typeOf(urn).split(":").at(-1) ?? "";
}

function lineOf(what: string, urn: string): string {
    return `${what} ${kindOf(urn)} ${urn.split("::").at(-1) ?? ""}`;
}

function note(what: string, urn: string): string {
    const name = urn.split("::").at(-1) ?? "";
    const line = lineOf(what, urn);
    appendFileSync(join(folder, "log"), `${line}\n`);
    if (existsSync(killer) && readFileSync(killer, "utf8") === line) {
        rmSync(killer);
        process.kill(engine, "SIGKILL");
    }
    if (existsSync(failing) && readFileSync(failing, "utf8") === line) {
        rmSync(failing);
        throw new Error(`failed as it was told: ${line}`);
    }
    return name;
}

const [plugin = "", ...rest] = process.argv.slice(2);
const version = readFileSync(join("node_modules/@pulumi", plugin, "package.json"), "utf8");
// A killed engine orphans its plugins and closes their stderr; Node would report the write error in an endless loop.
process.stderr.on("error", () => process.exit());
setInterval(() => process.ppid === engine || process.exit(), 1000).unref();
main(new StandIn(/"version": "(.*)"/.exec(version)?.[1] ?? ""), rest).catch((error: unknown) => {
    console.error(error);
    process.exitCode = 1;
});
