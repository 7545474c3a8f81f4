import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readInventory } from "../../../../cli/commands/init/inventory";
import { assignRoles } from "../../../../cli/commands/init/roles";
import { writeIn } from "../../../support/writeIn";

const ini = `# Kubespray
[all]
b:2222
a ansible_host=192.0.2.1 ip="10.0.0.1" # it's the first
db
[kube_control_plane]
a
[etcd:children]
kube_control_plane
[kube_node]
b
[all:vars]
ansible_user = 'ops'
`;
const yaml = `all:
  vars: {ansible_user: ops}
  hosts:
    b: {ansible_port: 2222}
    a: {ansible_host: 192.0.2.1, ip: 10.0.0.1, ansible_password: !vault secret}
  children:
    kube-master: {hosts: {a: }}
    kube-node: {hosts: {b: }}
`;
const both = ["control-plane-1 -l ops 192.0.2.1 10.0.0.1", "worker-1 -l ops -p 2222 b"];

describe("an Ansible inventory", () => {
    let folder: string;

    beforeEach(() => {
        folder = mkdtempSync(join(tmpdir(), "inventory-"));
    });

    afterEach(() => {
        rmSync(folder, { recursive: true });
    });

    for (const [title, text, expected] of [
        ["INI", ini, both],
        ["YAML", yaml, both],
        ["a BOM and CRLF", `\uFEFF${yaml.replaceAll("\n", "\r\n")}`, both],
        ["UTF-16", Buffer.from(`\uFEFF${ini}`, "utf16le"), both],
        [
            "JSON",
            '{"_meta": {"hostvars": {"a": {"ansible_port": 2}}}, "masters": {"hosts": ["a"]}}',
            ["control-plane-1 -p 2 a"],
        ],
        ["a range", "n[09:10]\nlocalhost ansible_connection=local", ["control-plane-1 n09", "worker-1 n10"]],
        ["separate etcd", "[etcd]\ne\n[masters]\nm", ["control-plane-1 m", "etcd-1 e"]],
        ["a bastion", "a\nbastion ansible_host=gate ansible_user=j", ["control-plane-1 -J j@gate a"]],
        [
            "ssh arguments",
            `a ansible_ssh_common_args='-o ProxyCommand="ssh -W %h:%p j"'`,
            ["control-plane-1 -o ProxyCommand=ssh -W %h:%p j a"],
        ],
        ["a simple template", 'a ansible_host="{{ inventory_hostname }}.lan"', ["control-plane-1 a.lan"]],
    ] as const) {
        it(`is read with ${title}`, () => {
            assert.deepEqual(read(text), expected);
        });
    }

    it("takes variables from files, and from the innermost group", () => {
        writeIn(folder, "group_vars/all/ssh.yml", "ansible_user: all\nansible_port: 1");
        writeIn(folder, "group_vars/all/vault.yml", "$ANSIBLE_VAULT;1.1;AES256\n6162\n");
        writeIn(folder, "group_vars/inner.yml", "ansible_user: inner");
        writeIn(folder, "group_vars/outer", "ansible_user: outer");
        writeIn(folder, "host_vars/a.yaml", "ansible_host: h");

        assert.deepEqual(read("[inner]\na ansible_host=x\n[outer:children]\ninner"), [
            "control-plane-1 -l inner -p 1 h",
        ]);
    });

    for (const [text, expected] of [
        ["", /lists no servers/],
        ["a\n[nodes", /line 2 is not/],
        ["a ansible_password=two words", /line 1 has a variable/],
        ["n[1:99999999]", /not a range/],
        ["[a:children]\nb\n[b:children]\na", /its own child/],
        ["plugin: aws_ec2", /dynamic/],
        ["all:\n  host: a", /group all has "host"/],
        [`a ansible_user="{{ lookup('env', 'USER') }}"`, /ansible_user of a is a template/],
        ["a ansible_host=-v", /"-v" is not/],
    ] as const) {
        it(`is refused: ${JSON.stringify(text)}`, () => {
            assert.throws(() => read(text), expected);
        });
    }

    function read(text: string | Buffer): string[] {
        writeFileSync(join(folder, "hosts"), text);
        return assignRoles(readInventory(join(folder, "hosts")).servers).members.map(({ name, flags, host, address }) =>
            [name, ...flags, host, address].join(" ").trim(),
        );
    }
});
