import assert from "node:assert/strict";
import { change, isSettled, isSilent } from "../../support/change";
import { controlPlanes } from "../../support/clusters";
import { endCertificates, shortenCertificate } from "../../support/certificates";
import { cluster } from "../../support/dayTwoCluster";

describe("expired certificates that have taken all API servers down", () => {
    before(async () => {
        await endIn60Days(controlPlanes);
        // An update records the expiry dates in the stack.
        cluster.configure({ schedulerExtraArgs: { v: "1" } });
        await cluster.start().succeeds();
        await Promise.all(controlPlanes.map((machine) => endCertificates(cluster, machine)));
        await isSilent(cluster);
    });

    it("are renewed by the update that finds them due, which brings the API back", async () => {
        cluster.configure({ renewCertificatesBefore: 90 });

        // The administrator's certificate would have expired too.
        const output = await cluster.start("--replace", "**::*-pki-admin").succeeds();

        assert.match(output, /control-plane-3: renewing expired certificates/);
        await isSettled(cluster);
        const daysLeft = await Promise.all(controlPlanes.map(daysOf));
        assert.ok(Math.min(...daysLeft) > 300, String(daysLeft));
    });
});

describe("a certificate that expires in 60 days", () => {
    before(() => endIn60Days(["control-plane-2"]));

    it("is detected by an unrelated update, and reported in the outputs", async () => {
        await change(cluster, { schedulerExtraArgs: { v: "2" } }, { machines: controlPlanes });

        const daysLeft = await daysOf("control-plane-2");
        assert.ok(daysLeft > 50 && daysLeft < 65, `${daysLeft} days are left`);
    });

    it("is renewed by the update that finds it due, and no other one is", async () => {
        const before = await serials();

        await change(cluster, { renewCertificatesBefore: 90 }, { machines: controlPlanes });

        const after = await serials();
        assert.deepEqual(
            controlPlanes.filter((machine) => before[machine] !== after[machine]),
            ["control-plane-2"],
        );
        assert.ok((await daysOf("control-plane-2")) > 300);
        assert.equal(await servedBy("control-plane-2"), after["control-plane-2"]);
    });
});

/** Gives these control planes certificates that expire in 60 days, outside the renewal window. */
async function endIn60Days(machines: readonly string[]): Promise<void> {
    await cluster.ensure({ renewCertificatesBefore: 30 });
    await Promise.all(machines.map((machine) => shortenCertificate(cluster, machine, 60)));
}

/** Days until a control plane's certificates expire, according to the stack outputs. */
async function daysOf(machine: string): Promise<number> {
    const ends = (await cluster.output("certificatesEnd")) as Readonly<Record<string, string>>;
    return (Date.parse(ends[machine] ?? "") - Date.now()) / (24 * 3600 * 1000);
}

async function serials(): Promise<Record<string, string>> {
    const read = "openssl x509 -noout -serial -in /etc/kubernetes/pki/apiserver.crt";
    const all = controlPlanes.map(async (machine) => [machine, await cluster.onMachine(machine, read)]);
    return Object.fromEntries(await Promise.all(all)) as Record<string, string>;
}

/** The serial number of the certificate that a machine's API server presents. */
function servedBy(machine: string): Promise<string> {
    const connect = "openssl s_client -connect 127.0.0.1:6443 </dev/null 2>/dev/null";
    return cluster.onMachine(machine, `${connect} | openssl x509 -noout -serial`);
}
