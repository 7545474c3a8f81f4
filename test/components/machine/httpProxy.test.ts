import assert from "node:assert/strict";
import { gunzipSync } from "node:zlib";
import { throughProxy } from "../../../components/machine/httpProxy";
import { Script } from "../../../components/machine/script";
import { bastionKeyOf } from "../../support/awsOutputs";
import { fakeNode } from "../../support/fakeNode";
import { hostsOf } from "../../support/hosts";
import { mockCluster } from "../../support/mockCluster";
import { allSteps, scriptOf } from "../../support/steps";

const httpProxy = "http://me:sesame@proxy:3128";

describe("a proxy", () => {
    it("is passed to every step that downloads, with its credentials in no input except stdin", async () => {
        const engine = await mockCluster({ httpProxy, etcd: "external", etcdNodes: 1 });

        const resources = await engine.resources();
        const steps = await allSteps(engine);

        const withProxy = steps.filter(({ script }) => script.includes(`PROXY_URL='${httpProxy}'`));
        const downloading = steps.filter(({ script }) => /^fetch\(\)|apt-get/m.test(script));
        assert.deepEqual(withProxy, downloading);
        assert.equal(withProxy.length, 10);
        assert.doesNotMatch(JSON.stringify(resources.map(({ inputs }) => ({ ...inputs, stdin: "" }))), /sesame/);
        assert.match(JSON.stringify((await engine.resource("worker-pool")).inputs.httpProxy), /http:\/\/…@proxy:3128/);
    });

    it("is passed to the keepalived step, and to containerd with the endpoint and the node in NO_PROXY", async () => {
        const hosts = hostsOf(["load-balancer", "load-balancer-2", "control-plane-1", "worker-1"]);
        const onHosts = { platform: "hosts", hosts, hostsKey: bastionKeyOf("none"), virtualAddress: "10.0.0.99" };
        const engine = await mockCluster({ httpProxy, ...onHosts });
        const stdin = (step: string) => scriptOf(engine, step);

        const [, packed = ""] = /^REMOTE_SCRIPT='(.*)'$/m.exec(await stdin("load-balancer-address")) ?? [];

        assert.match(gunzipSync(Buffer.from(packed, "base64")).toString(), /^PROXY_URL=/m);
        assert.match(await stdin("worker-1-settle"), /^NO_PROXY="localhost,.*,10\.0\.0\.99,10\.0\.0\.4"'$/m);
    });

    it("is in the environment of curl and apt, but not of kubeadm, and in no command line", () => {
        const node = fakeNode();
        const programs = ["curl", "apt-get", "kubeadm"];
        programs.forEach((program) => {
            node.stub(program, 'echo "$line" $http_proxy $https_proxy $no_proxy');
        });
        const step = { script: new Script("components/machine/parts/drift.sh"), values: { NODE: "worker-1" } };
        const { script, values } = throughProxy({ url: httpProxy, exceptions: ["a", "b"] }, step);

        const text = [script.render(values), ...programs].join("\n");

        const seen = `${httpProxy} ${httpProxy} a,b`;
        assert.equal(node.run({ render: () => text }, {}).stdout, `curl ${seen}\napt-get ${seen}\nkubeadm\n`);
    });
});
