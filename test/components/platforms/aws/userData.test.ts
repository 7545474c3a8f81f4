import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { parse } from "yaml";
import { instanceUserData, userData, type UserDataArgs } from "../../../../components/platforms/aws/userData";
import { fakeNode } from "../../../support/fakeNode";

const args: UserDataArgs = {
    name: "control-plane-1",
    kind: "node",
    hasEtcdDisk: true,
    authorizedKey: "ssh-ed25519 AAAA login\n",
    hostKey: "-----BEGIN OPENSSH PRIVATE KEY-----\nabc\n-----END OPENSSH PRIVATE KEY-----\n",
    hostPublicKey: "ssh-ed25519 BBBB host\n",
};

interface CloudConfig {
    readonly [key: string]: unknown;
    readonly users: readonly Readonly<Record<string, unknown>>[];
    readonly bootcmd: readonly (readonly string[])[];
    readonly packages: readonly string[];
    readonly write_files: readonly { readonly path: string; readonly permissions: string; readonly content: string }[];
}

describe("the user data of a machine", () => {
    it("creates one user with one authorized key and no password", () => {
        const { users, disable_root, ssh_pwauth } = parsed(args);

        assert.deepEqual(
            users.map(({ name, ssh_authorized_keys, lock_passwd }) => [name, ssh_authorized_keys, lock_passwd]),
            [["admin", ["ssh-ed25519 AAAA login"], true]],
        );
        assert.deepEqual([disable_root, ssh_pwauth], [true, false]);
    });

    it("installs only the pinned host key", () => {
        const { ssh_keys, ssh_deletekeys, ssh_genkeytypes } = parsed(args);

        assert.deepEqual(ssh_keys, { ed25519_private: args.hostKey, ed25519_public: "ssh-ed25519 BBBB host" });
        assert.deepEqual([ssh_deletekeys, ssh_genkeytypes], [true, undefined]);
    });

    it("sets the hostname, and installs the packages that the node checks require", () => {
        const { hostname, packages } = parsed(args);

        assert.equal(hostname, "control-plane-1");
        assert.deepEqual(
            ["conntrack", "curl", "iptables", "nftables", "openssl"].filter((name) => !packages.includes(name)),
            [],
        );
    });

    it("sets up a dedicated disk only on machines that run etcd", () => {
        const { write_files, runcmd } = parsed(args);
        const script = write_files.find(({ path }) => path.endsWith("etcd-disk"));

        assert.deepEqual(runcmd, [["bash", "/usr/local/sbin/pulumi-kubeadm-etcd-disk"]]);
        assert.equal(script?.permissions, "0700");
        assert.match(script.content, /^NODE='control-plane-1'\n/);
        assert.equal("runcmd" in parsed({ ...args, hasEtcdDisk: false }), false);
    });

    it("allows SSH logins while the machine is still booting", () => {
        assert.deepEqual(parsed(args).bootcmd[0], ["rm", "--force", "/run/nologin"]);
    });

    it("lets the bastion accept the many concurrent SSH connections of a large cluster", () => {
        const { write_files } = parsed({ ...args, kind: "other", hasEtcdDisk: false });

        assert.deepEqual(
            write_files.map(({ path }) => path),
            ["/etc/ssh/sshd_config.d/pulumi-kubeadm.conf"],
        );
        assert.match(write_files[0]?.content ?? "", /^MaxStartups 200\n/);
    });

    it("stops networkd from managing the pod network's routes and rules", () => {
        const file = parsed(args).write_files.find(({ path }) => path.startsWith("/etc/systemd/networkd.conf.d/"));

        assert.equal(file?.content, "[Network]\nManageForeignRoutes=no\nManageForeignRoutingPolicyRules=no\n");
    });

    [
        {
            title: "disables PerSourcePenalties if sshd supports the option",
            sshd: "",
            expected: "PerSourcePenalties no\n",
        },
        { title: "omits PerSourcePenalties if sshd rejects the option", sshd: "exit 255", expected: undefined },
    ].forEach(({ title, sshd, expected }) => {
        it(title, () => {
            const node = fakeNode();
            node.stub("sshd", sshd);
            node.write("/etc/ssh/sshd_config.d/.keep");

            const { status } = node.run({ render: () => parsed(args).bootcmd[1]?.at(-1) ?? "" }, {});

            assert.equal(status, 0);
            assert.equal(node.files()["/etc/ssh/sshd_config.d/pulumi-kubeadm-penalties.conf"], expected);
        });
    });

    it("keeps sshd's PerSourcePenalties on the internet-facing bastion", () => {
        assert.doesNotMatch(instanceUserData({ ...args, kind: "other" }), /Penalties/);
    });

    it("stays byte-identical for other Pulumi programs, where a change would replace machines", () => {
        const text = userData({ ...args, hasEtcdDisk: false });

        assert.equal(createHash("sha256").update(text).digest("hex").slice(0, 16), "2e6a9a0df53d91e9");
    });

    it("starts with #cloud-config, and is within EC2's limit of 16384 bytes", () => {
        const text = instanceUserData({ ...args, hostKey: "x".repeat(600) });

        assert.match(text, /^#cloud-config\n/);
        assert.ok(Buffer.byteLength(text) < 16384 - 2048, `${Buffer.byteLength(text)} bytes`);
    });
});

function parsed(given: UserDataArgs): CloudConfig {
    // The cast is safe: a missing key makes the test fail.
    return parse(instanceUserData(given)) as CloudConfig;
}
