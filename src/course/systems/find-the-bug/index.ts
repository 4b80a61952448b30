export { readSchedule, writeSchedule } from "./in-solution.ts";
export { type Replay, replay, replayText } from "./replay.ts";
export { suspects, type SuspectName } from "./suspects.ts";
