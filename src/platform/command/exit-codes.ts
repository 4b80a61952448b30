/** Exit codes that every command shares. */
export const exitCode = { ok: 0, badUsage: 2, bug: 70, interrupted: 130 } as const;

/**
 * Maps the name of each outcome to its exit code and its description in the help. If two outcomes share a code, only one of
 * them has a description.
 */
type Table = Readonly<Record<string, readonly [code: number, meaning?: string]>>;

type Codes<T extends Table> = typeof exitCode & { readonly [Name in keyof T]: T[Name][0] } & {
  /** The list of exit codes that ends the command's help. */
  readonly inHelp: string;
};

function codes<const T extends Table>(table: T, heading = "Exit codes"): Codes<T> {
  const entries = Object.entries<Table[string]>(table);
  const lines = [
    ...entries.map(([, entry]) => entry),
    [exitCode.badUsage, "invalid arguments or options"] as const,
  ]
    .filter(([, meaning]) => meaning !== undefined)
    .sort(([a], [b]) => a - b)
    .map(([code, meaning = ""]) => `${String(code).padStart(5)}  ${meaning.replaceAll("\n", "\n       ")}`);
  const own = Object.fromEntries(entries.map(([name, [code]]) => [name, code]));
  return { ...exitCode, ...own, inHelp: `\n${heading}:\n${lines.join("\n")}` } as unknown as Codes<T>;
}

export const runExitCode = codes(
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

export const jupyterExitCode = codes({
  ok: [0, "JupyterLab was shut down; if it fails, its own exit code is passed on"],
  cannotStart: [3, "JupyterLab or the kernel is missing, or the work folder cannot be written"],
});

/** Shared by `paxoslab check` and `paxoslab learn`. */
export const checkExitCode = codes({
  ok: [0, "the solution passes"],
  notPassed: [1, "the solution does not pass"],
  noFile: [3, "the file was not found"],
});

export const gradeExitCode = codes({
  ok: [0, "all submissions were graded, whatever their scores"],
  notJudged: [
    1,
    "the grader failed on the listed submissions; run it again, or set their points in the course file",
  ],
  file: [3, "a file or folder is missing or cannot be written"],
  weak: [4, "this machine cannot isolate submissions securely"],
  look: [
    5,
    "graded, but the listed items need review: a file that is unreadable, unused or unchecked, or a doubtful owner, time or adjustment",
  ],
  interrupted: [130, "interrupted"],
});

export const semesterInitExitCode = codes({
  ok: [0, "the course file and the folders were created"],
  file: [3, "the course file already exists or cannot be written"],
});

export const forgetExitCode = codes({
  ok: [0, "the files were listed or, with --yes, deleted"],
  file: [3, "the folder is missing, or a file cannot be read or deleted"],
});

export const verifyExitCode = codes({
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

export const newExitCode = codes({
  ok: [0, "the files were written"],
  file: [4, "a file already exists or cannot be written; nothing was overwritten"],
});

export const examExitCode = codes({
  ok: [0, "the papers and the key were written"],
  file: [4, "a file already exists or cannot be written; nothing was overwritten"],
  bug: [70, "a key could not be confirmed, or no question was found; nothing was written"],
});

export const siteExitCode = codes({
  ok: [0, "the site was written"],
  file: [4, "a file or folder cannot be read or written"],
});

export const workExitCode = codes({
  ok: [0, "the work was saved, or fully imported"],
  partly: [1, "`open` skipped the parts that it lists and imported the rest"],
  file: [4, "a file cannot be read or written, or is not a work file"],
});

export const experimentExitCode = codes({
  ok: [0, "all runs completed"],
  runFailed: [1, "some runs failed; the result contains the others"],
  file: [4, "a file is missing or invalid, or cannot be written"],
  interrupted: [
    130,
    "interrupted; completed runs are in the result and the cache, and the same command resumes",
  ],
});

export const clusterExitCode = codes({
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

export const historyExitCode = codes({
  ok: [0, "linearizable"],
  violated: [1, "not linearizable: a minimal counterexample has been printed"],
  undecided: [3, "undecided: the history is too complex to check, or contains nothing to check"],
  file: [4, "the file is missing or is not a valid history; the message gives the line"],
});

export const workshopExitCode = codes({
  ok: [0, "the workshop has ended"],
  cannotStart: [3, "the workshop cannot start, or a file cannot be read or written"],
});

export const doctorExitCode = codes({
  ok: [0, "submissions can be isolated securely"],
  weak: [1, "only weak isolation is available"],
});
