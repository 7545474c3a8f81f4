import * as pulumi from "@pulumi/pulumi";
import { resolveOutputs } from "../../base/resolveOutputs";

type Declared = pulumi.ResourceTransformationArgs;

/** Tells which resources the engine is working on, which the SDK does not: the unfinished ones that wait for no other. */
export class RunningResources {
    private readonly parents = new Map<pulumi.Resource, pulumi.Resource | undefined>();
    private readonly unfinished = new Set<Declared>();
    /** The `dependsOn` of each resource whose inputs have resolved. */
    private readonly dependencies = new Map<Declared, readonly unknown[] | undefined>();

    /** `onFinish` is called whenever a resource has finished, with the number of those that are left. */
    constructor(private readonly onFinish: (left: number) => void) {}

    add(declared: Declared): void {
        const { resource, opts } = declared;
        this.parents.set(resource, opts.parent);
        this.unfinished.add(declared);
        const finish = (): void => {
            this.unfinished.delete(declared);
            this.onFinish(this.unfinished.size);
        };
        // A transformation runs in the resource's constructor, before `urn` is set.
        queueMicrotask(() => void resolveOutputs(resource.urn).then(finish, finish));
    }

    /** Inputs are first looked at here, so that an update without slow steps pays nothing. */
    async list(): Promise<Declared[]> {
        for (const declared of [...this.unfinished].filter((each) => !this.dependencies.has(each))) {
            this.dependencies.set(declared, undefined);
            resolveOutputs([declared.opts.dependsOn, declared.opts.parent?.urn, declared.props]).then(
                (resolved) => this.dependencies.set(declared, (resolved as unknown[]).slice(0, 1).flat(2)),
                () => undefined,
            );
        }
        await new Promise(setImmediate);
        const busy = new Set<unknown>([...this.unfinished].flatMap(({ resource }) => this.lineOf(resource)));
        return [...this.unfinished].filter((each) => this.dependencies.get(each)?.every((other) => !busy.has(other)));
    }

    /** A resource and its ancestors. A dependency on a component is a dependency on everything in it. */
    private lineOf(resource: pulumi.Resource | undefined): pulumi.Resource[] {
        return resource === undefined ? [] : [resource, ...this.lineOf(this.parents.get(resource))];
    }
}
