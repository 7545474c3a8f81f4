/** Port of the API servers and of the load balancers in front of them. */
export const apiServerPort = 6443;
/** Port of HAProxy's statistics endpoint, which listens on localhost only. */
export const haproxyStatisticsPort = 8404;
/** Health check path on the statistics port. Returns an error while HAProxy has no healthy API server. */
export const haproxyHealthPath = "/health";
/** The ports on which the load balancers accept ingress traffic. */
export const ingressPorts = { http: 80, https: 443 } as const;
/** Traefik's node ports. They are in the static band of the NodePort range, which Kubernetes auto-assigns last. */
export const ingressNodePorts = { http: 30070, https: 30071, health: 30072 } as const;
/** Health check path on Traefik's health port. Returns 503 while the pod shuts down. */
export const ingressHealthPath = "/ping";
/** The default for HAProxy's global `maxconn`. Chosen so that HAProxy needs fewer than 20000 file descriptors. */
export const haproxyMaxConnections = 8000;
