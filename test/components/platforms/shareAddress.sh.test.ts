import assert from "node:assert/strict";
import { keepalivedConfig } from "../../../components/platforms/keepalivedConfig";
import { type FakeNode, fakeNode, type Run } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

const shareAddress = programScript("share-address");
const file = "/etc/keepalived/keepalived.conf";
const described = "/usr/local/lib/pulumi-kubeadm/keepalived.conf";
const values = { NODE: "node-1", ADDRESS: "10.0.0.11", VIRTUAL_ADDRESS: "10.0.0.10" };

describe("share-address.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        node.stub("keepalived");
        node.stub("systemctl", { "is-active": "exit 3" });
        node.stub("dpkg", "exit 1");
        // Another machine holds the virtual address, but does not accept connections yet.
        node.stub("timeout", "echo 'connect: Connection refused' >&2; exit 1");
        node.stub("ip", {
            "address show to 10.0.0.11": "echo '2: eth0    inet 10.0.0.11/24 brd 10.0.0.255 scope global eth0'",
            "route show match 10.0.0.10 dev eth0": "echo '10.0.0.0/24 proto kernel scope link src 10.0.0.11'",
        });
    });

    it("configures keepalived with the machine's interface, and starts it", () => {
        const run = shared(["10.0.0.12", "10.0.0.13"]);

        assert.deepEqual([run.status, run.stderr], [0, ""]);
        assert.equal(node.read(file), `$interface=eth0\n${configWith(["10.0.0.12", "10.0.0.13"])}\n`);
        assert.equal(node.mode(file), "600");
        assert.equal(node.mode(described), "600");
        assert.deepEqual(node.calls("systemctl").slice(-2), [
            "systemctl enable --quiet keepalived",
            "systemctl reload-or-restart keepalived",
        ]);
    });

    it("installs keepalived if it is missing", () => {
        node.unstub("keepalived");
        node.stub(
            "apt-get",
            `[[ $line != *install* ]] || install -m 0755 /dev/null '${node.path("../bin/keepalived")}'`,
        );

        const run = shared([]);

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(node.calls("apt-get"), [
            "apt-get --quiet update",
            "apt-get -o DPkg::Lock::Timeout=300 install --yes --quiet keepalived",
        ]);
    });

    it("keeps departing machines as peers until the old configuration is deleted", () => {
        shared(["10.0.0.12", "10.0.0.13"]);

        shared(["10.0.0.12", "10.0.0.14"]);
        assert.deepEqual(peers(), ["10.0.0.13", "10.0.0.12", "10.0.0.14"]);

        const run = ended(["10.0.0.12", "10.0.0.13"]);
        assert.equal(run.stdout, "node-1: removing the machines that left the cluster from keepalived's peers\n");
        assert.equal(node.read(file), node.read(described));
        assert.deepEqual(peers(), ["10.0.0.12", "10.0.0.14"]);
        assert.equal(node.calls("systemctl").at(-1), "systemctl reload keepalived");
    });

    it("keeps keepalived running if a change is reverted before the old configurations are deleted", () => {
        shared(["10.0.0.12"]);
        shared(["10.0.0.13"]);
        shared(["10.0.0.12"]);

        ended(["10.0.0.13"]);
        ended(["10.0.0.12"]);

        assert.deepEqual(peers(), ["10.0.0.12"]);
        assert.deepEqual(node.calls("systemctl disable"), []);
    });

    it("keeps keepalived running if a create or a delete is repeated", () => {
        shared(["10.0.0.12"]);
        shared(["10.0.0.12"]);
        ended(["10.0.0.12"]);

        shared(["10.0.0.13"]);
        ended(["10.0.0.12"]);
        ended(["10.0.0.12"]);

        assert.deepEqual(peers(), ["10.0.0.13"]);
        assert.deepEqual(node.calls("systemctl disable"), []);
    });

    it("removes its files when the machine is removed, and does nothing on a second run", () => {
        const before = Object.keys(node.files());
        shared(["10.0.0.12"]);

        const run = ended(["10.0.0.12"]);

        assert.equal(run.stdout, "node-1: releasing the virtual address\n");
        assert.deepEqual(node.calls("systemctl").at(-1), "systemctl disable --quiet --now keepalived");
        assert.deepEqual(
            Object.keys(node.files()).filter((path) => !before.includes(path) && !path.startsWith("/run/")),
            [],
        );
        assert.equal(ended(["10.0.0.12"]).stdout, "");
    });

    const refused: { title: string; change: () => void; seen: RegExp }[] = [
        {
            title: "a keepalived that is already running",
            change: () => {
                node.stub("systemctl");
            },
            seen: /seen: {4}keepalived is already configured on this machine\n/,
        },
        {
            title: "an existing keepalived configuration that is not from Debian's package",
            change: () => {
                node.stub("dpkg");
                node.write(file, "of somebody");
            },
            seen: /seen: {4}keepalived is already configured on this machine\n/,
        },
        {
            title: "a virtual IP that is the machine's own address",
            change: () => {
                node.stub("ip", "echo '2: eth0    inet 10.0.0.10/24'");
            },
            seen: /seen: {4}10\.0\.0\.10 is an address of this machine\n/,
        },
        {
            title: "a virtual IP outside the machine's network",
            change: () => {
                node.stub("ip", { "address show to 10.0.0.11": "echo '2: eth0    inet 10.0.0.11/32'" });
            },
            seen: /seen: {4}10\.0\.0\.10 is not in the subnet of eth0, whose address is 10\.0\.0\.11\n/,
        },
        {
            title: "a machine behind NAT",
            change: () => {
                node.stub("ip");
            },
            seen: /seen: {4}no interface has 10\.0\.0\.11\n/,
        },
    ];
    for (const { title, change, seen } of refused) {
        it(`refuses ${title}, and changes nothing`, () => {
            change();
            const before = node.files();

            const run = shared([]);

            assert.match(run.stderr, seen);
            assert.deepEqual(node.files(), { ...before, ...lockOf(node) });
            assert.deepEqual(node.calls("systemctl reload"), []);
        });
    }

    it("reports that no machine holds the virtual address if it is unreachable", () => {
        node.stub("timeout", "echo 'No route to host' >&2; exit 1");

        assert.match(shared(["10.0.0.12"]).stderr, /seen: {4}no machine holds the virtual IP 10\.0\.0\.10\n/);
    });

    function shared(others: readonly string[]): Run {
        return node.run(shareAddress, { ...values, CONFIG: configWith(others) });
    }

    function ended(others: readonly string[]): Run {
        return node.run(shareAddress, { ...values, CONFIG: configWith(others) }, "delete");
    }

    function peers(): string[] {
        const [, list = ""] = /unicast_peer \{([^}]*)\}/.exec(node.read(file)) ?? [];
        return list.trim().split(/\s+/);
    }
});

function configWith(peers: readonly string[]): string {
    return keepalivedConfig({
        virtualAddress: values.VIRTUAL_ADDRESS,
        address: values.ADDRESS,
        peers,
        health: "https://127.0.0.1:6443/readyz",
        password: "a1B2c3D4",
    });
}

/** The lock files that steps leave in /run. */
function lockOf(node: FakeNode): Record<string, string> {
    return Object.fromEntries(Object.entries(node.files()).filter(([path]) => path.startsWith("/run/")));
}
