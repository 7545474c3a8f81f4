import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nodeImages } from "../../base/software";
import type { Run } from "./fakeNode";
import { writeIn } from "./writeIn";

const repository = join(__dirname, "..", "..");

/** A build host with an empty cache, whose stubs for Go and other tools create fake binaries. */
export interface FakeBuilder {
    /** Runs a script, given by its path in the repository. */
    run(script: string, ...args: readonly string[]): Run;
    /**
     * All paths are relative to the builder's folder: `cache` is the cache, `site` replaces the official download
     * sites, `builds` lists the modules that Go built, `broken` names the module that fails, and `goversion` holds Go's
     * version.
     */
    write(path: string, content: string): void;
    read(path: string): string;
    /** The lines of a file, sorted. */
    lines(path: string): string[];
    path(path: string): string;
    remove(): void;
}

export function fakeBuilder(): FakeBuilder {
    const folder = mkdtempSync(join(tmpdir(), "builder-"));
    const builder: FakeBuilder = {
        run: (script, ...args) =>
            spawnSync(join(repository, script), args, {
                encoding: "utf8",
                env: {
                    ...process.env,
                    PATH: `${folder}/bin:${process.env["PATH"] ?? ""}`,
                    PULUMI_KUBEADM_CACHE: join(folder, "cache"),
                    BASE_URL: `file://${folder}/site`,
                },
            }),
        write: (path, content) => {
            writeIn(folder, path, content);
        },
        read: (path) => readFileSync(join(folder, path), "utf8"),
        lines: (path) => builder.read(path).trim().split("\n").sort(),
        path: (path) => join(folder, path),
        remove: () => {
            rmSync(folder, { recursive: true });
        },
    };

    const files = { builds: "", broken: "", goversion: "go1.26.8", "source/go.mod": "" };
    Object.entries(files).forEach(([file, content]) => {
        builder.write(file, content);
    });
    ["1.36.4", "1.37.1"].forEach((version) => {
        builder.write(`images-kubernetes-${version}`, nodeImages(version, "control-plane").join(" "));
    });
    Object.entries(tools).forEach(([tool, script]) => {
        builder.write(`bin/${tool}`, script);
    });
    return builder;
}

/** Records each build, creates binaries that only print image names, and fails for the module in the file "broken". */
const fakeGo = `#!/usr/bin/env bash
here=$(dirname "$0")/..
module=$(basename "$PWD")
case $1-$2 in
env-GOVERSION) cat "$here/goversion" ;;
env-GOARCH) echo amd64 ;;
list-*) echo "$here/source" ;;
build-*)
  echo "$module" >>"$here/builds"
  if [[ $module == "$(cat "$here/broken")" ]]; then
    # A failure ends the steps beside it, so those of this test come to their end first.
    for _ in {1..12000}; do
      compgen -G "$here/cache/offline/products/providers-????????????" >/dev/null &&
        compgen -G "$here/cache/offline/products/language-nodejs-????????????" >/dev/null && break
      sleep 0.05
    done
    echo "go: reading example.zip: 403 Forbidden"
    exit 1
  fi
  case $module in
  pulumi) touch "$3/pulumi" ;;
  language-nodejs) touch "$3/pulumi-language-nodejs" ;;
  pulumi-kubernetes) touch "$3/pulumi-resource-kubernetes" ;;
  *-[0-9]*)
    for program in $(sed -n 's#/v[0-9]*$##; s#^\t*\\(tool \\)*[a-z][^ ]*/\\([^ /]*\\)$#\\2#p' go.mod); do
      printf '#!/bin/sh\nfor each in %s; do echo $each; done\n' "$(cat "$here/images-$module" 2>/dev/null)" >"$3/$program"
      chmod +x "$3/$program"
    done
    ;;
  *) touch $(printf "$3/%s " $(printf '%s\\n' "$@" | sed -n 's#^./##p')) ;;
  esac
  ;;
esac
`;

/** Minimal stubs for the tools that a build calls. */
const tools: Readonly<Record<string, string>> = {
    dpkg: "#!/bin/sh\n",
    // Sources have nothing to patch.
    git: "#!/bin/sh\n",
    gcc: "#!/bin/sh\ntouch pause\n",
    go: fakeGo,
    mmdebstrap: "#!/bin/sh\nmkdir -p usr/sbin bin\ntar --create --files-from /dev/null\n",
    "pkg-config": "#!/bin/sh\n",
    sudo: '#!/bin/sh\nshift\nexec "$@"\n',
    uname: "#!/bin/sh\necho x86_64\n",
};
