import { spawnSync } from "node:child_process";
import {
    closeSync,
    existsSync,
    mkdirSync,
    mkdtempSync,
    openSync,
    readdirSync,
    readlinkSync,
    readFileSync,
    rmSync,
    statSync,
    symlinkSync,
    writeFileSync,
} from "node:fs";
import { createServer } from "node:net";
import { delimiter, dirname, join } from "node:path";
import { quote, type Script, type Value } from "../../components/machine/script";
import { fakeNodesFolder } from "./fakeNodesFolder";

/** The result of running a script. */
export interface Run {
    readonly status: number | null;
    readonly stdout: string;
    readonly stderr: string;
}

/** A stub's bash code, or a map from command line substrings to bash code. Unmatched calls do nothing. */
export type StubBody = string | Readonly<Record<string, string>>;

/** A folder that acts as a machine's file system, with stubs for all commands that would change a machine. */
export interface FakeNode {
    /** Installs a stub command. In its body, `$line` is the command line. */
    stub(command: string, body?: StubBody): void;
    unstub(command: string): void;
    /** Runs a script as a RemoteScript does: on the stdin of `bash -s -- ACTION`. */
    run(
        script: Pick<Script, "render">,
        values: Readonly<Record<string, Value>>,
        action?: "create" | "update" | "delete",
    ): Run;
    /** The stubs' command lines that start with `prefix`, in order. Process substitutions show as FILE. */
    calls(prefix?: string): string[];
    /** The input that stubs received on stdin (`-`) and through process substitutions. */
    inputs(): string;
    /** All paths are as the machine sees them: `/etc/kubernetes`. */
    write(path: string, content?: string, mode?: number): void;
    /** Creates a readable file that even root cannot write to, to simulate a kernel that rejects a value. */
    unwritable(path: string): void;
    /** Creates a Unix socket that never responds. */
    socket(path: string): void;
    remove(path: string): void;
    read(path: string): string;
    exists(path: string): boolean;
    /** Octal: "600". */
    mode(path: string): string;
    /** The target of a symbolic link. */
    linkOf(path: string): string;
    /** All files on the machine with their content. */
    files(): Readonly<Record<string, string>>;
    /** Maps a path on the machine to the real path. */
    path(path: string): string;
}

/**
 * Matches a script's absolute paths, which are moved below the fake machine's root. Does not match the middle of a path
 * or URL (`$folder/etc`, `https://host/run`).
 */
const machinePaths = /(?<![\w.$})/])\/(?=(?:etc|run|var|proc|sys|opt|usr\/local|usr\/libexec)\b)/g;

/** The real tools that scripts may use. All others are stubbed or missing, so that no test can change the host. */
const tools =
    "awk base64 bash cat chmod cmp cp cut date env find grep gzip head install ln ls mawk mkdir mktemp mv od paste rm rmdir sed sha256sum sort stat sync tail tar touch tr wc".split(
        " ",
    );

/** Stubs for a healthy machine without Kubernetes. */
const healthy: Readonly<Record<string, StubBody>> = {
    conntrack: "",
    curl: "exit 7",
    df: "echo Avail; echo 20000MiB",
    flock: "",
    iptables: "",
    journalctl: "",
    containerd: "",
    ctr: "",
    kubeadm: "",
    kubectl: "",
    modprobe: "",
    nft: "",
    nproc: "echo 4",
    openssl: { dgst: 'sha256sum "${!#}"', x509: "echo 'notBefore=Jan  1 00:00:00 2024 GMT'" },
    pidof: "exit 1",
    ss: "",
    stat: 'case $line in *%T*) echo cgroup2fs ;; *) exec "$TOOLS/stat" "$@" ;; esac',
    swapoff: "",
    sysctl: "",
    systemctl: "",
    uname: "echo x86_64",
};

/** Prepended to a stub's body: records the command line and the input. */
const recording = `
line=\${0##*/}
for argument in "$@"; do
  case $argument in
    -) line+=" -"; printf '%s\\n' "$(</dev/stdin)" >>"$LOG/inputs" ;;
    /dev/fd/*) line+=" FILE"; IFS= read -rd '' text <"$argument"; printf '%s\\n' "\${text%$'\\n'}" >>"$LOG/inputs" ;;
    *) line+=" \${argument//$'\\n'/ }" ;;
  esac
done
printf '%s\\n' "$line" >>"$LOG/calls"
`;

/**
 * Prepended to a script: a fake clock that only `sleep` advances, so that waits time out immediately. Unsetting SECONDS
 * stops bash from counting real time in it.
 */
const quickTime = "unset SECONDS; SECONDS=0; sleep() { ((SECONDS += 450)); }";

/** `timeout` as a shell function, because a separate process would cost a third of the command's run time. */
const quickTimeout = 'timeout() { while [[ $1 == -* ]]; do shift; done; command "${@:2}"; }';

/** A `timeout` that never expires, however slow the host is. */
const endlessTimeout = `#!/bin/sh
while [ "\${1#-}" != "$1" ]; do shift; done
shift
exec "$@"
`;

/** Creates a healthy machine without Kubernetes. */
export function fakeNode(): FakeNode {
    const folder = mkdtempSync(join(fakeNodesFolder(), "node-"));
    const root = join(folder, "root");
    const path = (machinePath: string): string => join(root, machinePath);
    const read = (file: string): string => (existsSync(file) ? readFileSync(file, "utf8") : "");
    const write = (file: string, content: string, mode: number): void => {
        mkdirSync(dirname(file), { recursive: true });
        writeFileSync(file, content, { mode });
    };

    const node: FakeNode = {
        stub: (command, body = "") => {
            // Avoids /usr/bin/env, which would cost a third of a stub's run time.
            const shebang = `#!${join(toolsFolder(), "bash")}`;
            write(join(folder, "bin", command), `${shebang}${recording}${stubText(body)}\n`, 0o755);
        },
        unstub: (command) => {
            rmSync(join(folder, "bin", command));
        },
        run: (script, values, action = "create") => {
            const sent = join(folder, "script");
            const front = existsSync(join(folder, "bin", "timeout")) ? quickTime : `${quickTime}\n${quickTimeout}`;
            writeFileSync(sent, `${front}\n${script.render(values)}`.replace(machinePaths, `${root}/`));
            // A file, because bash reads a pipe one byte at a time.
            const stdin = openSync(sent, "r");
            const run = spawnSync("bash", ["-s", "--", action], {
                encoding: "utf8",
                stdio: [stdin, "pipe", "pipe"],
                cwd: root,
                env: {
                    PATH: [join(folder, "bin"), toolsFolder(), path("/usr/local/bin")].join(delimiter),
                    HOME: path("/home"),
                    LC_ALL: "C",
                    LOG: join(folder, "log"),
                    TOOLS: toolsFolder(),
                },
            });
            closeSync(stdin);
            return run;
        },
        calls: (prefix = "") =>
            read(join(folder, "log", "calls"))
                .split("\n")
                .filter((line) => line !== "" && line.startsWith(prefix)),
        inputs: () => read(join(folder, "log", "inputs")),
        write: (machinePath, content = "", mode = 0o644) => {
            write(path(machinePath), content, mode);
        },
        unwritable: (machinePath) => {
            rmSync(path(machinePath), { force: true });
            mkdirSync(dirname(path(machinePath)), { recursive: true });
            symlinkSync("/proc/version", path(machinePath));
        },
        socket: (machinePath) => {
            mkdirSync(dirname(path(machinePath)), { recursive: true });
            createServer().listen(path(machinePath)).unref();
        },
        remove: (machinePath) => {
            rmSync(path(machinePath), { recursive: true });
        },
        read: (machinePath) => readFileSync(path(machinePath), "utf8"),
        exists: (machinePath) => existsSync(path(machinePath)),
        mode: (machinePath) => (statSync(path(machinePath)).mode & 0o777).toString(8),
        linkOf: (machinePath) => readlinkSync(path(machinePath)),
        files: () => filesBelow(root),
        path,
    };

    mkdirSync(join(folder, "log"), { recursive: true });
    Object.entries(healthy).forEach(([command, body]) => {
        node.stub(command, body);
    });
    [
        "/run/systemd/system/.keep",
        "/etc/fstab",
        "/proc/sys/net/bridge/bridge-nf-call-iptables",
        "/sys/module/vxlan/version",
    ].forEach((file) => {
        node.write(file);
    });
    node.write("/var/lib/.keep");
    node.write("/etc/machine-id", "0123456789abcdef0123456789abcdef\n");
    node.write("/proc/meminfo", "MemTotal:       4000000 kB\n");
    node.write("/proc/filesystems", "nodev\toverlay\n");
    return node;
}

function toolsFolder(): string {
    const folder = join(fakeNodesFolder(), "tools");
    if (!existsSync(folder)) {
        mkdirSync(folder);
        tools.forEach((tool) => {
            link(tool, join(folder, tool));
        });
        writeFileSync(join(folder, "timeout"), endlessTimeout, { mode: 0o755 });
    }
    return folder;
}

function stubText(body: StubBody): string {
    if (typeof body === "string") {
        return body;
    }
    const branches = Object.entries(body).map(([part, answer]) => `*${quote(part)}*) ${answer} ;;`);
    return ["case $line in", ...branches, "esac"].join("\n");
}

function link(tool: string, target: string): void {
    const chosen = process.env.FAKE_NODE_TOOLS?.split(delimiter) ?? [];
    const folders = [...chosen, "/usr/bin", "/bin", ...(process.env.PATH ?? "").split(delimiter)];
    const found = folders.map((each) => join(each, tool)).find(existsSync);
    if (found !== undefined) {
        symlinkSync(found, target);
    }
}

function filesBelow(root: string): Record<string, string> {
    const entries = readdirSync(root, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    return Object.fromEntries(
        entries.map((entry) => {
            const file = join(entry.parentPath, entry.name);
            return [file.slice(root.length), readFileSync(file, "utf8")];
        }),
    );
}
