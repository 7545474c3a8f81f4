import { loginUser, type UserDataArgs } from "../../../../components/platforms/aws/userData";
import { keyPair } from "../../../support/keyPair";
import type { ExistingMachine, ExistingMachines } from "../existingMachines";
import { VirtualMachine } from "./machine";

/** Defines, without creating it, a VM that shares the containers' network and SSH key, and its `hosts` entry. */
export function virtualHost(
    { cluster: network, publicKey: authorizedKey }: ExistingMachines,
    name: string,
    address: string,
    userDataOf: (args: UserDataArgs) => string,
): { machine: VirtualMachine; host: ExistingMachine } {
    const { private: privateKey, public: hostKey } = keyPair();
    const keys = { authorizedKey, hostKey: privateKey, hostPublicKey: hostKey };
    const userData = userDataOf({ name, kind: "node", hasEtcdDisk: false, ...keys });
    const cpus = name.startsWith("control-plane") ? 2 : 1;
    return {
        machine: new VirtualMachine({ network, address, cpus, userData, hostKey }),
        host: { address, user: loginUser, hostKey },
    };
}
