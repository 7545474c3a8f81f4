import { IPv4 } from "ipaddr.js";

export interface KeepalivedConfigArgs {
    /** The address that moves. */
    readonly virtualAddress: string;
    /** That of the machine itself. */
    readonly address: string;
    /** Those of the others that may have it. */
    readonly peers: readonly string[];
    /** URL that answers on the machine without an error while it serves the API. */
    readonly health: string;
    /** Eight letters and digits: the protocol has room for no more. */
    readonly password: string;
}

/**
 * keepalived.conf of a machine that may have the address. `$interface` is defined in front of it, on the machine. A machine that
 * serves the API has the higher priority, so that one which does not is left; of two that do, the one that has the address
 * keeps it, also after a moment in which none could serve. Where none does, one has it all the same, and refuses connections instead of leaving them without an answer.
 */
export function keepalivedConfig({ virtualAddress, address, peers, health, password }: KeepalivedConfigArgs): string {
    // Without any peer keepalived would turn to multicast, and let go of the address each time that it changes between the two.
    const others = peers.length === 0 ? [virtualAddress] : peers;
    // A single late answer moves nothing: by the time that others would take the address, the next one has come.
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
        serves
    }
}`;
}

/** 1 to 255; in a network of up to 256 addresses, another one for each address. */
function routerId(virtualAddress: string): number {
    return IPv4.parse(virtualAddress).octets.at(-1) || 255;
}
