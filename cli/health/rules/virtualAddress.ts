import type { Finding } from "../finding";
import { reportOf } from "../observation";
import type { Rule } from "./rule";

/** Reports if no machine holds the API server's virtual IP, or if several do because VRRP traffic is blocked. */
export const virtualAddressRule: Rule = ({ machines }, seen) => {
    const sharing = machines.flatMap(({ name }) => {
        const has = reportOf(seen, name)?.hasVirtualAddress;
        return has === undefined ? [] : [{ name, has }];
    });
    const holders = sharing.filter(({ has }) => has).map(({ name }) => name);
    // Report a missing virtual IP only if all machines answered, since an unreachable machine might hold it.
    const isComplete = machines.every(({ name }) => reportOf(seen, name) !== undefined);
    if (holders.length > 1) {
        return [wrong(`${holders.join(" and ")} have the virtual IP at the same time`)];
    }
    return sharing.length > 0 && holders.length === 0 && isComplete ? [wrong("no machine has the virtual IP")] : [];
};

function wrong(what: string): Finding {
    return {
        severity: "wrong",
        section: "cluster",
        subject: "cluster",
        what,
        repair: "allow VRRP (IP protocol 112) between the machines that share the virtual IP; for details, run journalctl -u keepalived on each machine",
    };
}
