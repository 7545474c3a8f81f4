import assert from "node:assert/strict";
import { isPart, optionalParts, scriptFiles, scriptNames, scriptText } from "./support/programScripts";

describe("the scripts for machines", () => {
    scriptNames().forEach((file) => {
        const text = scriptText(file);
        const [shebang, sentence] = text.split("\n");

        it(`${file} begins with a bash shebang and a one-line description`, () => {
            assert.equal(shebang, "#!/usr/bin/env bash");
            assert.match(sentence ?? "", /^# [a-zA-Z].*\.$/);
        });

        it(`${file} does not pipe into install, which fails with uutils coreutils`, () => {
            assert.doesNotMatch(text, /\binstall\b.*\/dev\/(stdin|fd)/);
        });

        it(`${file} declares the variables that it uses`, () => {
            const used = [...text.matchAll(/\$\{?#?([A-Z][A-Z0-9_]+)/g)].map(([, name = ""]) => name);

            assert.deepEqual(
                used.filter((name) => !declared(file).has(name)),
                [],
            );
        });
    });

    scriptNames()
        .filter((file) => !isPart(file))
        .forEach((file) => {
            it(`${file} runs only when bash has read all of it, with nothing on its stdin`, () => {
                assert.ok(scriptText(file).endsWith('\nmain "$@" </dev/null\n'));
            });
        });
});

describe("the parts of a script", () => {
    scriptFiles().forEach(([file = "", ...shared]) => {
        it(`define no function or constant twice in ${file} and its ${String(shared.length)} shared parts`, () => {
            const names = [
                "prelude.sh",
                "http-proxy.sh",
                "clip-errors.sh",
                ...shared,
                ...(optionalParts[file] ?? []),
                file,
            ].flatMap((each) => [...functionsOf(each), ...constantsOf(each)]);

            assert.deepEqual(
                names.filter((name, index) => names.indexOf(name) !== index),
                [],
            );
        });
    });
});

function functionsOf(file: string): string[] {
    const text = scriptText(file);
    return [...text.matchAll(/^(\w+)\(\)/gm)].map(([, name = ""]) => name);
}

/** The top-level `readonly` variables of a file, each with a leading "$". Bash aborts if one is assigned again. */
function constantsOf(file: string): string[] {
    const lines = scriptText(file).match(/^readonly .*/gm) ?? [];
    return lines.flatMap((line) => [...line.matchAll(/ (\w+)=/g)].map(([, name = ""]) => `$${name}`));
}

/** Names that bash and the environment assign, the prelude's `LAST_SEEN`, and those in the kubelet's own unit. */
const assigned =
    "BASH_COMMAND BASH_REMATCH EPOCHREALTIME SECONDS PATH KUBECACHEDIR HOME XDG_CACHE_HOME PULUMI_KUBEADM_CACHE TMPDIR LAST_SEEN " +
    "AWS_EC2_METADATA_SERVICE_ENDPOINT AWS_ENDPOINT_URL_SSM AWS_ENDPOINT_URL_AUTO_SCALING DEBIAN_FRONTEND " +
    "KUBELET_KUBECONFIG_ARGS KUBELET_CONFIG_ARGS KUBELET_KUBEADM_ARGS";

/** Variables that a script may use: predefined ones, and those declared by it or by files rendered with it. */
function declared(file: string): ReadonlySet<string> {
    const rendered = scriptFiles().filter((files) => files.includes(file));
    const texts = ["prelude.sh", file, ...rendered.flat()].map(scriptText);
    const lines = texts.flatMap((text) => text.split("\n").filter((line) => line.startsWith(': "${')));
    const names = lines.flatMap((line) => [...line.matchAll(/\$\{([A-Z][A-Z0-9_]*)/g)].map(([, name = ""]) => name));
    return new Set([...names, ...assigned.split(" ")]);
}
