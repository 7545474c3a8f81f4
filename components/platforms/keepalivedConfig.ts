import { IPv4 } from "ipaddr.js";

export interface KeepalivedConfigArgs {
    /** The virtual IP. */
    readonly virtualAddress: string;
    /** This machine's own IP address. */
    readonly address: string;
    /** IP addresses of the other machines that can hold the virtual IP. */
    readonly peers: readonly string[];
    /** Local health check URL, which succeeds while this machine can serve the API. */
    readonly health: string;
    /** Whether the virtual IP receives ingress traffic as well as API traffic. @default false */
    readonly hasIngress?: boolean;
    /** The VRRP password: eight alphanumeric characters. VRRP does not support longer passwords. */
    readonly password: string;
}

/**
 * Renders keepalived.conf for one machine; share-address.sh adds the definition of `$interface`. The virtual IP moves
 * only from an unhealthy machine to a healthy one. If all machines are unhealthy, the IP stays assigned to one of them,
 * so that connections fail fast instead of timing out.
 */
export function keepalivedConfig({
    virtualAddress,
    address,
    peers,
    health,
    password,
    hasIngress,
}: KeepalivedConfigArgs): string {
    // If there are no peers, list the virtual IP as a dummy peer to keep keepalived in unicast mode. Otherwise adding
    // the first peer or removing the last would switch modes, which briefly releases the virtual IP.
    const others = peers.length === 0 ? [virtualAddress] : peers;
    // This health check keeps the virtual IP on a machine with a running HAProxy, so that ingress works even if all API
    // servers are down. curl has no --fail here, so any HTTP response passes.
    const runs = `
vrrp_script runs {
    script "/usr/bin/curl --noproxy * --silent --max-time 1 --output /dev/null ${health}"
    interval 1
    timeout 2
    fall 2
    rise 1
    weight 50
}
`;
    // The intervals and timeouts below are chosen so that a single slow health check causes no failover: the next check
    // completes before a peer takes over the virtual IP.
    return `global_defs {
    script_user nobody
    enable_script_security
}

vrrp_script serves {
    script "/usr/bin/curl --noproxy * --silent --fail --insecure --max-time 1 --output /dev/null ${health}"
    interval 1
    timeout 2
    fall 1
    rise 1
    weight 100
}
${hasIngress ? runs : ""}
vrrp_instance kubernetes {
    state BACKUP
    interface $interface
    virtual_router_id ${routerId(virtualAddress)}
    priority 100
    advert_int 1
    down_timer_adverts 2
    garp_master_refresh 10
    authentication {
        auth_type PASS
        auth_pass ${password}
    }
    unicast_src_ip ${address}
    unicast_peer {
${others.map((peer) => `        ${peer}`).join("\n")}
    }
    virtual_ipaddress {
        ${virtualAddress}
    }
    track_script {
        serves${hasIngress ? "\n        runs" : ""}
    }
}`;
}

/** The VRRP router id (1 to 255): the last octet of the virtual IP, so that clusters in one /24 get different ids. */
function routerId(virtualAddress: string): number {
    return IPv4.parse(virtualAddress).octets.at(-1) || 255;
}
