import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { apiServerPort, haproxyHealthPath, haproxyStatisticsPort } from "../../base/ports";
import { LocalScript } from "../machine/localScript";
import { loginValues } from "../machine/login";
import { overSsh } from "../machine/overSsh";
import { type Machine, resourceNameOf } from "../machine/machine";
import { Script } from "../machine/script";
import { keepalivedConfig } from "./keepalivedConfig";
import { type HttpProxy, throughProxy } from "../machine/httpProxy";

const shareAddress = new Script("components/platforms/share-address.sh", "keepalived.sh", "packages.sh");

export interface VirtualAddressArgs {
    /** The virtual IPv4 address. */
    readonly address: string;
    /** The load balancers or control planes that share the virtual IP. Only one holds it at any time. */
    readonly machines: readonly Machine[];
    /** Whether the virtual IP receives ingress traffic as well as API traffic. @default false */
    readonly hasIngress?: boolean;
    /** Proxy for installing packages. */
    readonly httpProxy?: HttpProxy | undefined;
}

/** A virtual IP that fails over between machines, using keepalived (VRRP). */
export class VirtualAddress extends pulumi.ComponentResource {
    /** One Pulumi resource per machine that shares the virtual IP. Each resource configures keepalived. */
    readonly shares: readonly pulumi.Resource[];

    constructor(name: string, args: VirtualAddressArgs, opts?: pulumi.ComponentResourceOptions) {
        super("kubeadm:platforms:VirtualAddress", name, { address: args.address }, opts);
        const password = new random.RandomPassword(`${name}-password`, { length: 8, special: false }, { parent: this });
        this.shares = args.machines.map((machine) => {
            const { script, values } = throughProxy(args.httpProxy, {
                script: shareAddress,
                values: {
                    NODE: machine.name,
                    ADDRESS: machine.address,
                    VIRTUAL_ADDRESS: args.address,
                    CONFIG: configOf(machine, args, password.result),
                },
            });
            return new LocalScript(
                `${resourceNameOf(machine)}-address`,
                {
                    script: overSsh,
                    values: {
                        NODE: machine.name,
                        REMOTE_SCRIPT: pulumi.output(values).apply((all) => script.pack(all)),
                        ...loginValues(machine.connection),
                    },
                    triggers: [machine.identity, configOf(machine, args)],
                    deletesWithLatest: true,
                    surges: true,
                },
                { parent: this },
            );
        });
        this.registerOutputs();
    }
}

/** Renders keepalived.conf for one of the machines. */
function configOf(
    machine: Machine,
    { address: virtualAddress, machines, hasIngress = false }: VirtualAddressArgs,
    secret: pulumi.Input<string> = "",
): pulumi.Output<string> {
    const others = machines.filter((each) => each !== machine).map(({ address }) => address);
    const health =
        machine.role === "load-balancer"
            ? `http://127.0.0.1:${haproxyStatisticsPort}${haproxyHealthPath}`
            : `https://127.0.0.1:${apiServerPort}/readyz`;
    return pulumi
        .all([machine.address, pulumi.all(others), secret])
        .apply(([address, peers, password]) =>
            keepalivedConfig({ virtualAddress, address, peers, health, password, hasIngress }),
        );
}
