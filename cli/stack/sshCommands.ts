import type { NodeFacts } from "../../components/cluster/clusterOutputs";
import type { Role } from "../../components/machine/machine";
import type { ClusterMachine, Login } from "./cluster";
import { roles } from "./described";

/** Parses the machine list from the stack output `sshCommands`, for older stacks that lack the `access` output. */
export function parseSshCommands(
    commands: Readonly<Record<string, string>>,
    nodes: readonly NodeFacts[],
): ClusterMachine[] {
    return Object.entries(commands).map(([name, command]) => {
        const proxy = /ProxyCommand="([^"]*)"/.exec(command)?.[1];
        const role = roleOf(name, nodes.find((node) => node.name === name)?.role);
        return { name, role, ...loginIn(command), ...(proxy === undefined ? {} : { bastion: loginIn(proxy) }) };
    });
}

function loginIn(command: string): Login {
    return {
        destination: command.slice(command.lastIndexOf(" ") + 1),
        keyFile: /^ssh -i \S*admin-key /.test(command) ? "admin-key" : "login-key",
    };
}

/** A machine's role. If the stack's outputs give no valid role, the name decides: "etcd-1" has the role "etcd". */
function roleOf(name: string, given: string | undefined): Role {
    if (name === "admin") {
        return "bastion";
    }
    const role = roles.find((each) => each === given) ?? roles.find((each) => name.startsWith(each));
    if (role === undefined) {
        throw new Error(
            `the stack's outputs have no role for the machine ${name}; run npm start to update the outputs`,
        );
    }
    return role;
}
