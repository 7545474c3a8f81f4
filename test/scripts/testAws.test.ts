import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";

const repository = join(__dirname, "../..");
const consent = {
    TEST_AWS_CONFIRM: "make and destroy",
    TEST_AWS_CIDR: "198.51.100.9/32",
    AWS_PROFILE: "test",
    AWS_REGION: "eu-north-1",
};

describe("npm run test:aws", () => {
    let folder: string;

    beforeEach(() => {
        folder = mkdtempSync(join(tmpdir(), "test-aws-"));
        ["scripts", "base", "Pulumi.staging.yaml"].forEach((each) => {
            cpSync(join(repository, each), join(folder, each), { recursive: true });
        });
        symlinkSync(join(repository, "node_modules"), join(folder, "node_modules"));
        ["bin", "cli"].forEach((each) => {
            mkdirSync(join(folder, each));
        });
        // Each command of the CLI is a stub of its own: cli-up, cli-destroy, and so on.
        writeFileSync(join(folder, "cli/bin.js"), '#!/usr/bin/env bash\nexec "$FOLDER/bin/cli-$1" "${@:2}"\n', {
            mode: 0o755,
        });
        for (const command of ["kubectl", "sleep", "timeout", "ssh", "pulumi"]) {
            stub(command, "");
        }
        for (const command of ["pulumi", "kubectl", "status", "backup", "destroy"]) {
            stub(`cli-${command}`, "");
        }
        stub("cli-up", "cp Pulumi.awstest.yaml stack-file; exit 1");
        awsAnswers("");
    });

    afterEach(() => {
        rmSync(folder, { recursive: true });
    });

    it("does nothing without consent, an address and credentials, and says what is needed", () => {
        const run = testAws({});

        assert.equal(run.status, 2);
        assert.match(
            run.stderr,
            /TEST_AWS_CONFIRM="make and destroy", since this creates machines on AWS that cost money/,
        );
        assert.match(run.stderr, /TEST_AWS_CIDR/);
        assert.match(run.stdout, /about 0\.50 US dollars an hour/);
        assert.match(run.stderr, /AWS credentials are missing/);
        assert.deepEqual(calls(), []);
    });

    it("refuses to run if an earlier run left a cluster", () => {
        mkdirSync(join(folder, ".state/awstest"), { recursive: true });

        assert.equal(testAws(consent).status, 2);
        assert.deepEqual(calls(), []);
    });

    for (const [title, answer, words] of [
        [
            "already has tagged resources",
            "describe-instances) echo i-1 ;;",
            /another run still exist \(tag pulumi-kubeadm=awstest\): i-1\n/,
        ],
        ["does not allow listing tagged resources", "list-roles) exit 254 ;;", /permission to list/],
    ] as const) {
        it(`touches nothing in an account that ${title}, even with --clean`, () => {
            awsAnswers(answer);

            assert.match(testAws(consent).stderr, words);
            assert.equal(
                testAws(consent, "--clean").stdout,
                "nothing to clean up: all test runs from this folder have finished\n",
            );
            assert.doesNotMatch(read("calls"), /cli-|terminate-/);
        });
    }

    it("creates the staging cluster for this computer's address, and destroys it at once on failure", () => {
        const run = testAws(consent);

        assert.equal(run.status, 1);
        assert.match(
            run.stdout,
            /\n {3}FAILED: create: npm start creates the cluster .*\n== destroy.*\n {3}passed: destroy/,
        );
        assert.ok(calls().includes("cli-destroy "));
        assert.match(read("stack-file"), /aws:region: eu-north-1\n/);
        assert.match(read("stack-file"), /awsZones: \[eu-north-1a, eu-north-1b, eu-north-1c\]\n/);
        assert.match(read("stack-file"), /awsAllowedCidrs: \[198\.51\.100\.9\/32\]\n/);
        assert.match(read("stack-file"), /awsAddons: \[cloud-controller, ebs-csi\]\n/);
        assert.doesNotMatch(read("stack-file"), /deletionProtection/);
        assert.equal(existsSync(join(folder, "Pulumi.awstest.yaml")), false);
    });

    it("connects to each control plane with its command from the sshCommands output", () => {
        const nodes = ["control-plane", "worker"].map((role) => ({ name: `${role}-1`, role }));
        const ssh = 'ssh -i key -o ProxyCommand="ssh -W %h:%p admin@bastion" admin@';
        const sshCommands = { "control-plane-1": `${ssh}first`, "worker-1": `${ssh}second` };
        stub("cli-pulumi", `echo '${JSON.stringify({ nodes, sshCommands })}'`);
        stub("ssh", 'printf "%s\\n" "$@" >>ssh-arguments');

        const status = callFunction("checks.sh", "hairpin_works");

        assert.equal(status, 0);
        assert.match(read("ssh-arguments"), /\nProxyCommand=ssh -W %h:%p admin@bastion\nadmin@first\nbash\n-s\n$/);
    });

    it("redacts account, user and computer details from the failure report", () => {
        const words =
            "arn:aws:iam::111122223333:user/ann in 111122223333, ann@example.com AKIAABCDEFGHIJKLMNOP 198.51.100.9";
        stub("cli-up", `echo "${words} $PWD/index.ts"; exit 1`);

        testAws(consent);

        assert.match(read(".state/awstest-run/report.md"), /\n {6}ARN in NUMBER, USER ID ADDRESS \.\/index\.ts\n/);
    });

    it("deletes the test pod and its PersistentVolumeClaim when the write fails", () => {
        stub("cli-kubectl", '[[ "$*" != "wait pod/volume-test"* ]] && echo Bound');

        const status = callFunction("checks.sh", "claim_gets_a_volume");

        assert.equal(status, 1);
        assert.match(read("calls"), /delete pod,persistentvolumeclaim volume-test/);
    });

    for (const [title, answer, left] of [
        ["leftover tagged resources", "echo nat-1", "nat-1"],
        ["a failed AWS query", "exit 254", "possibly more: a query to AWS failed"],
    ] as const) {
        it(`reports ${title} after the stack is destroyed`, () => {
            awsAnswers(`describe-nat-gateways) [[ ! -e stack-file ]] || ${answer} ;;`);

            assert.match(testAws(consent).stdout, new RegExp(`NOT DESTROYED: .* in eu-north-1:\n+${left}\n`));
        });
    }

    it("retries a failed destroy with --clean, only in the same account and region", () => {
        stub("cli-destroy", "exit 1");
        assert.match(testAws(consent).stdout, /NOT DESTROYED: [^]*npm run test:aws -- --clean/);
        stub("cli-destroy", "echo $AWS_REGION >region");

        awsAnswers("get-caller-identity) echo 444455556666 ;;");
        assert.match(testAws({}, "--clean").stderr, /credentials of account 111122223333/);
        assert.equal(read("region"), "");

        awsAnswers("");
        assert.equal(testAws({}, "--clean").status, 0);
        assert.equal(read("region"), "eu-north-1\n");
    });

    it("terminates only instances that are not in the stack's state after a failed destroy", () => {
        stub("cli-destroy", "exit 1");
        stub("cli-pulumi", `echo '{"id": "i-1"}'`);
        awsAnswers("describe-instances) [[ ! -e stack-file ]] || echo i-1 i-2 ;;");

        assert.deepEqual([...new Set(testAws(consent).stdout.match(/^terminating .*/gm))], ["terminating i-2"]);
    });

    it("turns off termination protection before it terminates instances, although a Spot Instance rejects that", () => {
        awsAnswers("modify-instance-attribute) [[ $4 != i-spot ]] || exit 254 ;;");

        const status = callFunction("account.sh", "terminate i-spot i-2");

        assert.equal(status, 0);
        assert.deepEqual(calls(), [
            "aws ec2 modify-instance-attribute --instance-id i-spot --no-disable-api-termination",
            "aws ec2 modify-instance-attribute --instance-id i-2 --no-disable-api-termination",
            "aws ec2 terminate-instances --instance-ids i-spot i-2",
            "aws ec2 wait instance-terminated --instance-ids i-spot i-2",
        ]);
    });

    /** Calls a function of a file in scripts/test-aws with the stubs on PATH, and returns its exit code. */
    function callFunction(file: string, call: string): number | null {
        const env = { PATH: [join(folder, "bin"), process.env["PATH"]].join(delimiter), HOME: folder, FOLDER: folder };
        return spawnSync("bash", ["-c", `source scripts/test-aws/${file}; ${call}`], { cwd: folder, env }).status;
    }

    function awsAnswers(cases: string): void {
        stub("aws", `case $2 in ${cases} get-caller-identity) echo 111122223333 ;; esac`);
    }

    function stub(command: string, body: string): void {
        const text = `#!/usr/bin/env bash\necho "\${0##*/} $*" >>"$FOLDER/calls"\n${body}\n`;
        writeFileSync(join(folder, "bin", command), text, { mode: 0o755 });
    }

    function testAws(env: Readonly<Record<string, string>>, ...args: string[]) {
        return spawnSync(join(folder, "scripts/test-aws.sh"), args, {
            encoding: "utf8",
            env: {
                PATH: [join(folder, "bin"), dirname(process.execPath), "/usr/bin", "/bin"].join(delimiter),
                HOME: folder,
                PULUMI_KUBEADM_CACHE: join(folder, "cache"),
                FOLDER: folder,
                ...env,
            },
        });
    }

    function read(file: string): string {
        return existsSync(join(folder, file)) ? readFileSync(join(folder, file), "utf8") : "";
    }

    function calls(): string[] {
        return read("calls")
            .split("\n")
            .filter((line) => line !== "");
    }
});
