import { capture } from "../../stack/process";

export const gatewayClass = "traefik";
const classes = "gatewayclasses.gateway.networking.k8s.io";
/** The GatewayClass and the namespaces that the Gateway API core tests create. */
const testObjects = [
    `${classes}/gatewayclass-observed-generation-bump`,
    ...["infra", "app-backend", "web-backend"].map((name) => `namespace/gateway-conformance-${name}`),
];

interface Ingress {
    readonly metadata: { readonly namespace: string; readonly name: string };
    readonly spec: {
        readonly ingressClassName?: string;
        readonly defaultBackend?: unknown;
        readonly rules?: readonly {
            readonly host?: string;
            readonly http?: { readonly paths: readonly { readonly path?: string }[] };
        }[];
    };
}

/** The cluster under test. The flags in `connection` are passed to both kubectl and the Gateway API test suite. */
export class GatewayCluster {
    constructor(
        private readonly kubectl: string,
        readonly connection: readonly string[],
    ) {}

    /** Throws if the suite cannot pass on this cluster. */
    async check(): Promise<void> {
        if ((await this.get("name", "crd", classes)) === "" || (await this.get("name", classes, gatewayClass)) === "") {
            throw new Error(
                `the cluster has no GatewayClass ${gatewayClass}; set "ingress: traefik" and "gatewayApi: true", then run npm start`,
            );
        }
        const { items } = JSON.parse(await this.run("get", "ingresses", "--all-namespaces", "--output=json")) as {
            items: Ingress[];
        };
        const names = items.filter(isCatchAll).map(({ metadata }) => `${metadata.namespace}/${metadata.name}`);
        if (names.length > 0) {
            throw new Error(
                `the suite expects 404 for unknown hosts, but these Ingresses serve every host: ${names.join(", ")}; limit them to a host, or delete them`,
            );
        }
    }

    /**
     * The image of the coredns Deployment, or "" if that Deployment does not exist. The test suite gets this image as
     * --coredns-image, because the nodes are known to have access to it.
     */
    corednsImage(): Promise<string> {
        return this.get(
            "jsonpath={.spec.template.spec.containers[0].image}",
            "deployment",
            "coredns",
            "--namespace=kube-system",
        );
    }

    /** Deletes the suite's objects, and waits until they are gone. */
    async cleanUp(): Promise<void> {
        await this.run("delete", ...testObjects, "--ignore-not-found", "--timeout=10m");
    }

    private get(output: string, ...object: string[]): Promise<string> {
        return this.run("get", ...object, "--ignore-not-found", `--output=${output}`);
    }

    private async run(...args: string[]): Promise<string> {
        const { exitCode, stdout, stderr } = await capture(this.kubectl, [...this.connection, ...args]);
        if (exitCode !== 0) {
            throw new Error(`kubectl ${args.join(" ")} failed: ${stderr.trim()}`);
        }
        return stdout.trim();
    }
}

function isCatchAll({ spec: { ingressClassName = gatewayClass, defaultBackend, rules = [] } }: Ingress): boolean {
    const paths = rules.flatMap(({ host, http }) => (host === undefined ? (http?.paths ?? []) : []));
    return (
        ingressClassName === gatewayClass &&
        (defaultBackend !== undefined || paths.some(({ path = "/" }) => path === "/"))
    );
}
