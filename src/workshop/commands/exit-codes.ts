import { exitCodes } from "../../platform/command/index.ts";

export const workshopExitCode = exitCodes({
  ok: [0, "the workshop has ended"],
  cannotStart: [3, "the workshop cannot start, or a file cannot be read or written"],
});
