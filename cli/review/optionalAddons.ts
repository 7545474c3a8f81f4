import { nameOf, parentOf, type Step, typeOf, typesOf } from "./preview";

const kept = "its CRDs, namespaces and volumes are kept";

/** The effect on workloads when a built-in addon is removed. */
const removalNotices: Readonly<Record<string, string>> = {
    traefik: "Ingresses and Gateways are kept, but no longer served",
    metallb: "the external IPs of LoadBalancer Services become unreachable",
    "local-path": "existing volumes keep working, but new PVCs stay Pending",
    "gateway-api": "the CRDs, Gateways and routes are kept, but Traefik no longer serves the routes",
};

export function isOptionalAddon(urn: string): boolean {
    return typesOf(urn).includes("kubeadm:index:Addons") && typeOf(urn) === "kubeadm:index:Addon";
}

/** Lists the changes to Helm charts, manifests and built-in addons: first removals, then installations and updates. */
export function optionalAddonChanges(steps: readonly Step[]): { readonly what: string; readonly noticed: string }[] {
    const addonOf = (urn: string): string => nameOf(urn).replace(/^addon-/, "");
    const components = steps.filter(({ urn }) => isOptionalAddon(urn));
    const removed = components
        .filter(({ op }) => op === "delete")
        .map(({ urn, oldState }) => ({
            what: `${addonOf(urn)} is removed`,
            noticed: (oldState?.inputs?.["builtIn"] === true ? removalNotices[addonOf(urn)] : undefined) ?? kept,
        }));
    const verbs: Readonly<Record<string, string>> = { create: "is installed", update: "is updated" };
    const names = steps
        .filter(({ op }) => op !== "delete")
        .map(parentOf)
        .filter(isOptionalAddon)
        .map(addonOf);
    const applied = [...new Set(names)].map((name) => {
        const verb = verbs[components.find(({ urn }) => addonOf(urn) === name)?.op ?? ""];
        return { what: `${name} ${verb ?? "is applied again, possibly due to a changed Pulumi secret"}`, noticed: "" };
    });
    // Sort for a stable order, because `up --reviewed` compares these lines with those saved by `review --save`.
    return [removed, applied].flatMap((lines) => lines.sort((one, other) => (one.what < other.what ? -1 : 1)));
}
