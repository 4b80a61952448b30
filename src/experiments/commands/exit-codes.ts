import { exitCodes } from "../../platform/command/index.ts";

export const experimentExitCode = exitCodes({
  ok: [0, "all runs completed"],
  runFailed: [1, "some runs failed; the result contains the others"],
  file: [4, "a file is missing or invalid, or cannot be written"],
  interrupted: [
    130,
    "interrupted; completed runs are in the result, and with a cache the same command resumes",
  ],
});
