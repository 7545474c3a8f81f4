/* Runs a script on whichever of several machines is available, so that a cluster needs no admin machine (ADR 42). */
import * as pulumi from "@pulumi/pulumi";
import { loginValues } from "./login";
import { type Connection, knownHosts, loginOf, type Machine } from "./machine";
import type { Values } from "./remoteScript";
import { readScript, Script } from "./script";

export const runOnPeer = new Script("components/machine/run-on-peer.sh", "ssh.sh");
const guard = readScript("components/machine/parts/peer-guard.sh").replaceAll(/^ *#.*\n/gm, "");

/** Interchangeable machines, in the order in which they are tried. They share their SSH key and jump host. */
export interface Peers {
    readonly peers: readonly Pick<Machine, "name" | "connection">[];
}

/** Where a script runs. */
export type Target = Connection | Peers;

/** Where kubectl, Helm and etcdctl run: on the admin machine or, if the cluster has none, on its own machines. */
export type Admin = Machine | { readonly name: string; readonly connection: Peers };

export function isPeers(target: Target): target is Peers {
    return "peers" in target;
}

export function isMachine(admin: Admin): admin is Machine {
    return !isPeers(admin.connection);
}

export function peersOf(machines: readonly Machine[]): Peers {
    return { peers: machines.map(({ name, connection }) => ({ name, connection })) };
}

/** Makes a machine the last resort, for the step that removes it: it may be dead by then. */
export function avoiding(name: string, target: Target): Target {
    const rank = (peer: { readonly name: string }): number => Number(peer.name === name);
    return isPeers(target) ? { peers: [...target.peers].sort((one, other) => rank(one) - rank(other)) } : target;
}

export function firstConnection(target: Target): Connection {
    const connection = isPeers(target) ? target.peers[0]?.connection : target;
    if (connection === undefined) {
        throw new Error("there is no machine to run the script on");
    }
    return connection;
}

/** The variables with which run-on-peer.sh reaches the machines. */
export function peerValues(target: Peers): Values {
    return {
        ...loginValues(firstConnection(target)),
        KNOWN_HOSTS: knownHosts(target.peers),
        NAMES: target.peers.map(({ name }) => name),
        LOGINS: pulumi.all(target.peers.map(({ connection }) => loginOf(connection))),
        GUARD: guard,
    };
}
