import assert from "node:assert/strict";
import { assignRoles } from "../../../../cli/commands/init/roles";
import { parseDestination } from "../../../../cli/commands/init/server";
import { givenSettings } from "../../../../cli/commands/init/settings";
import { jumpHostOf } from "../../../../cli/commands/init/sshConfig";
import { renderStackFile } from "../../../../cli/commands/init/stackFile";

describe("init's roles", () => {
    for (const [length, asked, controlPlaneNodes] of [
        [1, undefined, 1],
        [2, undefined, 1],
        [3, undefined, 3],
        [6, undefined, 3],
        [6, 5, 5],
    ] as const) {
        it(`make ${controlPlaneNodes} of ${length} servers control planes`, () => {
            const servers = Array.from({ length }, (_, index) => parseDestination(`srv${index}`));

            assert.deepEqual(assignRoles(servers, asked).settings, {
                controlPlaneNodes,
                workerNodes: length - controlPlaneNodes,
                ...(length === controlPlaneNodes && { controlPlaneTaints: [] }),
            });
        });
    }
});

describe("init --set", () => {
    for (const [assignment, line] of [
        ["hardened=true", "pulumi-kubeadm:hardened: true"],
        ["pulumi-kubeadm:kubernetesVersion=1.40", 'pulumi-kubeadm:kubernetesVersion: "1.40"'],
        ["clusterName=no", 'pulumi-kubeadm:clusterName: "no"'],
        ["workerLabels={a: 1.10, b: 010, c: no}", "pulumi-kubeadm:workerLabels: {a: 1.10, b: 010, c: no}"],
        ["workerLabels=a: b\nc: d", "  c: d"],
        ["aws:profile=a=b #c", 'aws:profile: "a=b #c"'],
    ] as const) {
        it(`writes ${JSON.stringify(assignment)} as it is meant`, () => {
            assert.equal(
                renderStackFile(givenSettings({ set: [assignment] }).given)
                    .split("\n")
                    .at(-2),
                `  ${line}`,
            );
        });
    }

    for (const [assignment, expected] of [
        ["hardened", /KEY=VALUE/],
        ["mirror=", /^mirror: .*empty/],
        ["kubelet={a: ", /^kubelet: .*not YAML/],
        ["platform=local", /^platform: follows/],
        ["controlPlaneEndpoint=b", /^controlPlaneEndpoint: .*twice/],
    ] as const) {
        it(`refuses ${assignment}`, () => {
            assert.match(givenSettings({ endpoint: "a", set: [assignment] }).problems.join(), expected);
        });
    }
});

describe("the jump host of an SSH configuration", () => {
    for (const [command, flags] of [
        ["ssh -W %h:%p jump", []],
        ["exec /usr/bin/ssh me@jump -qW '[%h]:%p' 2>/dev/null", ["-l", "me"]],
        ['ssh -p2222 -i "/my key" -W %h:%p -q jump', ["-p", "2222", "-i", "/my key"]],
        ["ssh jump nc -q0 %h %p", []],
    ] as const) {
        it(`is found in ProxyCommand ${command}`, () => {
            assert.deepEqual(jumpHostOf(undefined, command), { label: "jump", host: "jump", flags });
        });
    }

    it("cannot be several hops, or another kind of proxy", () => {
        assert.throws(() => jumpHostOf("a,b"), /several hops/);
        assert.throws(() => jumpHostOf(undefined, "nc -x proxy %h %p"), /ProxyCommand with nc/);
        assert.throws(() => jumpHostOf(undefined, "ssh -W other:22 jump"), /only as ssh -W %h:%p/);
    });
});
