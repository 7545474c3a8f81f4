import assert from "node:assert/strict";
import { optionalAddonChanges } from "../../../cli/review/optionalAddons";

describe("optionalAddonChanges", () => {
    const types = "urn:pulumi:dev::shop::kubeadm:index:Addons$kubeadm:index:Addon";
    const urn = `${types}::addon-traefik`;
    const install = {
        op: "replace",
        urn: `${types}$command:local:Command::addon-traefik-install`,
        newState: { parent: urn },
    };

    for (const [title, steps, expected] of [
        ["an update", [{ op: "update", urn }, install], /^traefik is updated: $/],
        ["a changed secret", [install], /^traefik is applied again/],
        [
            "a removed built-in addon",
            [{ op: "delete", urn, oldState: { inputs: { builtIn: true } } }],
            /removed: Ingresses/,
        ],
        ["a removed entry", [{ op: "delete", urn }], /removed: its CRDs/],
    ] as const) {
        it(`describes ${title}`, () => {
            assert.match(
                optionalAddonChanges(steps)
                    .map(({ what, noticed }) => `${what}: ${noticed}`)
                    .join(),
                expected,
            );
        });
    }
});
