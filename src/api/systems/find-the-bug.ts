// Used by the course
export { replay, replayText, type SuspectName } from "../../course/systems/find-the-bug/index.ts";

export * from "../compat/systems/find-the-bug.ts";
