import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { resolveKnown, resolveOutputs } from "../../base/resolveOutputs";
import type { NamedKubeconfig } from "../../config/values/kubeconfigs";
import { releaseStep } from "../addons/releases/releaseAddon";
import type { Leaf } from "../pki/certificates";
import { kubeconfig } from "../pki/kubeconfig";
import { issue } from "../pki/pki";
import type { PhaseArgs } from "./clusterArgs";
import { type Grant, reconcileBindings } from "./roleBindings";

interface Entry extends NamedKubeconfig {
    readonly name: string;
    /** The user name in Kubernetes. */
    readonly user: pulumi.Output<string>;
}

/**
 * Issues a kubeconfig for each entry of the `kubeconfigs` setting. Returns them as a secret, or undefined if there are
 * none. Kubernetes cannot revoke certificates, so each certificate has a unique user name and no group. Access can then
 * be revoked by deleting that user's role bindings.
 */
export function namedKubeconfigs(
    args: PhaseArgs,
    after: readonly pulumi.Resource[],
): pulumi.Output<Record<string, string>> | undefined {
    const { config, context, existingResources = new Set<string>() } = args;
    const configured = Object.entries(config.kubeconfigs ?? {}).sort(([one], [other]) => (one < other ? -1 : 1));
    const group = `${args.name}-kubeconfigs`;
    // Keep reconciling the role bindings even after the last kubeconfig is removed: an etcd restore may bring back
    // revoked bindings, which must be deleted again.
    if (configured.length === 0 && !existingResources.has(group)) {
        return undefined;
    }
    const parent = new pulumi.ComponentResource("kubeadm:index:Kubeconfigs", group, {}, { parent: args.parent });
    const idPrefix = `${group}-id-`;
    const idOf = (name: string, access: "granted" | "revoked"): random.RandomId =>
        new random.RandomId(`${idPrefix}${name}`, { byteLength: 8, keepers: { access } }, { parent });
    const entries = configured.map(([name, settings]): Entry => ({
        ...settings,
        name,
        user: pulumi.interpolate`kubeconfig:${name}:${idOf(name, "granted").hex}`,
    }));
    // A removed kubeconfig must never get its old user name back, or its old certificate would work again.
    // So replace its RandomId instead of just deleting it: a failed update skips deletions.
    const revoked = [...existingResources]
        .flatMap((resource) => (resource.startsWith(idPrefix) ? resource.slice(idPrefix.length) : []))
        .filter((name) => !entries.some((entry) => entry.name === name))
        .map((name) => idOf(name, "revoked"));
    const grants = pulumi.jsonStringify(
        entries.map(({ name, user, role, namespaces }) => ({ name, user, role, namespaces })),
    );
    const bound = releaseStep(
        `${group}-bind`,
        { subject: "kubeconfigs", context, revision: grants },
        async (client) => {
            await reconcileBindings(JSON.parse(await resolveKnown<string>(grants)) as Grant[], client);
            return "";
        },
        { parent, dependsOn: [...after, ...revoked] },
    );
    const texts = entries.map((entry): [string, pulumi.Output<string>] => [
        entry.name,
        pulumi.all([issueKubeconfig(entry, args, parent), bound.urn]).apply(([text]) => text),
    ]);
    return texts.length === 0 ? undefined : pulumi.secret(Object.fromEntries(texts));
}

function issueKubeconfig(
    { name, user, role, namespaces, days }: Entry,
    { config, context, platform, prefix = "" }: PhaseArgs,
    group: pulumi.Resource,
): pulumi.Output<string> {
    const resource = `${prefix}kubeconfig-${name}`;
    // `rights` and `days` are passed as inputs only so that `pulumi preview` and `npm run review` show them.
    const parent = new pulumi.ComponentResource(
        "kubeadm:index:Kubeconfig",
        resource,
        { rights: `${role} in ${namespaces?.join(", ") ?? "the whole cluster"}`, days },
        { parent: group, transformations: [newKeyFor(user)] },
    );
    const ca = context.pki.ca("kubernetes");
    const validityHours = days * 24;
    const leaf: Leaf = { commonName: user, uses: ["client_auth"], validityHours, earlyRenewalHours: validityHours / 3 };
    const { certPem, keyPem } = issue(resource, ca, leaf, parent);
    return pulumi
        .all([platform.endpoint.forOperator, ca.bundlePem, certPem, keyPem])
        .apply(([endpoint, caCertificate, clientCertificate, clientKey]) =>
            kubeconfig({
                clusterName: config.clusterName,
                server: `https://${endpoint}`,
                user: name,
                namespace: namespaces?.[0],
                caCertificate,
                clientCertificate,
                clientKey,
            }),
        );
}

/**
 * Generates a new private key whenever `user` changes. Otherwise the holder of a revoked kubeconfig could use the old
 * key with a reissued certificate.
 */
function newKeyFor(user: pulumi.Output<string>): pulumi.ResourceTransformation {
    // The user name is unknown if `pulumi up --target` skips creating its RandomId. Pass null in that case, because
    // Pulumi accepts an unknown `replacementTrigger` only in a preview.
    const replacementTrigger = resolveOutputs(user).then((value) =>
        pulumi.isUnknown(value) && !pulumi.runtime.isDryRun() ? null : value,
    );
    return ({ type, props, opts }) =>
        type === "tls:index/privateKey:PrivateKey" ? { props, opts: { ...opts, replacementTrigger } } : undefined;
}
