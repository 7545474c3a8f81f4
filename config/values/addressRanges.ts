import { IPv4 } from "ipaddr.js";
import { parseSubnet, size } from "../../base/subnet";
import { type Json, quoted, readEach, textList } from "./readers";

/** Parses addresses, CIDRs and FIRST-LAST ranges into the forms that MetalLB accepts. */
export function addressRanges(value: Json): readonly string[] {
    return readEach(textList(value), (given) => {
        const ends = given.split(/\s*[-–]\s*/);
        if (IPv4.isValidCIDRFourPartDecimal(given)) {
            const network = `${IPv4.networkAddressFromCIDR(given).toString()}/${parseSubnet(given).prefix}`;
            if (network !== given) {
                throw new Error(`${given} has host bits set; write ${network}, or a range FIRST-LAST`);
            }
            return given;
        }
        if (ends.length > 2 || !ends.every((end) => IPv4.isValidFourPartDecimal(end))) {
            throw new Error(
                `${quoted(given)} is not an IPv4 address, CIDR or range; use a value such as 10.0.0.200-10.0.0.220`,
            );
        }
        const range = ends.length === 1 ? `${given}/32` : ends.join("-");
        const [first, last] = boundsOf(range);
        if (first > last) {
            throw new Error(`${given} ends before it begins; write ${ends.reverse().join("-")}`);
        }
        return range;
    });
}

/** The first and last IP address of `range`, as integers. `range` is a CIDR, FIRST-LAST or a single address. */
export function boundsOf(range: string): [first: number, last: number] {
    if (range.includes("/")) {
        const subnet = parseSubnet(range);
        return [subnet.first, subnet.first + size(subnet) - 1];
    }
    const [first = 0, last = first] = range.split("-").map((end) => parseSubnet(`${end}/32`).first);
    return [first, last];
}
