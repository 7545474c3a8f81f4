import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stringify } from "yaml";
import { keyPair } from "../../../support/keyPair";
import { cacheFolder } from "../cacheFolder";
import { Command, pause, run, waitFor } from "../command";

export interface VirtualMachineSpec {
    /** The Docker network to attach to, a /24 without egress. */
    readonly network: string;
    readonly address: string;
    readonly cpus: number;
    /** The user data under test. */
    readonly userData: string | Buffer;
    /** Lines of /etc/environment. */
    readonly environment?: string;
    /** The public host key, if the user data sets one. */
    readonly hostKey?: string;
}

/**
 * Emulation works on every host but is ten times slower than KVM, and newer CPU models are slower still. With -icount a
 * busy guest's clock counts instructions (2 ns per instruction on each CPU), so it lags. In real time, containerd would
 * keep missing its fixed 10 s timeout for deleting an exited container, and the pod would never start.
 */
function processor(cpus: number): string[] {
    return process.env["E2E_KVM"] === undefined
        ? ["-accel", "tcg", "-cpu", "Nehalem", "-icount", `shift=${cpus === 1 ? 1 : 0}`]
        : ["-accel", "kvm", "-cpu", "host"];
}

const preloadImages = `mountpoint --quiet /opt/mirror || mount /opt/mirror
[ -e /var/lib/containerd ] || /opt/mirror/preload-images.sh /opt/mirror/containerd /var/lib/containerd
`;

/** The timeout for work that takes a real machine a minute. */
export const slowSeconds = 1200;

/** Debian 13 in qemu: its own kernel, cgroup v2, AppArmor, cloud-init, and the mirror at /opt/mirror. Needs root. */
export class VirtualMachine {
    private readonly folder = mkdtempSync(join(tmpdir(), "pulumi-kubeadm-virtual-"));
    private readonly tap: string;
    private readonly mac: string;
    private qemu: Command | undefined;
    private image = "";

    constructor(private readonly spec: VirtualMachineSpec) {
        const bytes = spec.address.split(".").map((byte) => Number(byte).toString(16).padStart(2, "0"));
        this.tap = `e2e${bytes.join("")}`;
        this.mac = ["52", "54", ...bytes].join(":");
    }

    /** Creates the disks and the network interface, and boots for the first time. */
    async create(): Promise<void> {
        this.image = (await run(join(__dirname, "image.sh"), [])).trim();
        await run(join(__dirname, "hardware.sh"), [this.image, cacheFolder(), this.spec.network, this.tap], {
            folder: this.folder,
        });
        this.writeSeed();
        await this.powerOn();
    }

    /** Boots the machine and waits for SSH. */
    async powerOn(): Promise<void> {
        const flags = [
            ...processor(this.spec.cpus),
            ...[
                "-smp",
                String(this.spec.cpus),
                "-m",
                "3072",
                "-display",
                "none",
                "-serial",
                "file:console",
                "-pidfile",
                "pid",
            ],
            ...["-kernel", join(this.image, "kernel"), "-initrd", join(this.image, "initrd")],
            ...[
                "-append",
                "root=LABEL=root console=ttyS0 quiet mitigations=off norandmaps nokaslr systemd.mask=user@.service",
            ],
            ...["-drive", "file=disk,format=qcow2,if=virtio,cache=unsafe"],
            ...["-drive", "file=mirror,format=raw,if=virtio,readonly=on"],
            ...["-drive", "file.driver=vvfat,file.dir=seed,file.label=cidata,format=raw,if=virtio,readonly=on"],
            ...["-nic", `tap,ifname=${this.tap},script=no,downscript=no,model=virtio-net-pci,mac=${this.mac}`],
        ];
        this.qemu = new Command("qemu-system-x86_64", flags, { folder: this.folder });
        await Promise.race([
            this.qemu.succeeds(),
            waitFor(`${this.spec.address} to boot`, slowSeconds, () => pause(5000).then(() => this.run("true"))),
        ]);
    }

    /** Shuts the machine down gracefully, as a cloud does, and waits until it is off. */
    async powerOff(): Promise<void> {
        await this.run("systemd-run --on-active 1 systemctl poweroff");
        await this.qemu?.succeeds();
        this.qemu = undefined;
    }

    /** Sets the guest's clock to the host's, in place of NTP. */
    async setClock(): Promise<void> {
        await this.run(`date --set @${Math.ceil(Date.now() / 1000)}`);
    }

    /** Runs a script as root. */
    run(script: string): Promise<string> {
        const options = ["BatchMode=yes", "ConnectTimeout=30", "IdentityFile=key", "UserKnownHostsFile=known_hosts"];
        const login = ["-F", "none", ...options.map((option) => `-o${option}`), `root@${this.spec.address}`];
        return run("ssh", [...login, "bash -o errexit -s"], { folder: this.folder, input: script });
    }

    async delete(): Promise<void> {
        if (this.qemu !== undefined) {
            process.kill(Number(readFileSync(join(this.folder, "pid"), "utf8")));
            await this.qemu.finished;
        }
        await run("ip", ["link", "delete", this.tap]);
        rmSync(this.folder, { recursive: true });
    }

    /** Writes the cloud-init seed. Test-only setup goes in vendor data, so the user data is the same as in a cloud. */
    private writeSeed(): void {
        const { address, userData, environment = "" } = this.spec;
        const [login, host] = [keyPair(), keyPair()];
        const nobody = address.replace(/\d+$/, "254");
        const ethernet = {
            match: { macaddress: this.mac },
            addresses: [`${address}/24`],
            routes: [{ to: "0.0.0.0/0", via: nobody }],
            nameservers: { addresses: [nobody] },
        };
        const vendorData = [
            `#cloud-config\n${stringify({ ssh_keys: { ed25519_private: host.private, ed25519_public: host.public } })}`,
            `#cloud-boothook\n#!/bin/sh\nmkdir -p /root/.ssh\necho '${login.public}' >/root/.ssh/authorized_keys\n` +
                `cat >/etc/environment <<'END'\n${environment}END\n${preloadImages}`,
        ];
        const files = {
            key: login.private,
            known_hosts: `${address} ${this.spec.hostKey ?? host.public}\n`,
            "seed/meta-data": stringify({ "instance-id": this.tap, "local-hostname": this.tap }),
            "seed/network-config": stringify({ version: 2, ethernets: { ethernet } }, { version: "1.1" }),
            "seed/vendor-data": `#cloud-config-archive\n${stringify(vendorData)}`,
            "seed/user-data": userData,
        };
        mkdirSync(join(this.folder, "seed"));
        for (const [name, content] of Object.entries(files)) {
            writeFileSync(join(this.folder, name), content, { mode: 0o600 });
        }
    }
}
