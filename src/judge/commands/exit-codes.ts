import { exitCodes } from "../../platform/command/index.ts";

/** Shared by `paxoslab check` and `paxoslab learn`. */
export const checkExitCode = exitCodes({
  ok: [0, "the solution passes"],
  notPassed: [1, "the solution does not pass"],
  noFile: [3, "the file was not found"],
});
