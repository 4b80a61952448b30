import { exitCodes } from "../../platform/command/index.ts";

export const runExitCode = exitCodes(
  {
    ok: [0, "every cell of every notebook ran"],
    cellFailed: [1, "a cell failed, or the prose disagrees with the outputs (--facts)"],
    untrue: [1],
    file: [3, "a file is missing or cannot be read or written"],
    notANotebook: [4, "a file is not a valid notebook (nbformat 4)"],
    noKernel: [5, "the kernel was not found"],
    kernelDied: [6, "the kernel did not start, or died"],
    timedOut: [7, "a cell took longer than --timeout"],
    nothingToRun: [8, "nothing ran, because no notebook has a code cell"],
    interrupted: [130, "interrupted"],
  },
  "Exit codes (the first failure decides)",
);

export const jupyterExitCode = exitCodes({
  ok: [0, "JupyterLab was shut down; if it fails, its own exit code is passed on"],
  cannotStart: [3, "JupyterLab or the kernel is missing, or the work folder cannot be written"],
});
