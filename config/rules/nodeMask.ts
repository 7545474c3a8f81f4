import { IPv4 } from "ipaddr.js";
import { ipv4Part, isDualStack } from "../../base/subnet";
import type { ClusterConfig } from "../clusterConfig";

type MaskConfig = Pick<ClusterConfig, "podSubnet" | "controllerManagerExtraArgs">;

const plainFlag = "node-cidr-mask-size";
const ipv4Flag = "node-cidr-mask-size-ipv4";
const ipv6Flag = "node-cidr-mask-size-ipv6";
/** The default prefix length of a node's pod CIDR. */
const defaultMask = 24;

/** The controller manager flag that sets the size of each node's pod CIDR. */
export function nodeMaskFlag(config: MaskConfig): string {
    return isDualStack(config) || ipv4Flag in config.controllerManagerExtraArgs ? ipv4Flag : plainFlag;
}

/** The prefix length of each node's IPv4 pod CIDR; NaN if the configured length is invalid. */
export function nodeMask(config: MaskConfig): number {
    const given = maskText(config);
    if (given === undefined) {
        return defaultMask;
    }
    const mask = /^[1-9]\d*$/.test(given) ? Number(given) : NaN;
    return mask >= prefixOf(config) && mask <= 32 ? mask : NaN;
}

/** The prefix length of each node's IPv6 pod CIDR; NaN if the configured length is invalid. */
export function ipv6NodeMask(config: MaskConfig): number {
    const given = maskText(config, ipv6Flag) ?? "64";
    return /^[1-9]\d*$/.test(given) && Number(given) >= 32 && Number(given) <= 120 ? Number(given) : NaN;
}

/**
 * Validates the name and value of a `node-cidr-mask-size*` flag. For example, with dual stack the name must end in
 * `-ipv4` or `-ipv6`. The caller prefixes the returned error with the flag name.
 */
export function nodeMaskProblem(flag: string, config: MaskConfig): string | undefined {
    const { podSubnet, controllerManagerExtraArgs: flags } = config;
    if (flag === ipv6Flag) {
        return ipv6MaskProblem(config);
    }
    if (flag === plainFlag && isDualStack(config)) {
        return ` is not allowed with dual stack; use ${ipv4Flag} and ${ipv6Flag}`;
    }
    if (flag === plainFlag && ipv4Flag in flags) {
        return ` and ${ipv4Flag} are mutually exclusive; keep one of them`;
    }
    if (flag !== nodeMaskFlag(config)) {
        return undefined;
    }
    const prefix = prefixOf(config);
    if (Number.isNaN(nodeMask(config))) {
        return `: "${maskText(config) ?? ""}" is not a valid node mask size for podSubnet ${podSubnet}; use ${prefix} to 32`;
    }
    return flag === plainFlag && prefix > defaultMask
        ? `: kubeadm's validation ignores this flag, assumes a /24 per node, ` +
              `and would reject podSubnet ${podSubnet}; use ${ipv4Flag}, which kubeadm reads`
        : undefined;
}

function ipv6MaskProblem(config: MaskConfig): string | undefined {
    if (!isDualStack(config)) {
        return ` needs an IPv6 CIDR in podSubnet; use ${ipv4Flag}`;
    }
    return Number.isNaN(ipv6NodeMask(config))
        ? `: "${maskText(config, ipv6Flag) ?? ""}" is not a valid node mask size; use 32 to 120`
        : undefined;
}

/** The raw value of a flag such as `node-cidr-mask-size`. If the flag is repeated, the last value wins. */
function maskText(config: MaskConfig, flag = nodeMaskFlag(config)): string | undefined {
    return [config.controllerManagerExtraArgs[flag] ?? []].flat().at(-1);
}

/** The prefix length of podSubnet; 1 if podSubnet is invalid, which another rule reports. */
function prefixOf({ podSubnet }: MaskConfig): number {
    const cidr = ipv4Part(podSubnet);
    return IPv4.isValidCIDRFourPartDecimal(cidr) ? IPv4.parseCIDR(cidr)[1] : 1;
}
