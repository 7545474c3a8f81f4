import * as pulumi from "@pulumi/pulumi";
import type { BuiltInAddon } from "../../base/addonSoftware";
import { acceptsPods, builtInAddons, ingressCapacity, traefikImageOf } from "../../config/addons";
import { traefik } from "../../config/values/traefik";
import { removeOtherReleases } from "../addons/releases/operations";
import { ReleaseAddon, type ReleaseAddonArgs, releaseStep } from "../addons/releases/releaseAddon";
import { traefikRelease } from "../addons/traefik";
import { gatewayApiRelease, localPathRelease, metallbRelease } from "../addons/upstreamReleases";
import type { PhaseArgs } from "./clusterArgs";

/**
 * Declares the optional addons, which are installed after all nodes have joined.
 *
 * The Gateway API CRDs, if enabled, are installed before the user's charts and manifests, which go one at a time.
 * The other built-in addons are installed in parallel with the user's, because a fixed order could deadlock: a built-in
 * addon may need the user's CNI chart, and a user's chart may need the built-in local-path storage.
 */
export function optionalAddons(args: PhaseArgs, members: readonly pulumi.Resource[]): void {
    const { config, context, userReleases = [], existingResources, prefix = "" } = args;
    const builtIns = builtInAddons(config);
    const names = [...builtIns, ...userReleases.map(({ name }) => name)];
    const group = `${args.name}-addons`;
    // Return early only if the stack never had addons. Otherwise the code below must uninstall the old ones.
    if (names.length === 0 && existingResources?.has(group) !== true) {
        return;
    }
    const parent = new pulumi.ComponentResource("kubeadm:index:Addons", group, {}, { parent: args.parent });
    const kept = config.cni === "cilium" ? [...names, "cilium"] : names;
    const pruned = releaseStep(
        `${group}-prune`,
        { subject: "addons", context, revision: `keep: ${[...kept].sort().join(" ")}` },
        (client) => removeOtherReleases(kept, client).then(() => ""),
        { parent, dependsOn: [...members] },
    );
    const steps = new Map<string, pulumi.Resource>();
    const add = (name: string, release: ReleaseAddonArgs["release"], after: readonly string[]): void => {
        const dependsOn = [pruned, ...members, ...after.flatMap((each) => steps.get(each) ?? [])];
        const addon = new ReleaseAddon(
            `${prefix}addon-${name}`,
            { releaseName: name, builtIn: builtIns.some((each) => each === name), release, context, dependsOn },
            { parent },
        );
        steps.set(name, addon.installed);
    };
    for (const name of builtIns) {
        add(name, builtInRelease(name, args), name === "traefik" ? ["gateway-api"] : []);
    }
    const earlier = ["gateway-api"];
    for (const { after, ...release } of userReleases) {
        add(release.name, release, [...earlier, ...after]);
        earlier.push(release.name);
    }
}

function builtInRelease(name: BuiltInAddon, { config, platform }: PhaseArgs): ReleaseAddonArgs["release"] {
    switch (name) {
        case "gateway-api":
            return gatewayApiRelease;
        case "local-path":
            return localPathRelease(config.software);
        case "metallb":
            return metallbRelease(
                config.loadBalancerAddresses ?? [],
                acceptsPods(config.controlPlaneTaints),
                config.software,
            );
        case "traefik": {
            const { flags, address, replicas = Math.min(2, ingressCapacity(config)) } = config.traefik ?? traefik({});
            // A terminating Traefik pod must keep serving until the load balancer's health check takes it out of
            // rotation. This stack's HAProxy checks every second. Other load balancers need more time.
            const drainSeconds = platform.loadBalancers.length > 0 ? 8 : 30;
            const settings = {
                image: traefikImageOf(config),
                flags,
                replicas,
                drainSeconds,
                hasGatewayApi: config.gatewayApi === true,
            };
            return (
                platform.ingress?.apply((front) =>
                    traefikRelease({ ...settings, address: address ?? front.address, proxies: front.proxies }),
                ) ?? traefikRelease({ ...settings, address, proxies: [] })
            );
        }
    }
}
