import assert from "node:assert/strict";
import { escape } from "../../../../../cli/commands/status/page/escape";
import { page } from "../../../../../cli/commands/status/page/page";
import { picture } from "../../../../../cli/commands/status/page/picture";
import { short } from "../../../../../cli/commands/status/page/shapes";
import { describedBy } from "../../../../support/describedBy";
import { type Status, statusOf } from "../../../../../cli/commands/status/status";
import { describedCluster, type Differences, seenCluster, stackOutputs } from "../../../../support/seenCluster";

function status(differences: Differences = {}, controlPlanes = 3, workers = 2): Status {
    const described = describedCluster(controlPlanes, workers);
    return statusOf("prod", described, seenCluster(described, differences), { certificateDays: 30 });
}

const stopped = {
    services: [{ name: "kubelet", state: "inactive", running: "", installed: "1.37.1" }],
};

/** The name, health class and symbol of each box in the diagram. */
function boxes(svg: string): string[] {
    return [
        ...svg.matchAll(/<g class="box (\w+)">.*?<text class="name"[^>]*>([^<]*)<.*?<text class="sign"[^>]*>(.)</gs),
    ].map(([, health = "", name = "", sign = ""]) => `${name} ${health} ${sign}`);
}

describe("the cluster diagram", () => {
    it("has load balancers, control planes with etcd, and workers, each with its health", () => {
        const svg = picture(
            status({
                machines: {
                    "worker-1": stopped,
                    "worker-2": "timed out",
                    "control-plane-2": { etcd: { error: "refused" } },
                },
            }),
        );

        assert.deepEqual(boxes(svg), [
            "load-balancer healthy ✓",
            "control-plane-1 healthy ✓",
            "control-plane-2 wrong ✕",
            "control-plane-3 healthy ✓",
            "worker-1 wrong ✕",
            "worker-2 unknown ?",
        ]);
        const members = [...svg.matchAll(/<g class="member (\w+)">.*?>(etcd[^<]*)</gs)].map(([, ...parts]) =>
            parts.join(" "),
        );
        assert.deepEqual(members, ["healthy etcd · leader", "wrong etcd · down", "healthy etcd · follower"]);
    });

    it("draws the health of a load balancer's backends", () => {
        const backends = [
            { name: "control-plane-1", state: "UP", check: "L7OK" },
            { name: "control-plane-2", state: "DOWN", check: "L4CON" },
        ];

        const svg = picture(status({ machines: { "load-balancer": { backends } } }));

        const edges = [...svg.matchAll(/<path class="edge (\w+)"/g)].map(([, health]) => health);
        assert.deepEqual(edges, ["healthy", "wrong", "unknown"]);
    });

    it("shows a machine's findings in a tooltip", () => {
        const svg = picture(status({ machines: { "worker-1": stopped } }));

        assert.match(svg, /<title>worker-1\nkubelet is not running \(inactive\)<\/title>/);
    });

    it("shows external etcd members as separate boxes", () => {
        const described = describedBy({
            ...stackOutputs(1, 0),
            facts: { clusterName: "dev", controlPlaneEndpoint: "172.30.0.5:6443", etcd: "external" },
            sshCommands: { "control-plane-1": "ssh a@1", "etcd-1": "ssh a@2" },
        });

        const svg = picture(statusOf("prod", described, seenCluster(described), { certificateDays: 30 }));

        assert.deepEqual(boxes(svg), ["172.30.0.5:6443 healthy ✓", "control-plane-1 healthy ✓", "etcd-1 healthy ✓"]);
    });

    it("has a square for each of many workers", () => {
        const svg = picture(status({ machines: { "worker-77": stopped } }, 7, 293));

        const squares = [...svg.matchAll(/<g class="square (\w+)">/g)].map(([, health]) => health);
        assert.equal(squares.length, 293);
        assert.equal(squares.indexOf("wrong"), 76);
    });

    it("stays within its frame", () => {
        const svg = picture(status({}, 7, 293));

        const [, width = "", height = ""] = /viewBox="0 0 (\d+) (\d+)"/.exec(svg) ?? [];
        const rects = [...svg.matchAll(/<rect x="([\d.-]+)" y="([\d.-]+)" width="([\d.]+)" height="([\d.]+)"/g)];
        assert.equal(rects.length, 1 + 7 * 2 + 293);
        rects.forEach(([, x, y, w, h]) => {
            assert.ok(Number(x) >= 0 && Number(x) + Number(w) <= Number(width));
            assert.ok(Number(y) >= 0 && Number(y) + Number(h) <= Number(height));
        });
    });
});

describe("the status page", () => {
    it("is self-contained", () => {
        assert.doesNotMatch(page(status()), /<script|<link|<img|@import|url\(|https?:/);
    });

    it("shows the cluster's health in its title and badge", () => {
        assert.match(page(status()), /<title>dev: healthy<\/title>/);
        assert.match(
            page(status({ machines: { "worker-1": stopped } })),
            /<span class="badge wrong">✕ 1 thing is wrong<\/span>/,
        );
    });

    it("lists findings with advice", () => {
        assert.match(
            page(status({ machines: { "worker-1": stopped } })),
            /<li class="wrong"><strong>worker-1<\/strong> kubelet is not running \(inactive\)<span class="quiet">npm run repair; for the cause, run journalctl -u kubelet /,
        );
    });

    it("escapes HTML in text from machines", () => {
        const html = page(status({ machines: { "worker-1": `<script>alert("1")</script>` } }));

        assert.doesNotMatch(html, /<script/);
        assert.match(html, /&lt;script&gt;alert\(&quot;1&quot;\)&lt;\/script&gt;/);
    });
});

describe("escape", () => {
    it("escapes all HTML special characters", () => {
        assert.equal(escape(`<a href="x" title='y'>&`), "&lt;a href=&quot;x&quot; title=&#39;y&#39;&gt;&amp;");
    });
});

describe("short", () => {
    const table: [text: string, letters: number, expected: string][] = [
        ["worker-1", 8, "worker-1"],
        ["control-plane-12", 9, "cont…e-12"],
        ["control-plane-12", 1, "c…2"],
    ];
    table.forEach(([text, letters, expected]) => {
        it(`fits ${text} into ${letters} characters as ${expected}`, () => {
            assert.equal(short(text, letters), expected);
        });
    });
});
