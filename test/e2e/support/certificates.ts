import type { LocalCluster } from "./cluster";

/** Reissues an API server's certificate so that it expires in `days`. Saves the original as /root/kept.crt. */
export async function shortenCertificate(cluster: LocalCluster, machine: string, days: number): Promise<void> {
    await cluster.onMachine(machine, `cp -p ${pki}/apiserver.crt /root/kept.crt; ${signed("apiserver", "ca", days)}`);
}

/** Expires the etcd and API server certificates, and kills both processes to drop their open connections. */
export async function endCertificates(cluster: LocalCluster, machine: string): Promise<void> {
    const ended = [
        signed("apiserver", "ca", 0),
        ...["apiserver-etcd-client", "etcd/peer", "etcd/server"].map((name) => signed(name, "etcd/ca", 0)),
    ];
    await cluster.onMachine(machine, [...ended, "pkill -x etcd", "pkill -x kube-apiserver"].join("; "));
}

const pki = "/etc/kubernetes/pki";

/** Returns a shell command that reissues a certificate with the same names, signed by `ca`. */
function signed(name: string, ca: string, days: number): string {
    const request = `openssl x509 -x509toreq -in ${pki}/${name}.crt -signkey ${pki}/${name}.key -copy_extensions copyall`;
    const sign = `openssl x509 -req -CA ${pki}/${ca}.crt -CAkey ${pki}/${ca}.key -copy_extensions copyall -set_serial 20`;
    return `${request} 2>/dev/null | ${sign} -days ${days} -out ${pki}/${name}.new 2>/dev/null; mv ${pki}/${name}.new ${pki}/${name}.crt`;
}
