// Used by the course
export { replay, replayText, type SuspectName } from "../../course/systems/find-the-bug/index.ts";
