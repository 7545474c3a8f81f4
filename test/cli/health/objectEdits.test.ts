import assert from "node:assert/strict";
import { editsOf, fieldName, removedFields } from "../../../cli/health/objectEdits";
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
