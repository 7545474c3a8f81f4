import { fromLines } from "../../base/sharedDocuments";
import type { MockPulumi } from "./mockPulumi";

/** The YAML text of the Document component with this name. */
export async function sharedDocument(engine: MockPulumi, name: string): Promise<string> {
    return fromLines(Object.values((await engine.resource(name)).inputs).join(""));
}
