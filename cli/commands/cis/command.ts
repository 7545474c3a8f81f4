import type { CommandDefinition } from "../../stack/command";

export const cisCommand: CommandDefinition = {
    name: "cis",
    summary: "run the CIS Kubernetes Benchmark",
    description: "Runs the CIS Kubernetes Benchmark on all nodes, and saves the results in .state/STACK/cis/.",
    examples: [["kube-bench_0.15.6_linux_amd64.tar.gz", "Check all nodes"]],
    exitCodes: {
        0: "all checks passed, apart from documented known failures",
        1: "a check failed for no known reason (marked NOT EXPLAINED in the report)",
        2: "the checks did not run",
    },
    errorCode: 2,
    selectsCluster: true,
    configure(command) {
        command.argument(
            "<archive>",
            "a kube-bench release for the nodes' architecture, from https://github.com/aquasecurity/kube-bench/releases",
        );
    },
    async run(stack, { args: [archive = ""] }) {
        return (await import("./main.js")).runBenchmark(stack, archive);
    },
};
