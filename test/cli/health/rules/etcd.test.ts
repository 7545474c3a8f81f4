import assert from "node:assert/strict";
import { describedBy } from "../../../support/describedBy";
import { checkHealth } from "../../../../cli/health/checkHealth";
import { findings } from "../../../support/findings";
import { etcdAnswers, seenCluster, stackOutputs } from "../../../support/seenCluster";

const members = ["control-plane-1", "control-plane-2", "control-plane-3"];
const [first = "", second = "", third = ""] = members;

/** The responses of all members, with this member list instead of the healthy one. */
function listing(list: readonly { ID: string; name?: string; isLearner?: boolean }[]) {
    const answer = JSON.stringify({ members: list });
    return Object.fromEntries(
        members.map((name) => [name, { etcd: { ...etcdAnswers(members, name), members: answer } }]),
    );
}

const all = members.map((name, index) => ({ ID: String(101 + index), name }));

describe("the health rule for etcd", () => {
    const table: {
        title: string;
        machines: NonNullable<Parameters<typeof findings>[0]["machines"]>;
        expected: string[];
    }[] = [
        {
            title: "reports a member that does not answer",
            machines: { [second]: { etcd: { error: "curl: (7) Failed to connect" } } },
            expected: [`wrong, etcd, ${second}: etcd is not healthy: curl: (7) Failed to connect`],
        },
        {
            title: "reports a control plane without etcd",
            machines: { [second]: { etcd: undefined } },
            expected: [`wrong, etcd, ${second}: etcd is not healthy: etcd is not installed on the machine`],
        },
        {
            title: "reports a member whose quorum read fails",
            machines: { [second]: { etcd: { ...etcdAnswers(members, second), error: "curl: (28) timed out" } } },
            expected: [`wrong, etcd, ${second}: etcd is not healthy: curl: (28) timed out`],
        },
        {
            title: "reports a member without a leader",
            machines: { [second]: { etcd: etcdAnswers(members, second, { leader: "0" }) } },
            expected: [`wrong, etcd, ${second}: etcd has no leader`],
        },
        {
            title: "reports the errors in a member's status",
            machines: { [second]: { etcd: etcdAnswers(members, second, { errors: ["etcdserver: no leader"] }) } },
            expected: [`wrong, etcd, ${second}: etcd is not healthy: etcdserver: no leader`],
        },
        {
            title: "attributes an alarm to the member that raised it",
            machines: Object.fromEntries(
                members.map((name) => {
                    const alarms = JSON.stringify({ alarms: [{ memberID: "103", alarm: "NOSPACE" }] });
                    return [name, { etcd: { ...etcdAnswers(members, name), alarms } }];
                }),
            ),
            expected: [`wrong, etcd, ${third}: etcd has raised the alarm NOSPACE`],
        },
        {
            title: "reports an alarm of a member that does not answer",
            machines: {
                ...Object.fromEntries(
                    members.slice(0, 2).map((name) => {
                        const alarms = JSON.stringify({ alarms: [{ memberID: "103", alarm: "NOSPACE" }] });
                        return [name, { etcd: { ...etcdAnswers(members, name), alarms } }];
                    }),
                ),
                [third]: { etcd: { error: "connection refused" } },
            },
            expected: [
                `wrong, etcd, ${third}: etcd is not healthy: connection refused`,
                `wrong, etcd, ${third}: etcd has raised the alarm NOSPACE`,
            ],
        },
        {
            title: "reports a database near etcd's default quota",
            machines: { [second]: { etcd: etcdAnswers(members, second, { dbSize: "1932735283" }) } },
            expected: [`wrong, etcd, ${second}: etcd's database is 90 % of its quota`],
        },
        {
            title: "reports a database near a custom quota",
            machines: { [second]: { etcd: etcdAnswers(members, second, { dbSize: "900", dbSizeQuota: "1000" }) } },
            expected: [`wrong, etcd, ${second}: etcd's database is 90 % of its quota`],
        },
        {
            title: "reports a control plane that is not a member",
            machines: listing(all.slice(0, 2)),
            expected: [`wrong, etcd, ${third}: is not a member of etcd`],
        },
        {
            title: "reports a member that is not in the configuration",
            machines: listing([...all, { ID: "255", name: "control-plane-9" }]),
            expected: ["wrong, etcd, control-plane-9: is a member of etcd, but not in the stack configuration"],
        },
        {
            title: "reports a member that never started, by its hexadecimal id",
            machines: listing([...all, { ID: "255" }]),
            expected: ["wrong, etcd, member ff: is a member of etcd, but has never started"],
        },
        {
            title: "reports a learner",
            machines: listing(all.map((member) => ({ ...member, isLearner: member.name === third }))),
            expected: [`wrong, etcd, ${third}: is a learner, which has no vote`],
        },
        {
            title: "reports members of different clusters that follow different leaders",
            machines: {
                [third]: {
                    etcd: etcdAnswers(members, third, { header: { cluster_id: "8", member_id: "103" }, leader: "103" }),
                },
            },
            expected: [
                "wrong, etcd, cluster: the members of etcd belong to different clusters",
                "wrong, etcd, cluster: the members of etcd follow different leaders",
            ],
        },
        {
            title: "does not report a member whose machine is unreachable",
            machines: { [first]: "timed out" },
            expected: [`unknown, nodes, ${first}: SSH check failed: timed out`],
        },
    ];
    table.forEach(({ title, machines, expected }) => {
        it(title, () => {
            assert.deepEqual(findings({ machines }), expected);
        });
    });

    it("looks for external members on machines of their own", () => {
        const outputs = stackOutputs(1, 0);
        const described = describedBy({
            ...outputs,
            facts: { clusterName: "dev", controlPlaneEndpoint: "172.30.0.5:6443", etcd: "external" },
            sshCommands: { "control-plane-1": "ssh admin@172.30.0.11", "etcd-1": "ssh admin@172.30.0.21" },
        });
        const seen = seenCluster(described, { machines: { "etcd-1": { etcd: { error: "refused" } } } });

        assert.deepEqual(
            checkHealth(described, seen, { certificateDays: 30 }).map(({ subject, what, repair }) => [
                subject,
                what,
                repair,
            ]),
            [["etcd-1", "etcd is not healthy: refused", "run journalctl -u etcd on the machine"]],
        );
    });
});
