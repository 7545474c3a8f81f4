import assert from "node:assert/strict";
import { join } from "node:path";
import { differences } from "../../cli/review/against";
import { type Preview, readPreview } from "../../cli/review/preview";
import { reviewOf } from "../../cli/review/review";
import { sentence, summary, title } from "../../cli/review/text";
import { hostsOf } from "../support/hosts";
import { keyPair } from "../support/keyPair";
import { requireEngine } from "./support/requireEngine";
import { StandInStack } from "./support/standInStack";

const machines = ["load-balancer", "control-plane-1", "worker-1", "worker-2"];
const all = Object.values(hostsOf([...machines, ...machines.map((name) => `eu-${name}`)]));

function hosts(first: number, count: number): object {
    return Object.fromEntries(machines.slice(0, count).map((name, index) => [name, all[first + index]]));
}

// One name is a prefix of the other, and the second cluster's `clusterName` differs from its component's name.
const prod = { hosts: hosts(0, 3) };
const eu = { hosts: hosts(4, 3), args: { clusterName: "europe" } };

describe("the review of a stack with two components, as the real engine previews it,", function () {
    this.timeout(0);
    let stack: StandInStack | undefined;
    let previewOf: (clusters: object) => Preview;

    before(function () {
        requireEngine(this);
        const made = (stack = new StandInStack());
        made.program = join(__dirname, "support/twoClustersProgram");
        const hostsKey = made.encrypt(keyPair().private);
        made.up({ hostsKey, clusters: { prod, "prod-eu": eu } });
        // There is only one simulated cluster, and it cannot hold the records of both.
        made.simulate("ssh", "ssh: Connection timed out");
        previewOf = (clusters) => readPreview(made.preview({ hostsKey, clusters }));
    });

    after(() => stack?.remove());

    it("names the cluster of each change, and lists a replaced server", () => {
        const edit = {
            prod: { hosts: hosts(0, 4), args: { apiServerExtraArgs: { "max-requests-inflight": "500" } } },
            "prod-eu": { ...eu, disks: { "worker-1": 80 } },
        };
        const preview = previewOf(edit);

        const review = reviewOf("dev", preview);

        assert.equal(
            summary(review),
            "dev: changes 2 machines of prod, 1 machine of prod-eu, and 2 other resources, and part of the update cannot be undone",
        );
        assertLines(review.happens.map(sentence), [
            /^\[prod\] control-plane-1: kube-apiserver restarts/,
            /^\[prod\] worker-2: joins the cluster$/,
            /^\[prod-eu\] worker-1: .* CANNOT BE UNDONE$/,
            /^Command server-prod-worker-2: is created$/,
            /^Command server-prod-eu-worker-1: is replaced$/,
        ]);
        assertLines(review.advice, [/^\[prod\] .*SSH/, /^\[prod-eu\] .*SSH/]);
        assert.deepEqual(review.documents.map(title), ["[prod] ClusterConfiguration of control-plane-1"]);
        assertLines(reviewOf("dev", preview, "europe").happens.map(sentence), [/^\[prod-eu\] worker-1: /]);
        assert.deepEqual(differences(review, reviewOf("dev", previewOf(edit))), []);
    });

    it("shows the deletion of one cluster", () => {
        const { happens } = reviewOf("dev", previewOf({ prod }));

        assertLines(happens.map(sentence), [
            /^\[prod-eu\] the cluster: is deleted CANNOT BE UNDONE$/,
            /^\[prod-eu\] worker-1: /,
            /^\[prod-eu\] control-plane-1: /,
            /^\[prod-eu\] load-balancer: /,
            /^Command server-prod-eu-control-plane-1, .*: is deleted CANNOT BE UNDONE$/,
        ]);
    });

    it("names the cluster that refuses a change", () => {
        const edited = { ...eu, args: { ...eu.args, dnsDomain: "other.local" } };

        const { refused } = reviewOf("dev", previewOf({ prod, "prod-eu": edited }));

        assert.match(refused.join("\n"), /prod-eu.*\n *dnsDomain: /);
    });
});

function assertLines(lines: readonly string[], patterns: readonly RegExp[]): void {
    assert.equal(lines.length, patterns.length, lines.join("\n"));
    patterns.forEach((pattern, index) => {
        assert.match(lines[index] ?? "", pattern);
    });
}
