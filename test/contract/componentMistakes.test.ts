import assert from "node:assert/strict";
import { join } from "node:path";
import { hostsOf } from "../support/hosts";
import { localVolume } from "../support/simulatedCluster";
import { destroy, type Mistake, playMistakes, up } from "./support/mistakes";

const names = ["load-balancer", "control-plane-1", "control-plane-2", "control-plane-3", "worker-1"];
const hosts = hostsOf(names);
const args = { kubernetesVersion: "1.35.5", deletionProtection: true };
const upWithPreview = ["up", "--yes"];
const lostQuorum = /3 of 3 etcd members would lose their disks/;

/** The mistakes whose refusal or remedy depends on the engine. The hermetic tests of the component have the others. */
const mistakes: readonly Mistake[] = [
    { title: "a destroy, and keeps the servers", command: destroy, refusal: /protected/ },
    {
        title: "a new image for all servers",
        edit: { image: "debian-13" },
        command: upWithPreview,
        refusal: lostQuorum,
        wayOut: (owner) => {
            const output = owner.runs({ image: undefined, images: { "control-plane-1": "debian-13" } });
            assert.match(output, /control-plane-1: .*data lost: .*local PersistentVolumes/);
            assert.deepEqual(
                owner.stack.log().filter((line) => line.endsWith("-join")),
                ["end Command dev-control-plane-1-join", "make Command dev-control-plane-1-join"],
            );
        },
    },
    {
        title: "an edit that replaces all servers",
        edit: { disk: "80" },
        command: upWithPreview,
        refusal: lostQuorum,
        wayOut: (owner) => {
            owner.runs({ rebuild: "control-plane-2" }, upWithPreview);
            assert.deepEqual(
                owner.stack.log().filter((line) => / server-|-admit$/.test(line)),
                [
                    "end Command dev-control-plane-2-admit",
                    "end Command server-control-plane-2",
                    "make Command server-control-plane-2",
                    "make Command dev-control-plane-2-admit",
                ],
            );
        },
    },
    {
        title: "an edit that replaces all servers, for hosts without an identity",
        edit: { disk: "80", anonymous: true },
        command: upWithPreview,
        refusal: lostQuorum,
    },
    {
        title: "a new image for a server with a local volume @ci",
        given: ({ stack }) => {
            stack.simulate("volume", localVolume);
        },
        edit: { images: { "worker-1": "debian-13" } },
        command: upWithPreview,
        refusal: /worker-1 holds the local volumes of shop\/orders/,
    },
    {
        title: "missing entries of all workers, and still knows the cluster afterwards",
        edit: { hosts: hostsOf(names.slice(0, 4)) },
        command: [...up, "--continue-on-error"],
        refusal: /add worker to confirmDeletion/,
        wayOut: (owner) => owner.runs({ hosts, args: { deletionProtection: true } }, [...up, "--expect-no-changes"]),
    },
    {
        title: "a skipped minor after an upgrade with --target",
        given: (owner) =>
            owner.runs({ args: { ...args, kubernetesVersion: "1.36.4" } }, [...up, "--target", "**::server-worker-1"]),
        edit: { args: { ...args, kubernetesVersion: "1.37.1" } },
        refusal: /1\.35\.5 cannot become 1\.37\.1/,
    },
    {
        title: "a parent without an alias",
        edit: { parent: true },
        command: upWithPreview,
        refusal: /if you moved or renamed the KubeadmCluster, add Pulumi aliases/,
        wayOut: (owner) => {
            owner.runs({ alias: true });
            assert.deepEqual(owner.stack.log(), []);
        },
    },
    {
        title: "a fixed setting that changes together with the parent",
        edit: { parent: true, alias: true, args: { ...args, dnsDomain: "other.local" } },
        command: upWithPreview,
        refusal: /dnsDomain: cluster\.local cannot become other\.local/,
    },
];

describe("the component, when its operator makes mistakes,", () => {
    playMistakes(
        {
            program: join(__dirname, "support/componentProgram"),
            first: { hosts, anonymous: true, args: { kubernetesVersion: "1.35.5" } },
            second: { anonymous: false, args },
        },
        mistakes,
    );
});
