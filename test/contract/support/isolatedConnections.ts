/*
 * Import this in tests that run inline programs. The SDK never closes such a program's gRPC clients, and clients in one
 * process share connections by address. If a new engine gets the port of an earlier one, its program would inherit the
 * failed connection and stop with "No connection established".
 */
import { createRequire } from "node:module";
import type { ChannelOptions } from "@grpc/grpc-js";

const settings = createRequire(__filename)("@pulumi/pulumi/runtime/settings") as { grpcClientOptions: ChannelOptions };
settings.grpcClientOptions["grpc.use_local_subchannel_pool"] = 1;
