import { ownProject } from "./ownProject";

/** The user's project that `ownProgram` and `repair` share. Its cluster is named `shop`. */
export const project = ownProject();

after(project.remove);
