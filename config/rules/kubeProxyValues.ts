import { isIP } from "node:net";
import { isValidCIDR } from "ipaddr.js";
import { isList, type Json } from "../values/readers";
import { compareVersions } from "../values/version";
import { among, type Checks, forAll, previousMinor, range, textThat } from "./checks";
import { type Combination, needs, validGates } from "./combinations";

/** Range and format checks for KubeProxyConfiguration fields. Types are checked separately. */
export const kubeProxyChecks: Checks = {
    ...forAll(["clientConnection.burst", "conntrack.maxPerCore", "conntrack.min"], range(0)),
    ...forAll(["conntrack.tcpCloseWaitTimeout", "conntrack.tcpEstablishedTimeout"], range("0s")),
    ...forAll(["conntrack.udpStreamTimeout", "conntrack.udpTimeout", "configSyncPeriod"], range("0s")),
    ...forAll(["iptables.masqueradeBit", "nftables.masqueradeBit"], range(0, 31)),
    ...forAll(
        ["healthzBindAddress", "metricsBindAddress"],
        textThat(isBindAddress, "is not an IP address with an optional port; for example 0.0.0.0:10249"),
    ),
    detectLocalMode: among("ClusterCIDR", "NodeCIDR", "BridgeInterface", "InterfaceNamePrefix"),
    "logging.format": among("text", "json"),
    nodePortAddresses: nodePortProblem,
    oomScoreAdj: range(-1000, 1000),
    showHiddenMetricsForVersion: previousMinor,
};

/** Rules that reject combinations of settings with which kube-proxy cannot start in the given proxy mode. */
export function kubeProxyCombinations(mode: "iptables" | "nftables"): Combination[] {
    return [
        validGates,
        needs(["detectLocalMode", "BridgeInterface"], "detectLocal.bridgeInterface"),
        needs(["detectLocalMode", "InterfaceNamePrefix"], "detectLocal.interfaceNamePrefix"),
        (fields) => {
            const least = fields.seconds(`${mode}.minSyncPeriod`, 1);
            const period = fields.seconds(`${mode}.syncPeriod`, 30);
            return (
                (least < 0 || least > period) &&
                `${mode}.minSyncPeriod (${least}s) must be between 0s and ${mode}.syncPeriod (${period}s)`
            );
        },
    ];
}

function isBindAddress(text: string): boolean {
    const [, bracketed, host = bracketed ?? "", port] = /^(?:\[(.+)\]|([^:]+)):(\d+)$/.exec(text) ?? [];
    return isIP(text) !== 0 || (isIP(host) !== 0 && Number(port) >= 1 && Number(port) <= 65535);
}

function nodePortProblem(value: Json, version: string): string | undefined {
    const isCidr = (text: string): boolean => isValidCIDR(text) && /:|(\.\d+){3}/.test(text);
    const check =
        compareVersions(version, "1.37") >= 0
            ? textThat(
                  (text) => isCidr(text) || /^(primary|localhost|all)$/.test(text),
                  'is not a CIDR or one of the keywords "primary", "localhost" and "all"',
              )
            : textThat(
                  (text) => isCidr(text) || (text === "primary" && isList(value) && value.length === 1),
                  'is not a CIDR; list only CIDRs, or only the keyword "primary"',
              );
    return check(value, version);
}
