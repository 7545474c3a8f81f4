import { execa } from "execa";
import type { Member } from "../../../components/etcd/snapshots/members";
import { sshIsMissing, type SshTarget, strictOptions } from "../../stack/ssh";

/** An etcd member that is reached with OpenSSH. The errors of its commands are shown to the user. */
export function sshMember(name: string, { ssh, keyFolder }: SshTarget): Member {
    return {
        name,
        run: async (command, input, consume) => {
            const child = execa("ssh", [...strictOptions(), ...ssh, command], {
                cwd: keyFolder,
                input,
                stderr: "inherit",
                buffer: false,
                reject: false,
            });
            try {
                await consume(child.stdout);
            } catch (error) {
                child.kill();
                throw error;
            }
            const { code, exitCode } = await child;
            if (code === "ENOENT") {
                throw new Error(sshIsMissing);
            }
            return exitCode === 0;
        },
    };
}
