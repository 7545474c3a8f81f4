export const dualStackSubnets = {
    podSubnet: "10.244.0.0/16,fd00:10:244::/56",
    serviceSubnet: "10.96.0.0/12,fd00:10:96::/112",
};
