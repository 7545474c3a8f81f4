import { createRequire } from "node:module";
import { disableResourceStackTraces } from "../../base/stackTraces";

type Keep = (promise: Promise<unknown>, context?: string) => Promise<unknown>;

// The SDK captures a stack trace for each promise and resource. With source maps, that dominates a test's run time.
const debuggable = createRequire(__filename)("@pulumi/pulumi/runtime/debuggable") as { debuggablePromise: Keep };
const { debuggablePromise } = debuggable;
debuggable.debuggablePromise = (promise, context) => {
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    try {
        return debuggablePromise(promise, context);
    } finally {
        Error.stackTraceLimit = stackTraceLimit;
    }
};
disableResourceStackTraces();
