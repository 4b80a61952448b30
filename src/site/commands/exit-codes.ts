import { exitCodes } from "../../platform/command/index.ts";

export const siteExitCode = exitCodes({
  ok: [0, "the site was written"],
  file: [4, "a file or folder cannot be read or written"],
});
