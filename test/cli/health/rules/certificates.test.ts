import assert from "node:assert/strict";
import { checkHealth } from "../../../../cli/health/checkHealth";
import { findings } from "../../../support/findings";
import { describedCluster, inDays, seenCluster } from "../../../support/seenCluster";

const apiServer = "/etc/kubernetes/pki/apiserver.crt";
const wrong = "wrong, certificates, control-plane-1:";

/** A control plane with one certificate. */
function certificate(end: Date | undefined, file = apiServer) {
    return { machines: { "control-plane-1": { certificates: [{ file, end }] } } };
}

describe("the health rule for certificates", () => {
    const table: { title: string; days: number; limit?: number; expected: string[] }[] = [
        {
            title: "reports a certificate with 20 days left",
            days: 20,
            expected: [`${wrong} ${apiServer} expires in 20 days, on 2026-12-11`],
        },
        {
            title: "rounds 20.5 days down to 20",
            days: 20.5,
            expected: [`${wrong} ${apiServer} expires in 20 days, on 2026-12-12`],
        },
        {
            title: "reports a certificate with one day left",
            days: 1,
            expected: [`${wrong} ${apiServer} expires in 1 day, on 2026-11-22`],
        },
        {
            title: "reports a certificate with an hour left",
            days: 1 / 24,
            expected: [`${wrong} ${apiServer} expires in 0 days, on 2026-11-21`],
        },
        {
            title: "reports an expired certificate",
            days: -1,
            expected: [`${wrong} ${apiServer} expired on 2026-11-20`],
        },
        { title: "accepts a certificate with 30 days left", days: 30, expected: [] },
        { title: "accepts 20 days left if the limit is 20", days: 20, limit: 20, expected: [] },
        {
            title: "reports 60 days left if the limit is 90",
            days: 60,
            limit: 90,
            expected: [`${wrong} ${apiServer} expires in 60 days, on 2027-01-20`],
        },
    ];
    table.forEach(({ title, days, limit, expected }) => {
        it(title, () => {
            assert.deepEqual(findings(certificate(inDays(days)), limit), expected);
        });
    });

    it("reports an unreadable certificate as unknown", () => {
        assert.deepEqual(findings(certificate(undefined)), [
            `unknown, certificates, control-plane-1: the certificate in ${apiServer} cannot be read`,
        ]);
    });

    it("checks the stack's own kubeconfig", () => {
        assert.deepEqual(findings({ kubeconfigEnd: inDays(10) }), [
            "wrong, certificates, cluster: kubeconfig expires in 10 days, on 2026-12-01",
        ]);
    });

    const repairs: [file: string, repair: RegExp][] = [
        [apiServer, /^run npm start to renew certificates that expire within/],
        ["/etc/kubernetes/admin.conf", /^run npm start to renew certificates that expire within/],
        ["/etc/kubernetes/pki/kubelet.crt", /^run npm start to renew certificates that expire within/],
        ["/etc/kubernetes/pki/apiserver-kubelet-client.crt", /^run npm start to renew certificates that expire within/],
        ["/etc/kubernetes/pki/etcd/healthcheck-client.crt", /^run npm start to renew certificates that expire within/],
        ["/etc/kubernetes/pki/public.crt", /^kubeadm does not manage this certificate; replace it yourself/],
        ["/etc/kubernetes/pki/etcd/ca.crt", /^rotate all keys/],
        ["/etc/kubernetes/pki/front-proxy-ca.crt", /^rotate all keys/],
        ["/etc/haproxy/kubernetes-ca.crt", /^rotate all keys/],
        ["/var/lib/kubelet/pki/kubelet-client-current.pem", /^the kubelet should renew this certificate automatically/],
        ["/etc/etcd/pki/server.crt", /^run npm start to renew this certificate/],
    ];
    repairs.forEach(([file, repair]) => {
        it(`says how ${file} is renewed`, () => {
            const described = describedCluster();
            const seen = seenCluster(described, certificate(inDays(1), file));

            assert.match(checkHealth(described, seen, { certificateDays: 30 })[0]?.repair ?? "", repair);
        });
    });
});
