/* Reads the keys of an etcd snapshot. It is a bbolt database: a B+ tree of pages, here in little-endian byte order. */
import { closeSync, openSync, readSync } from "node:fs";

const headerSize = 16;
const elementSize = 16;
const branchFlag = 1;
const leafFlag = 2;
/** Offsets in a meta page. */
const meta = { pageSize: 24, root: 32, transaction: 64, end: 80 };
/** The length of a revision. etcd appends one byte to the revision that deletes a key. */
const revisionSize = 17;

type ReadPage = (id: number) => Buffer;

/** Yields each stored revision of each key, oldest first. The value is undefined where the key was deleted. */
export function* revisionsIn(file: string): Generator<readonly [key: string, value: Buffer | undefined]> {
    const descriptor = openSync(file, "r");
    const read = (position: number, length: number): Buffer => {
        const buffer = Buffer.alloc(length);
        readSync(descriptor, buffer, 0, length, position);
        return buffer;
    };
    try {
        const first = read(0, meta.end);
        const pageSize = first.readUInt32LE(meta.pageSize);
        const second = read(pageSize, meta.end);
        const newer = uint64(first, meta.transaction) >= uint64(second, meta.transaction) ? first : second;
        const readPage: ReadPage = (id) => {
            const page = read(id * pageSize, pageSize);
            const overflow = page.readUInt32LE(12);
            return overflow === 0 ? page : read(id * pageSize, (overflow + 1) * pageSize);
        };
        for (const [revision, message] of bucket("key", readPage(uint64(newer, meta.root)), readPage)) {
            // The message is etcd's mvccpb.KeyValue.
            const [key = ""] = protobufFields(message, 1);
            yield [key.toString(), revision.length > revisionSize ? undefined : protobufFields(message, 5)[0]];
        }
    } finally {
        closeSync(descriptor);
    }
}

function* bucket(name: string, root: Buffer, readPage: ReadPage): Generator<readonly [Buffer, Buffer]> {
    for (const [key, value] of entries(root, readPage)) {
        if (key.toString() === name) {
            // A small bucket has no page of its own, and follows its header.
            const id = uint64(value, 0);
            yield* entries(id === 0 ? value.subarray(headerSize) : readPage(id), readPage);
        }
    }
}

function* entries(page: Buffer, readPage: ReadPage): Generator<readonly [Buffer, Buffer]> {
    const [flags, count] = [page.readUInt16LE(8), page.readUInt16LE(10)];
    if (flags !== branchFlag && flags !== leafFlag) {
        throw new Error("a page of its database is damaged");
    }
    for (let index = 0; index < count; index += 1) {
        const element = page.subarray(headerSize + index * elementSize);
        if (flags === branchFlag) {
            yield* entries(readPage(uint64(element, 8)), readPage);
        } else {
            const key = element.readUInt32LE(4);
            const value = key + element.readUInt32LE(8);
            yield [element.subarray(key, value), element.subarray(value, value + element.readUInt32LE(12))];
        }
    }
}

function uint64(buffer: Buffer, offset: number): number {
    return Number(buffer.readBigUInt64LE(offset));
}

/** The values of a length-delimited field in a protobuf message whose other fields are varints or length-delimited. */
export function protobufFields(message: Buffer, field: number): Buffer[] {
    const values: Buffer[] = [];
    let offset = 0;
    const varint = (): number => {
        const byte = message.readUInt8(offset++);
        return byte < 128 ? byte : byte - 128 + 128 * varint();
    };
    while (offset < message.length) {
        const [tag, length] = [varint(), varint()];
        if (tag % 8 === 2) {
            offset += length;
            if (tag >> 3 === field) {
                values.push(message.subarray(offset - length, offset));
            }
        }
    }
    return values;
}
