import { withKubectl } from "../../stack/kubectl";
import { capture } from "../../stack/process";
import type { Stack } from "../../stack/stack";

const kindNameFinalizers =
    'jsonpath={range .items[*]}{.kind} {.metadata.namespace}/{.metadata.name} {.metadata.finalizers}{"\\n"}{end}';

/**
 * Throws if Services, Ingresses or Gateways still own AWS load balancers. After a destroy no controller would delete
 * the load balancers, which cost money and block the deletion of their subnets. If the API server does not answer, this
 * prints a warning instead.
 */
export async function refuseLoadBalancers(stack: Stack, clusterName: string): Promise<void> {
    const objects = await listObjects(stack).catch(() => undefined);
    if (objects === undefined) {
        console.error(
            `the cluster's Services and Ingresses could not be listed; if any had AWS load balancers, delete the load balancers that have the tag elbv2.k8s.aws/cluster: ${clusterName}`,
        );
        return;
    }
    const owners = objects
        .split("\n")
        .filter((line) => /(service|ingress|gateway)\.k8s\.aws\//.test(line))
        .map((line) => line.split(" ", 2).join(" "));
    if (owners.length > 0) {
        throw new Error(
            `nothing was destroyed, because the AWS load balancers of these Kubernetes objects would be left behind: ${owners.join(", ")}. Delete the objects, then try again. If the load balancer controller is down, delete the load balancers in AWS and remove the objects' finalizers`,
        );
    }
}

/** One line for each Service, Ingress and Gateway; undefined if the API does not answer. */
function listObjects(stack: Stack): Promise<string | undefined> {
    return withKubectl(stack, async (kubectl, connection) => {
        const get = (types: string) => {
            const args = ["get", types, "--all-namespaces", "--request-timeout", "10s", "--output", kindNameFinalizers];
            return capture(kubectl, [...connection, ...args], { timeoutSeconds: 60 });
        };
        const core = await get("services,ingresses");
        // List Gateways separately and ignore a failure, because the Gateway API CRDs may not be installed.
        return core.exitCode === 0
            ? `${core.stdout}\n${(await get("gateways.gateway.networking.k8s.io")).stdout}`
            : undefined;
    });
}
