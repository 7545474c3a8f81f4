import assert from "node:assert/strict";
import { keyPair } from "../../support/keyPair";
import { requireEngine } from "./requireEngine";
import { type Config, StandInStack } from "./standInStack";

/** Something that an operator does by mistake. It must be refused before any step of the cluster runs. */
export interface Mistake {
    readonly title: string;
    /** Sets up the situation before the mistake. */
    readonly given?: (owner: Owner) => void;
    /** Changes of the configuration; undefined removes a key. */
    readonly edit?: Config;
    /** @default up, without a preview */
    readonly command?: readonly string[];
    readonly refusal: RegExp;
    /** Checks that the documented remedy works. */
    readonly wayOut?: (owner: Owner) => void;
}

export const up = ["up", "--yes", "--skip-preview"];
export const destroy = ["destroy", "--yes", "--skip-preview"];

/** A stack with its current configuration. */
export class Owner {
    constructor(
        readonly stack: StandInStack,
        private config: Config,
    ) {}

    /** Edits the configuration and runs a command that must succeed. Returns its output. */
    runs(edit: Config = {}, command: readonly string[] = up): string {
        const { status, output } = this.tries(edit, command);
        assert.equal(status, 0, output);
        return output;
    }

    tries(edit: Config, command: readonly string[]): { readonly status: number | null; readonly output: string } {
        this.config = { ...this.config, ...edit };
        const { status, stdout, stderr } = this.stack.withConfig(this.config, ...command);
        return { status, output: stdout + stderr };
    }
}

export interface Setup {
    /** The folder of the program. @default this project */
    readonly program?: string;
    /** The first update, after which the state is saved as "outdated". */
    readonly first: Config;
    /** The edit of the second update. Every test starts from there. */
    readonly second: Config;
}

/** Declares a test for each mistake. Returns a function that creates a fresh Owner for further tests. */
export function playMistakes({ program, first, second }: Setup, mistakes: readonly Mistake[]): () => Owner {
    let stack: StandInStack | undefined;
    let newOwner: () => Owner;

    before(function () {
        requireEngine(this);
        const made = (stack = new StandInStack());
        const folder = (made.program = program ?? made.program);
        const config = { ...first, hostsKey: made.encrypt(keyPair().private) };
        made.up(config);
        made.save("state", "outdated");
        made.up({ ...config, ...second });
        made.save("state", "current");
        made.save("cluster", "current");
        newOwner = () => {
            made.program = folder;
            made.load("state", "current");
            made.load("cluster", "current");
            return new Owner(made, { ...config, ...second });
        };
    });

    after(() => stack?.remove());

    for (const { title, given, edit = {}, command = up, refusal, wayOut } of mistakes) {
        it(`refuses ${title}`, () => {
            const owner = newOwner();
            given?.(owner);

            const { status, output } = owner.tries(edit, command);

            assert.notEqual(status, 0, output);
            assert.match(output, refusal);
            assert.deepEqual(owner.stack.log(), []);
            wayOut?.(owner);
        });
    }
    return () => newOwner();
}
