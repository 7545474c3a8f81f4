import { localIpv6Address, localIpv6Subnet } from "../../../components/platforms/local/addresses";
import { keyPair } from "../../support/keyPair";
import { programScript } from "../../support/programScripts";
import { run } from "./command";

/** An entry of the `hosts` setting. */
export interface ExistingMachine {
    readonly address: string;
    readonly ipv6Address?: string;
    readonly port?: number;
    readonly user: string;
    readonly hostKey: string;
}

// Polls, because systemctl cannot wait before systemd has started.
const untilItRuns = "until systemctl is-active --quiet ssh 2>/dev/null; do sleep 0.2; done";
// Checks the output, because is-system-running exits non-zero if any unit has failed.
const untilItHasStarted =
    "until [[ $(systemctl is-system-running 2>/dev/null) == @(running|degraded) ]]; do sleep 0.2; done";

/** Machines created outside any stack: local containers named "m1" and so on, which share one SSH key. */
export class ExistingMachines {
    /** The private key. */
    readonly key: string;
    readonly publicKey: string;
    private readonly made: string[] = [];

    /** `network` is the first three octets, such as 172.31.250. */
    constructor(
        readonly cluster: string,
        private readonly network: string,
        private readonly hasIpv6 = false,
    ) {
        const { private: key, public: publicKey } = keyPair();
        this.key = key;
        this.publicKey = publicKey;
    }

    async start(): Promise<void> {
        await this.networkScript("create");
    }

    /** Creates the machine with this number, optionally with sshd on a custom port. */
    async make(number: number, port?: number): Promise<ExistingMachine> {
        const hostKey = keyPair();
        const address = `${this.network}.${number}`;
        this.made.push(`m${number}`);
        await this.machineScript("create", `m${number}`, address, hostKey.private);
        await run("docker", ["exec", this.container(number), "timeout", "120", "bash", "-c", untilItRuns]);
        if (port !== undefined) {
            await this.on(number, `echo Port ${port} >/etc/ssh/sshd_config.d/port.conf && systemctl restart ssh`);
        }
        return {
            address,
            ...this.ipv6Of(address),
            ...(port === undefined ? {} : { port }),
            user: "admin",
            hostKey: hostKey.public,
        };
    }

    /** Runs a script on a machine, not over SSH. */
    on(number: number, script: string): Promise<string> {
        const command = ["exec", "--interactive", this.container(number), "bash", "-o", "errexit", "-s"];
        return run("docker", command, { input: script });
    }

    async kill(number: number): Promise<void> {
        await run("docker", ["kill", this.container(number)]);
    }

    /** Restarts a killed machine and waits until systemd has finished booting. */
    async boot(number: number): Promise<void> {
        await run("docker", ["start", this.container(number)]);
        await run("docker", ["exec", this.container(number), "timeout", "120", "bash", "-c", untilItHasStarted]);
    }

    async stop(): Promise<void> {
        for (const name of this.made) {
            await this.machineScript("delete", name, `${this.network}.1`, "none");
        }
        await this.networkScript("delete");
    }

    private ipv6Of(address: string): { ipv6Address?: string } {
        return this.hasIpv6 ? { ipv6Address: localIpv6Address(`${this.network}.0/24`, address) } : {};
    }

    container(number: number): string {
        return `${this.cluster}-m${number}`;
    }

    private async networkScript(action: "create" | "delete"): Promise<void> {
        const script = programScript("local-network").render({
            NODE: this.cluster,
            CLUSTER: this.cluster,
            SUBNET: `${this.network}.0/24`,
            INTERNET: false,
            IPV6_SUBNET: this.hasIpv6 ? localIpv6Subnet(`${this.network}.0/24`) : "",
        });
        await run("bash", ["-s", "--", action], { input: script });
    }

    private machineScript(action: "create" | "delete", name: string, address: string, hostKey: string): Promise<void> {
        const keys = { hostKey, authorizedKey: this.publicKey };
        return containerMachine(action, { name, cluster: this.cluster, address, ...this.ipv6Of(address), ...keys });
    }
}

/** A container like those of platform local, but created outside any stack. */
export interface ContainerMachine {
    readonly name: string;
    /** The name of its network, and the prefix of the container's name. */
    readonly cluster: string;
    readonly address: string;
    readonly ipv6Address?: string;
    /** Its private host key. */
    readonly hostKey: string;
    /** The public key authorized for SSH login. */
    readonly authorizedKey: string;
}

export async function containerMachine(
    action: "create" | "delete",
    { name, cluster, address, ipv6Address = "", hostKey, authorizedKey }: ContainerMachine,
): Promise<void> {
    const script = programScript("local-machine").render({
        NODE: name,
        CLUSTER: cluster,
        ADDRESS: address,
        IPV6_ADDRESS: ipv6Address,
        IMAGE: "pulumi-kubeadm/machine:bookworm",
        PUBLISH: "",
        CPUS: "",
        MEMORY_MEBIBYTES: "",
        HOST_KEY: hostKey.trimEnd(),
        AUTHORIZED_KEY: authorizedKey,
    });
    await run("bash", ["-s", "--", action], { input: script });
}
