import { exitCodes } from "../../platform/command/index.ts";

export const clusterExitCode = exitCodes({
  ok: [0, "linearizable, and no acknowledged write was lost"],
  violated: [1, "not linearizable: a minimal counterexample has been printed"],
  undecided: [
    3,
    "undecided: commands were never answered, the history is too complex to check, or no fault was injected\n" +
      "that could have undone a write",
  ],
  file: [4, "a file is missing or invalid, or cannot be written"],
  brokenStep: [5, "the protocol threw an exception, or a server exited unexpectedly"],
  interrupted: [130, "interrupted; all processes have been stopped"],
});
