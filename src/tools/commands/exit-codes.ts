import { exitCodes } from "../../platform/command/index.ts";

export const verifyExitCode = exitCodes({
  ok: [0, "held: every property holds in every state within the bounds"],
  violated: [1, "violated: the counterexample has been printed"],
  boundReached: [3, "bound reached: no violation was found before the search stopped"],
  file: [4, "a file is missing or invalid"],
  brokenStep: [
    5,
    "the protocol or a property breaks its contract: it throws, mutates its input,\n" +
      "is not deterministic, or does not terminate",
  ],
  vacuous: [
    6,
    "vacuous: no violation, but something was never checked or never happened, as the verdict explains;\n" +
      "or not decided: a step reads the clock, but the model has no `time` (add it, or use --random)",
  ],
  interrupted: [130, "interrupted; the results so far have been printed"],
});

export const newExitCode = exitCodes({
  ok: [0, "the files were written"],
  file: [4, "a file already exists or cannot be written; nothing was overwritten"],
});

export const historyExitCode = exitCodes({
  ok: [0, "linearizable"],
  violated: [1, "not linearizable: a minimal counterexample has been printed"],
  undecided: [3, "undecided: the history is too complex to check, or contains nothing to check"],
  file: [4, "the file is missing or is not a valid history; the message gives the line"],
});
