import assert from "node:assert/strict";
import { editsOf, fieldName, type Fields, removedFields } from "../../../cli/health/objectEdits";
import { objectOf, stubOf } from "../../../cli/stack/ownedObjects";
import { editedBy } from "../../support/diagnosis";

const object = objectOf(stubOf("Deployment", "a"), "apply");

describe("edits of an object", () => {
    it("exclude all fields of an object that allows edits", () => {
        assert.deepEqual(editsOf({ ...object, allowsEdits: true }, editedBy("kubectl", "spec.a")), []);
    });

    for (const [manager, editor, field, isEdit] of [
        ["kubeadm", "kubectl", "data.Corefile", true],
        ["kubeadm", "kubeadm", "data.Corefile", false],
        ["kubeadm", "kubectl", "spec.replicas", false],
        ["pulumi-kubeadm", "kubectl", "spec.replicas", true],
        ["kubeadm", "kubectl", "metadata.labels.a", false],
        ["kubeadm", "kubectl", "spec.template.metadata.annotations.restartedAt", false],
        ["kubeadm", "controller", "status.replicas", false],
        ["kubeadm", "controller", "data.jws-kubeconfig-abc", false],
    ] as const) {
        it(`${isEdit ? "include" : "exclude"} ${field} by ${editor} in an object of ${manager}`, () => {
            const edits = editsOf({ ...object, manager }, editedBy(editor, field));

            assert.deepEqual(
                edits.map(({ path }) => fieldName(path)),
                isEdit ? [field] : [],
            );
        });
    }

    const item = 'k:{"name":"x"}';
    const ownership: readonly [title: string, applied: Fields, edited: Fields, expected: string[]][] = [
        ["exclude a value that was applied too", { "f:a": {} }, { "f:a": {} }, []],
        ["exclude a map that was applied too", { "f:a": { "f:b": {} } }, { "f:a": { ".": {}, "f:b": {} } }, []],
        ["exclude a list item that was applied too", { [item]: { ".": {} } }, { [item]: { ".": {} } }, []],
        ["include a field next to a shared one", { "f:a": {} }, { "f:a": {}, "f:b": {} }, ["spec.b"]],
        ["include an entry of a map that was applied empty", { "f:a": {} }, { "f:a": { "f:b": {} } }, ["spec.a.b"]],
        ["include an added list item", { 'k:{"name":"y"}': {} }, { [item]: { ".": {} } }, ["spec[x]"]],
    ];
    for (const [title, applied, edited, expected] of ownership) {
        it(title, () => {
            const managedFields = [
                { manager: object.manager, fieldsV1: { "f:spec": applied } },
                { manager: "kubectl", fieldsV1: { "f:spec": edited } },
            ];

            const edits = editsOf(object, { metadata: { managedFields } });

            assert.deepEqual(
                edits.map(({ path }) => fieldName(path)),
                expected,
            );
        });
    }

    it("name list items by their key", () => {
        assert.equal(fieldName(["f:containers", 'k:{"name":"a"}', "f:image"]), "containers[a].image");
    });

    for (const [title, wanted, actual, expected] of [
        ["include a removed field", { a: 1 }, {}, ["spec.a"]],
        ["include a removed list item", { a: [{ name: "b" }] }, { a: [{ name: "c" }] }, ["spec.a[b]"]],
        ["exclude values that the API server omits", { a: false, b: 0, c: "", d: {}, e: [] }, {}, []],
    ] as const) {
        it(title, () => {
            const withSpec = (spec: object) => ({ ...object.manifest, metadata: { name: "a", annotations: {} }, spec });

            assert.deepEqual(removedFields({ ...object, manifest: withSpec(wanted) }, withSpec(actual)), expected);
        });
    }
});
