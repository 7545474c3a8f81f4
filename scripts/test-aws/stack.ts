/* Reads and writes the YAML and JSON of the stack for the scripts of `npm run test:aws`. */
import { readFileSync } from "node:fs";
import { parseDocument } from "yaml";
import { software } from "../../base/software";

interface Outputs {
    readonly nodes: readonly { readonly name: string; readonly role: string }[];
    readonly sshCommands: Readonly<Record<string, string>>;
}

const commands: Readonly<Record<string, (args: readonly string[]) => readonly string[]>> = {
    /**
     * Builds the test's stack file from Pulumi.staging.yaml: sets the allowed CIDR and the region, enables the addons,
     * and turns deletion protection off.
     */
    "stack-file": ([cidr = "", region = ""]) => {
        const file = parseDocument(readFileSync("Pulumi.staging.yaml", "utf8").replaceAll("eu-central-1", region));
        const list = (...items: string[]): unknown => file.createNode(items, { flow: true });
        file.setIn(["config", "pulumi-kubeadm:awsAllowedCidrs"], list(cidr));
        file.setIn(["config", "pulumi-kubeadm:awsAddons"], list("cloud-controller", "ebs-csi"));
        file.deleteIn(["config", "pulumi-kubeadm:deletionProtection"]);
        return [file.toString({ flowCollectionPadding: false }).trimEnd()];
    },
    /** The Kubernetes version that a stack file selects. */
    version: ([path = ""]) => {
        const version = parseDocument(readFileSync(path, "utf8")).getIn(["config", "pulumi-kubeadm:kubernetesVersion"]);
        return [typeof version === "string" ? version : software.kubernetes];
    },
    /** Reads the stack outputs from stdin, and returns a line "NAME SSH-COMMAND" for each control plane node. */
    "control-planes": () => {
        const { nodes, sshCommands } = readOutputs();
        return nodes
            .filter(({ role }) => role === "control-plane")
            .map(({ name }) => `${name} ${sshCommands[name] ?? ""}`);
    },
    /** The bastion's address, from the stack's outputs on stdin. */
    bastion: () => (readOutputs().sshCommands["bastion"] ?? "").split("@").slice(-1),
    /** Reads the Pulumi state from stdin, and returns the AWS resource ids in `ids` that the state lacks. */
    unrecorded: (ids) => {
        const state = readFileSync(0, "utf8");
        return ids.filter((id) => !state.includes(JSON.stringify(id)));
    },
};

function readOutputs(): Outputs {
    return JSON.parse(readFileSync(0, "utf8")) as Outputs;
}

const [name = "", ...args] = process.argv.slice(2);
const command = commands[name];
if (command === undefined) {
    throw new Error(`unknown command "${name}"; use one of ${Object.keys(commands).join(", ")}`);
}
for (const line of command(args)) {
    console.log(line);
}
