import assert from "node:assert/strict";
import { fakeNode, type StubBody } from "../../../support/fakeNode";
import { programScript, someValues } from "../../../support/programScripts";

const claim = programScript("claim-machine", "take-over");
const minimal = [
    "curl",
    "openssl",
    "ss",
    "sysctl",
    "modprobe",
    "nft",
    "iptables",
    "dbus-send",
    "update-ca-certificates",
];

function claimWithout(commands: readonly string[], ROLE: string, apt: StubBody = "", file = "/var/unused") {
    const node = fakeNode();
    node.write(file);
    node.stub("apt-get", apt);
    for (const command of minimal) {
        node.stub(command);
        if (commands.includes(command)) {
            node.unstub(command);
        }
    }
    const { stderr } = node.run(claim, { ...someValues(claim), ROLE });
    const installed = node.calls("apt-get").flatMap((call) => call.split("install --yes --quiet ")[1] ?? []);
    return { stderr, installed: installed.join(), isClaimed: node.exists("/var/lib/pulumi-kubeadm/machine-of") };
}

describe("the packages of a machine that is claimed", () => {
    const cases = [
        ["worker", minimal, "curl openssl iproute2 procps kmod nftables ca-certificates iptables dbus"],
        ["etcd", minimal, "curl openssl iproute2 ca-certificates"],
        ["bastion", minimal, "curl openssl ca-certificates"],
        ["control-plane", ["nft"], "nftables"],
        ["control-plane", [], ""],
    ] as const;

    for (const [role, commands, installed] of cases) {
        it(`installs ${installed || "nothing"} as ${role}`, () => {
            assert.deepEqual(claimWithout(commands, role), { stderr: "", installed, isClaimed: true });
        });
    }

    it("fails without a required package, so that the next update tries again", () => {
        const { stderr, isClaimed } = claimWithout(["curl"], "worker", { install: "echo E: no repository; exit 100" });

        assert.match(stderr, /could not install curl: E: no repository/);
        assert.ok(!isClaimed);
    });

    it("continues without an optional package", () => {
        assert.ok(claimWithout(["iptables"], "worker", "exit 100").isClaimed);
    });

    it("installs nothing on a machine that is in use", () => {
        assert.equal(claimWithout(minimal, "worker", "", "/etc/kubernetes/kubelet.conf").installed, "");
    });
});
