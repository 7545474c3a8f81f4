/** Whether a value is an object other than null or an array, such as a parsed JSON or YAML map. */
export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
    return typeof value === "object" && value !== null && !Array.isArray(value);
}
