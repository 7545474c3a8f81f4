import { addonSoftware } from "../../../base/addonSoftware";
import { outdatedSoftware, type Versioned, versionsOf } from "../../../config/software";
import { type Described, hasPatchedImage } from "../../stack/described";
import type { Finding } from "../finding";
import type { Observation } from "../observation";
import { memberOn } from "./etcd";
import type { Rule } from "./rule";

const note = { severity: "note", section: "cluster", subject: "cluster" } as const;

/** Reports software for which a newer version is recommended, and images that differ from what their tag names. */
export const softwareRule: Rule = (described, seen) => {
    const { versions } = described;
    return versions === undefined ? [] : [...outdated(described, versions), ...mistagged(described, versions, seen)];
};

function outdated(described: Described, versions: Versioned): Finding[] {
    const old = outdatedSoftware(versions).filter(({ name }) => isInUse(name, described));
    const what = `outdated software: ${old.map(({ name, version }) => `${name} ${version}`).join(", ")}`;
    const entries = old.map(({ name, newer }) => `${name}: ${newer}`).join(", ");
    const repair = `set software: {${entries}}, then run npm run review and npm start (docs/tasks/upgrade.md)`;
    return old.length === 0 ? [] : [{ ...note, what, repair }];
}

function isInUse(name: string, described: Described): boolean {
    const steps = described.inventory?.objects.map(({ step }) => step) ?? [];
    const addons = steps.flatMap((step) => /^(?:addon-)?(.+)-install$/.exec(step)?.[1] ?? []);
    switch (name) {
        case "traefik":
            return addons.includes(name);
        case "helm":
            return addons.some((addon) => !(addon in addonSoftware));
        default:
            return !hasPatchedImage(described, name);
    }
}

function mistagged(described: Described, versions: Versioned, seen: Observation): Finding[] {
    const { etcdMembers, hasFlannel, isBuiltOffline } = described;
    const { etcd, traefik } = versionsOf(versions);
    const [running = "", ...others] = new Set(etcdMembers.flatMap((name) => memberOn(name, seen)?.version ?? []));
    const isStacked = versions.etcd !== "external" && !hasPatchedImage(described, "etcd");
    const images = [
        ...(isStacked && others.length === 0 && ![etcd, ""].includes(running) ? [`etcd ${etcd} is ${running}`] : []),
        ...(isBuiltOffline && isInUse("traefik", described) ? [`Traefik ${traefik} is an older release`] : []),
        ...(isBuiltOffline && hasFlannel ? ["flannel's CNI plugin is an older release"] : []),
    ];
    const what = `some images differ from the configured version: ${images.join(", ")}`;
    const repair =
        "images from an offline build are for tests only; create a cluster that matters from the official ones";
    return images.length === 0 ? [] : [{ ...note, what, repair }];
}
