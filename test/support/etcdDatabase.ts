/* Builds small databases in the formats of bbolt, etcd and the API server. */
import { randomBytes } from "node:crypto";
import { xsalsa20poly1305 } from "@noble/ciphers/salsa.js";

const pageSize = 4096;

/** A write to etcd, or without a value a deletion. */
export type Revision = readonly [key: string, value?: Buffer];

/** A ConfigMap in kube-system. */
export function configMap(name: string, data: Readonly<Record<string, string>>): Revision {
    const entries = Object.entries(data).map(([key, value]) => field(2, field(1, key), field(2, value)));
    const stored = [Buffer.from("k8s\0"), field(1, field(1, "v1")), field(2, field(1, field(1, name)), ...entries)];
    return [`/registry/configmaps/kube-system/${name}`, Buffer.concat(stored)];
}

/** A Secret as the provider secretbox stores it. `key` is in base64. */
export function sealedSecret(name: string, version: number, key: string): Revision {
    const nonce = new Uint8Array(randomBytes(24));
    const box = xsalsa20poly1305(new Uint8Array(Buffer.from(key, "base64")), nonce).encrypt(new Uint8Array(99));
    const prefix = Buffer.from(`k8s:enc:secretbox:v1:key${version}:`);
    return [`/registry/secrets/default/${name}`, Buffer.concat([prefix, nonce, box])];
}

/** Two meta pages, of which the second is newer, the list of buckets, a branch, and a leaf for each revision. */
export function etcdDatabase(revisions: readonly Revision[]): Buffer {
    const leaves = revisions.map(([key, value]) =>
        value === undefined
            ? leaf(Buffer.alloc(18), field(1, key))
            : leaf(Buffer.alloc(17), Buffer.concat([field(1, key), varint(2 << 3), varint(1e9), field(5, value)])),
    );
    const children = leaves.map((_, index) =>
        words(0, 0, 4 + Buffer.concat(leaves.slice(0, index)).length / pageSize, 0),
    );
    const meta = (root: number, transaction: number): Buffer =>
        page(4, 0, words(0xed0cdaed, 2, pageSize, 0, root, 0, 0, 0, 0, 0, 0, 0, transaction, 0));
    const buckets = leaf(Buffer.from("key"), words(3, 0, 0, 0));
    return Buffer.concat([meta(0, 1), meta(2, 2), buckets, page(1, leaves.length, ...children), ...leaves]);
}

function leaf(key: Buffer, value: Buffer): Buffer {
    return page(2, 1, words(0, 16, key.length, value.length), key, value);
}

function page(flags: number, count: number, ...content: readonly Buffer[]): Buffer {
    const pages = Math.ceil((16 + Buffer.concat(content).length) / pageSize);
    return Buffer.concat([words(0, 0, flags + (count << 16), pages - 1), ...content], pages * pageSize);
}

function words(...numbers: readonly number[]): Buffer {
    return Buffer.from(new Uint32Array(numbers).buffer);
}

function field(number: number, ...parts: readonly (Buffer | string)[]): Buffer {
    const content = Buffer.concat(parts.map((part) => Buffer.from(part)));
    return Buffer.concat([varint((number << 3) + 2), varint(content.length), content]);
}

function varint(value: number): Buffer {
    return value < 128 ? Buffer.of(value) : Buffer.concat([Buffer.of((value % 128) + 128), varint(value >> 7)]);
}
