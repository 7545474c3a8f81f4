import { encryptionFile } from "../../../config/encryption";
import type { Fields } from "./fields";
import { byMachine, entry, messagesOf, type Seen, type SeenMachine } from "./seen";

const folder = "/etc/kubernetes/pki/";
const authorities = { ca: "ca", frontProxyCa: "front-proxy-ca", etcdCa: "etcd/ca" };
const files = [...Object.values(authorities).flatMap((name) => [`${name}.crt`, `${name}.key`]), "sa.key", "sa.pub"];

/** Builds the `pki` config value from the CAs and keys found on the control planes. */
export function pkiOf(seen: Seen): Fields {
    const read = (file: string): string => entry(seen.controlPlanes[0], folder + file);
    const pair = (name: string): string => `${read(`${name}.crt`)}\n${read(`${name}.key`)}`;
    const encryptionKeys = encryptionKeysOf(seen);
    return {
        ...Object.fromEntries(Object.entries(authorities).map(([field, name]) => [field, pair(name)])),
        serviceAccountKey: read("sa.key"),
        ...(encryptionKeys.length === 0 ? {} : { encryptionKeys }),
    };
}

/**
 * The encryption keys for Secrets, oldest first. Uses the control plane with the most keys, because after an
 * interrupted update only some have the newest key.
 */
export function encryptionKeysOf({ controlPlanes }: Seen): string[] {
    return controlPlanes.map(keysOn).sort((one, other) => other.length - one.length)[0] ?? [];
}

function keysOn(machine: SeenMachine): string[] {
    const found = [...entry(machine, encryptionFile).matchAll(/name: key(\d+), secret: "([^"]+)"/g)];
    return found.map((_, index) => found.find(([, version]) => Number(version) === index + 1)?.[2] ?? "");
}

export function pkiRefusals(seen: Seen): string[] {
    const keys = encryptionKeysOf(seen);
    return byMachine(seen.members, (machine) => [
        ...(seen.controlPlanes.includes(machine) ? files : ["ca.crt"]).flatMap((file) =>
            fileRefusals(seen, machine, folder + file),
        ),
        ...messagesOf([
            [
                keysOn(machine).some((key, index) => key !== keys[index]),
                "the encryption keys for Secrets differ from those of another control plane",
            ],
            [
                encryptionFile in machine.entries && keysOn(machine).length === 0,
                `${encryptionFile} was edited, and its keys cannot be read`,
            ],
        ]),
    ]);
}

function fileRefusals({ controlPlanes }: Seen, machine: SeenMachine, path: string): string[] {
    const content = (each: SeenMachine): string => entry(each, path).replaceAll(/\s/g, "");
    if (content(machine) === "") {
        return [`${path} is missing; the stack needs all three CAs with their keys, and the service account key`];
    }
    const first = controlPlanes.find((each) => content(each) !== "") ?? machine;
    const count = content(machine).match(/BEGIN(CERTIFICATE|(RSA)?PUBLICKEY)/g)?.length ?? 0;
    return messagesOf([
        [
            count > 1,
            `${path} has several ${path.endsWith(".crt") ? "certificates" : "public keys"}, but only one is supported; finish any rotation in progress, or keep only the one that matches its .key file on the control planes`,
        ],
        [
            content(machine) !== content(first),
            `${path} differs from the same file on ${first.name}; check that both machines are in the same cluster`,
        ],
    ]);
}
