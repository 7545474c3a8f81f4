import * as pulumi from "@pulumi/pulumi";
import { isObject } from "../../base/isObject";

export function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
    return isObject(value) && !pulumi.isUnknown(value);
}
