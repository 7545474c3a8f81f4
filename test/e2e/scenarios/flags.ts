import assert from "node:assert/strict";
import { software } from "../../../base/software";
import { componentNames } from "../../../config/rules/flags";
import { extraArgsKeys } from "../../../config/tables/ownFlags";
import { tableOf } from "../../../config/tables/upstream";
import { cluster } from "../support/shared";

/** Flags that are not settings, such as those that only print something. */
const notSettings = ["config-file", "help", "version", "write-config-to"];
/** The help text of etcd 3.7 still lists these removed flags. */
const removed = ["discovery", "discovery-proxy"];

describe("the flags that a preview accepts", () => {
    before(() => cluster.isStarted());

    for (const key of extraArgsKeys) {
        const name = componentNames[key];
        it(`include all those that ${name} --help lists`, async () => {
            const help = await cluster.onMachine("control-plane-1", `"/proc/$(pidof -s ${name})/exe" --help 2>&1`);
            const said = [...help.matchAll(/^ +(?:-\w, )?--([a-z0-9-]+)/gm)].map(([, flag = ""]) => flag);

            assert.ok(said.length > 50, help);
            const known = [...tableOf(key, software.kubernetes).keys(), ...notSettings, ...removed];
            assert.deepEqual(
                said.filter((flag) => !known.includes(flag)),
                [],
            );
        });
    }
});
