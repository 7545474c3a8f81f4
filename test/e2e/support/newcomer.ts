import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { parseDocument } from "yaml";
import { defaultKubernetes } from "../../../base/kubernetes";
import { buildTarball, sourceFiles } from "../../../scripts/release/tarball";
import { writeIn } from "../../support/writeIn";
import { cacheFolder } from "./cacheFolder";
import { project, type Settings } from "./cluster";
import { Command, run } from "./command";
import type { ExistingMachine } from "./existingMachines";

const passphrase = "correct horse";

/** A user with an SSH configuration, a key that has a passphrase, no agent, and the package in an empty folder. */
export class Newcomer {
    private readonly home = mkdtempSync(join(tmpdir(), "newcomer-"));
    readonly folder = join(this.home, "cluster");

    async start(key: string): Promise<void> {
        const { home, folder } = this;
        const [ssh, architecture] = [await run("which", ["ssh"]), process.arch === "x64" ? "amd64" : process.arch];
        // OpenSSH ignores HOME. A later -F overrides this one.
        writeIn(home, "bin/ssh", `#!/bin/sh\nexec ${ssh.trim()} -F ${home}/config "$@"\n`);
        writeIn(home, "bin/askpass", `#!/bin/sh\necho '${passphrase}'\n`);
        const kubectl = `mirror/dl.k8s.io/release/v${defaultKubernetes}/bin/linux/${architecture}/kubectl`;
        symlinkSync(join(cacheFolder(), kubectl), join(home, "bin/kubectl"));
        writeFileSync(join(home, "config"), `IdentityFile ${home}/key\nUserKnownHostsFile ${home}/known_hosts\n`);
        writeFileSync(join(home, "key"), key, { mode: 0o600 });
        await run("ssh-keygen", ["-p", "-N", passphrase, "-f", join(home, "key")]);
        mkdirSync(folder);
        await this.types(
            `npm install --no-audit --no-fund ../${buildTarball(project, sourceFiles(project), home).filename}`,
        ).succeeds();
    }

    /** Adds a machine to the SSH configuration and to known_hosts. */
    knows(alias: string, { address, hostKey }: ExistingMachine, setting: string): void {
        appendFileSync(join(this.home, "config"), `Host ${alias}\n  HostName ${address}\n  ${setting}\n`);
        appendFileSync(join(this.home, "known_hosts"), `${address} ${hostKey}\n`);
    }

    types(line: string): Command {
        const inherited = Object.entries(process.env).filter(
            ([name]) => !/^(SSH_|PULUMI_(STACK|BACKEND|CONFIG))/.test(name),
        );
        const environment = {
            ...Object.fromEntries(inherited),
            PATH: [join(this.home, "bin"), process.env.PATH].join(delimiter),
            KUBECONFIG: join(this.home, ".kube/config"),
            SSH_ASKPASS: join(this.home, "bin/askpass"),
            SSH_ASKPASS_REQUIRE: "force",
        };
        return new Command("bash", ["-c", line], { environment, folder: this.folder });
    }

    /** Sets keys in a stack file. A dot separates a key from one of its entries. */
    edits(stack: string, settings: Settings): void {
        const file = join(this.folder, `Pulumi.${stack}.yaml`);
        const text = readFileSync(file, "utf8");
        const [, namespace = ""] = /^ +(\S+:)platform:/m.exec(text) ?? [];
        const document = parseDocument(text);
        for (const [key, value] of Object.entries(settings)) {
            document.setIn(["config", ...`${namespace}${key}`.split(".")], value);
        }
        writeFileSync(file, String(document));
    }

    remove(): void {
        rmSync(this.home, { recursive: true, force: true });
    }
}
