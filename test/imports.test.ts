import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** The program from its beginning to what all of it stands on: each place imports only itself and what comes after it. */
const clusterRooms = ["cluster", "node", "etcd", "loadBalancer", "addons", "pki"].map((room) => `components/${room}/`);
const above = [
    "index.ts",
    "backup/",
    "reboot/",
    "cis/",
    "conformance/",
    "mirror/main.ts",
    "status/",
    "component/",
    "makeCluster.ts",
    "mirror/",
    "config.ts",
    "changes/",
];
const order = [...above, ...clusterRooms, "components/platforms/", "config/", "components/machine/", "base/"];

const platformFolder = /^components\/platforms\/(\w+)\//;

function mayImport(file: string, imported: string): boolean {
    const [from = "", to] = [file, imported].map((path) => order.find((place) => path.startsWith(place)));
    if (to === "components/platforms/" && clusterRooms.includes(from)) {
        return imported === "components/platforms/platform.ts";
    }
    if (to === "components/platforms/" && from === "config/") {
        return imported.endsWith("/settings.ts");
    }
    const [own, other] = [file, imported].map((path) => platformFolder.exec(path)?.[1]);
    return (
        order.indexOf(from) <= order.indexOf(to ?? "") && (own === undefined || other === undefined || own === other)
    );
}

function importsOf(file: string): string[] {
    const paths = [...readFileSync(file, "utf8").matchAll(/(?:from |import\(|require\()"(\.[^"]+)"/g)];
    return paths.map(([, path = ""]) => `${join(dirname(file), path)}.ts`);
}

describe("imports", () => {
    it("go one way, from the program to its base, and to platforms through two doors", () => {
        const places = [
            "changes",
            "component",
            "components",
            "config",
            "base",
            "status",
            "backup",
            "reboot",
            "cis",
            "conformance",
            "mirror",
        ];
        const found = places.flatMap((place) =>
            readdirSync(place, { recursive: true, encoding: "utf8" }).map((file) => join(place, file)),
        );
        const files = ["index.ts", "makeCluster.ts", "config.ts", ...found.filter((file) => file.endsWith(".ts"))];
        const wrong = files.flatMap((file) =>
            importsOf(file).flatMap((imported) => (mayImport(file, imported) ? [] : [`${file} imports ${imported}`])),
        );

        assert.equal(
            wrong.join("\n"),
            "",
            `${wrong.join("\n")}\nmove what both need to a folder that is later in: ${order.join(" ")}`,
        );
    });

    for (const [file, imported] of [
        ["base/subnet.ts", "config/pools.ts"],
        ["components/node/node.ts", "components/platforms/aws/plan.ts"],
        ["config/keys.ts", "components/platforms/aws/rules.ts"],
        ["components/platforms/local/rules.ts", "components/platforms/hosts/settings.ts"],
        ["config/pools.ts", "test/support/configOf.ts"],
    ] as const) {
        it(`do not go from ${file} to ${imported}`, () => {
            assert.equal(mayImport(file, imported), false);
        });
    }
});
