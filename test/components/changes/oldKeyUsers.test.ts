import { oldKeyUsers } from "../../../components/changes/oldKeyUsers";
import { assertProblem } from "../../support/assertProblem";

describe("oldKeyUsers", () => {
    const [early, late] = ["2026-11-20T08:00:00Z", "2026-11-22T08:00:00Z"];
    const published = "Welcome\npublished 2026-11-21T08:00:00Z\n";
    const users = [
        `pod shop/old ${early} data kube-api-access-x`,
        `pod shop/without-token ${early} data`,
        `pod shop/new ${late} kube-api-access-x`,
        `token ci/old ${early}`,
        `token ci/new ${late}\n`,
    ].join("\n");
    for (const [title, phase, output, warning] of [
        ["names older pods with a token", "sign", `${published}${users}end`, /API: shop\/old$/],
        ["names older token Secrets", "finish", `${published}${users}end`, /continue: ci\/old$/],
        ["names at most 30", "sign", `${published}${users.repeat(32)}end`, /: (\S+ ){30}and 2 more$/],
        ["reports nothing if the old keys are unused", "sign", `${published}end`, undefined],
        ["warns of a truncated answer", "finish", published, /could not list/],
        ["warns of a missing date", "sign", `published \n${users}end`, /could not list/],
    ] as const) {
        it(title, () => {
            assertProblem(oldKeyUsers(phase, output), warning);
        });
    }
});
