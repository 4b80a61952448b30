import { exitCodes } from "../../platform/command/index.ts";

export const workExitCode = exitCodes({
  ok: [0, "the work was saved, or fully imported"],
  partly: [1, "`open` skipped the parts that it lists and imported the rest"],
  file: [4, "a file cannot be read or written, or is not a work file"],
});
