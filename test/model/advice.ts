/* What an owner changes in the stack file after reading a refusal. */
import type { ClusterFacts } from "../../components/changes/clusterFacts";
import { neverRotated } from "../../components/pki/versions";
import type { Rotation } from "../../config/values/rotation";
import type { StackFile } from "./world";

type Remedy = (words: readonly string[], file: StackFile, deployed: ClusterFacts) => Partial<StackFile>;

const keepVersion: Remedy = (_words, _file, { kubernetesVersion }) => ({ kubernetesVersion });
const keepNodes: Remedy = (_words, _file, { controlPlaneNodes, workerNodes, replace }) => ({
    controlPlaneNodes: controlPlaneNodes.length,
    workerNodes: workerNodes.length,
    replace,
});

const remedies: readonly (readonly [RegExp, Remedy])[] = [
    [/add (\S+) to confirmDeletion/, (entry, file) => ({ confirmDeletion: [...file.confirmDeletion, ...entry] })],
    [/set restoreFrom to (\S+) again/, ([restoreFrom = ""]) => ({ restoreFrom })],
    [/use (\S+) or later/, ([kubernetesVersion = ""]) => ({ kubernetesVersion })],
    [/restore first, then upgrade/, keepVersion],
    [/restore first, then remove|upgrade first|replace the machine in a second update/, keepNodes],
    [/(?:use|retry it with|first keep) no rotation/, () => ({ rotation: neverRotated })],
    [
        /(?:use|retry it with|first keep) \{version: (\d+), phase: (\w+)\}/,
        ([version, phase]) => ({ rotation: { version: Number(version), phase } as Rotation }),
    ],
];

/** Undefined if the refusal has no advice that the owner understands. */
export function followAdvice(refusal: string, file: StackFile, deployed: ClusterFacts): StackFile | undefined {
    for (const [pattern, remedy] of remedies) {
        const words = pattern.exec(refusal)?.slice(1);
        if (words !== undefined) {
            return { ...file, ...remedy(words, file, deployed) };
        }
    }
    return undefined;
}
