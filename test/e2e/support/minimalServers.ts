import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import { startDocker } from "./cluster";
import { type ExistingMachine, ExistingMachines } from "./existingMachines";

const jumpHost = 5;
const aptPort = 3142;
const defaultSshd = "sed -i /MaxStartups/d /etc/ssh/sshd_config.d/machine.conf && systemctl restart ssh";
/** What the machine image has beyond Debian's minimal packages, systemd, sshd and sudo. */
const extras =
    "ca-certificates conntrack curl dbus dbus-bin ethtool haproxy iproute2 iptables keepalived kmod nftables openssl socat";

/** Servers with Debian's minimal packages, which this computer reaches only through a jump host without sudo. */
export class MinimalServers {
    readonly machines: ExistingMachines;
    /** A proxy for apt, because the machines' network has no route to their repositories. */
    private readonly aptProxy = createServer(({ url = "" }, response) => {
        const curl = spawn("curl", ["--fail", "--silent", "--location", "--proto", "=http,https", "--url", url]);
        const chunks: Buffer[] = [];
        curl.stdout.on("data", (chunk: Buffer) => chunks.push(chunk));
        curl.on("close", (code) => {
            response.statusCode = code === 0 ? 200 : 404;
            response.end(Buffer.concat(chunks));
        });
    });

    constructor(
        name: string,
        private readonly network: string,
    ) {
        this.machines = new ExistingMachines(`pulumi-kubeadm-${name}`, network);
    }

    /** Returns the jump host. */
    async start(): Promise<ExistingMachine> {
        await startDocker();
        await this.machines.start();
        const machine = await this.machines.make(jumpHost);
        await once(this.aptProxy.listen(aptPort, `${this.network}.1`), "listening");
        await this.machines.on(
            jumpHost,
            `${defaultSshd}
            rm /etc/sudoers.d/admin
            systemd-run --quiet socat TCP-LISTEN:${aptPort},fork TCP:${this.network}.1:${aptPort}`,
        );
        return machine;
    }

    async make(number: number): Promise<ExistingMachine> {
        const machine = await this.machines.make(number);
        await this.machines.on(
            number,
            `${defaultSshd}
            ip route add blackhole ${this.network}.1
            echo 'Acquire::http::Proxy "http://${this.network}.${jumpHost}:${aptPort}";' >/etc/apt/apt.conf.d/99proxy
            systemctl stop dbus.socket dbus
            DEBIAN_FRONTEND=noninteractive apt-get purge --yes --auto-remove ${extras} </dev/null`,
        );
        return machine;
    }

    async stop(): Promise<void> {
        this.aptProxy.close();
        await this.machines.stop();
    }
}
