import { Script } from "../../machine/script";
import { yamlDocument } from "../../../base/yamlDocument";

const etcdDisk = new Script("components/platforms/aws/etcd-disk.sh");
const etcdDiskPath = "/usr/local/sbin/pulumi-kubeadm-etcd-disk";

/** The SSH user that both Pulumi and cluster administrators log in as. */
export const loginUser = "admin";

// Raise sshd's connection limits, because in a large cluster many Pulumi commands connect through the bastion at once.
// By default, sshd starts dropping connections when ten logins are pending.
const sshd = "MaxStartups 200\nMaxSessions 200\nPasswordAuthentication no\n";

// Turn off sshd's PerSourcePenalties, which blocks a client IP after a few failed logins. All SSH connections come from
// the bastion's IP, so they would all be blocked. Test for the option first: before OpenSSH 9.8, sshd fails to start if
// it is set.
const noPenalties =
    "if sshd -G -o PerSourcePenalties=no >/dev/null 2>&1; then " +
    "echo 'PerSourcePenalties no' >/etc/ssh/sshd_config.d/pulumi-kubeadm-penalties.conf; fi";

// Stop systemd-networkd from deleting the pod network's routes and routing rules. By default it deletes them when it
// restarts, for example in an unattended upgrade.
const networkd = {
    path: "/etc/systemd/networkd.conf.d/50-pulumi-kubeadm.conf",
    permissions: "0644",
    content: "[Network]\nManageForeignRoutes=no\nManageForeignRoutingPolicyRules=no\n",
};

/** Packages that Kubernetes needs and that some Debian and Ubuntu images lack. */
const packages = {
    node: ["conntrack", "curl", "ethtool", "iptables", "nftables", "openssl", "socat"],
    other: ["curl", "openssl"],
} as const;

export interface UserDataArgs {
    readonly name: string;
    readonly kind: keyof typeof packages;
    /** Whether the machine has a dedicated etcd disk. */
    readonly hasEtcdDisk: boolean;
    /** The public key for the SSH user's authorized_keys, in OpenSSH format. */
    readonly authorizedKey: string;
    /** The private SSH host key, in OpenSSH format. Secret. */
    readonly hostKey: string;
    readonly hostPublicKey: string;
}

/**
 * cloud-init user data that sets up one user, its authorized key and the SSH host key. Do not change the output. Users
 * call this through `machineUserData` in their own Pulumi programs, and different user data would replace their
 * machines.
 */
export function userData(args: UserDataArgs): string {
    return `#cloud-config\n${yamlDocument(cloudConfig(args))}`;
}

/**
 * cloud-init user data for EC2 instances. Do not change the output: users get it from the public function
 * `machineUserData({ revision: 2 })`, and a change would replace their machines. Add a new revision instead.
 */
export function instanceUserData(args: UserDataArgs): string {
    const config = cloudConfig(args);
    const ofNode = {
        bootcmd: [...config.bootcmd, ["sh", "-c", noPenalties]],
        write_files: [...config.write_files, networkd],
    };
    // Drop `ssh_genkeytypes: []` from the base config, because cloud-init's schema rejects an empty list. The setting
    // is not needed: cloud-init generates no host keys when the user data provides them.
    const document = yamlDocument({ ...config, ssh_genkeytypes: undefined, ...(args.kind === "node" ? ofNode : {}) });
    return `#cloud-config\n${document}`;
}

function cloudConfig(args: UserDataArgs): Record<string, unknown> & Record<"bootcmd" | "write_files", unknown[]> {
    return {
        hostname: args.name,
        preserve_hostname: false,
        manage_etc_hosts: true,
        users: [
            {
                name: loginUser,
                gecos: "pulumi-kubeadm",
                // Ubuntu images already have a group named admin, so creating a group for the user would fail.
                no_user_group: true,
                groups: ["sudo"],
                shell: "/bin/bash",
                sudo: "ALL=(ALL) NOPASSWD:ALL",
                lock_passwd: true,
                ssh_authorized_keys: [args.authorizedKey.trim()],
            },
        ],
        disable_root: true,
        ssh_pwauth: false,
        ssh_deletekeys: true,
        ssh_genkeytypes: [],
        ssh_keys: { ed25519_private: args.hostKey, ed25519_public: args.hostPublicKey.trim() },
        // Remove /run/nologin early in the boot. While it exists, sshd rejects all users but root, and a Pulumi command
        // that connects through the bastion does not retry a rejected login.
        bootcmd: [["rm", "--force", "/run/nologin"]],
        package_update: true,
        packages: packages[args.kind],
        write_files: [
            { path: "/etc/ssh/sshd_config.d/pulumi-kubeadm.conf", permissions: "0644", content: sshd },
            ...(args.hasEtcdDisk
                ? [{ path: etcdDiskPath, permissions: "0700", content: etcdDisk.render({ NODE: args.name }) }]
                : []),
        ],
        ...(args.hasEtcdDisk ? { runcmd: [["bash", etcdDiskPath]] } : {}),
    };
}
