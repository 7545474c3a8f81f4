import { allMembersVote } from "../../support/externalEtcd";
import { survivesKills, survivesLoss } from "../../support/kills";
import { cluster } from "../../support/etcdCluster";

describe("replacing an external etcd member, when the engine is killed", () => {
    survivesKills(
        cluster,
        {
            before: { replace: undefined },
            change: { replace: ["etcd-1"] },
            moments: [
                ["delete-replaced etcd-1-admit", 500],
                ["create-replacement etcd-1-join", 500],
                ["create-replacement machines-etcd-1", 500],
                ["create-replacement etcd-1-settle", 100],
                ["delete-replaced etcd-1-admit", 1500],
                ["delete-replaced etcd-1-settle", 10],
                ["delete-replaced machines-etcd-1", 200],
                ["create-replacement etcd-1-prepare", 1000],
                ["create-replacement etcd-1-admit", 300],
                ["create-replacement etcd-1-join", 1000],
            ],
        },
        () => allMembersVote(cluster),
    );
});

describe("replacing an external etcd member, when the new machine is permanently lost mid-update", () => {
    survivesLoss(
        cluster,
        {
            before: { replace: undefined },
            change: { replace: ["etcd-2"] },
            machine: "etcd-2",
            moment: ["create-replacement etcd-2-join", 1000],
            flags: ["--replace", "**::machines-etcd-2"],
        },
        () => allMembersVote(cluster),
    );
});
