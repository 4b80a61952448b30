/** Exit codes that every command shares. */
export const exitCode = { ok: 0, badUsage: 2, bug: 70, interrupted: 130 } as const;

/** By name: the code, and its line in the help unless another name with the same code has it. */
type Table = Readonly<Record<string, readonly [code: number, meaning?: string]>>;

type Codes<T extends Table> = typeof exitCode & { readonly [Name in keyof T]: T[Name][0] } & {
  /** The list of the codes for the end of the command's help. */
  readonly inHelp: string;
};

function codes<const T extends Table>(table: T, heading = "Exit codes"): Codes<T> {
  const entries = Object.entries<Table[string]>(table);
  const lines = [...entries.map(([, entry]) => entry), [exitCode.badUsage, "bad usage"] as const]
    .filter(([, meaning]) => meaning !== undefined)
    .sort(([a], [b]) => a - b)
    .map(([code, meaning = ""]) => `${String(code).padStart(5)}  ${meaning.replaceAll("\n", "\n       ")}`);
  const own = Object.fromEntries(entries.map(([name, [code]]) => [name, code]));
  return { ...exitCode, ...own, inHelp: `\n${heading}:\n${lines.join("\n")}` } as unknown as Codes<T>;
}

export const runExitCode = codes(
  {
    ok: [0, "every cell of every notebook ran"],
    cellFailed: [1, "a cell failed, or a text does not agree with its run (--facts)"],
    untrue: [1],
    file: [3, "a file is missing or cannot be read or written"],
    notANotebook: [4, "a file is not a valid notebook of format 4"],
    noKernel: [5, "there is no such kernel"],
    kernelDied: [6, "the kernel did not start, or died"],
    timedOut: [7, "a cell took longer than --timeout"],
    nothingToRun: [8, "nothing ran: no notebook has a cell with code"],
    interrupted: [130, "interrupted"],
  },
  "Exit codes (of several failures, the first)",
);

/** Of `paxoslab check`, and of `paxoslab learn`, which checks too. */
export const checkExitCode = codes({
  ok: [0, "the solution passes"],
  notPassed: [1, "it does not pass"],
  noFile: [3, "there is no such file"],
});

export const gradeExitCode = codes({
  ok: [0, "everything was graded, whatever the grades are"],
  notJudged: [1, "some submissions could not be judged, for a reason that is not theirs: grade again"],
  file: [3, "a file or folder is missing, or cannot be written"],
  weak: [4, "this machine cannot isolate submissions well enough"],
  look: [
    5,
    "graded, but look at what is listed: a file that cannot be read, or an owner, time or adjustment in doubt",
  ],
  interrupted: [130, "interrupted"],
});

export const verifyExitCode = codes({
  ok: [0, "held: every property holds in every state within the bounds"],
  violated: [1, "violated: the counterexample has been printed"],
  boundReached: [3, "bound reached: nothing was wrong so far"],
  file: [4, "a file is missing, or is not what it should be"],
  brokenStep: [
    5,
    "the code of the protocol or of a property breaks its contract: it throws, changes its input,\n" +
      "is not deterministic, or never ends",
  ],
  vacuous: [
    6,
    "vacuous: nothing was wrong, but something was never asked or never happened; the verdict says what.\n" +
      "Or not decided: what a step does depends on its clock, and a search does not move clocks; try --random",
  ],
  interrupted: [130, "interrupted; what was found so far has been printed"],
});

export const newExitCode = codes({
  ok: [0, "the files were written"],
  file: [4, "a file is there already, or cannot be written; nothing was overwritten"],
});

export const siteExitCode = codes({
  ok: [0, "the site was written"],
  file: [4, "a file or folder cannot be read or written"],
});

export const workExitCode = codes({
  ok: [0, "the work was saved, or all of it was opened"],
  partly: [1, "`open` has refused some parts, which it names; the rest was opened"],
  file: [4, "a file cannot be read or written, or holds no work"],
});

export const experimentExitCode = codes({
  ok: [0, "every run was done"],
  runFailed: [1, "runs failed; the others are in the result"],
  file: [4, "a file is missing, cannot be written, or is not what it should be"],
  interrupted: [
    130,
    "interrupted; what was done is in the result and in the cache, and the same command goes on from there",
  ],
});

export const clusterExitCode = codes({
  ok: [0, "every answer was right, and no acknowledged write was lost"],
  violated: [1, "not linearizable: the shortest part that shows it has been printed"],
  undecided: [
    3,
    "undecided: nobody answered at the end, the history is too hard to judge, or no fault struck that could\n" +
      "have undone a write",
  ],
  file: [4, "a file is missing, cannot be written, or is not what it should be"],
  brokenStep: [5, "the protocol's code has thrown, or a server has ended by itself"],
  interrupted: [130, "interrupted; all processes have ended"],
});

export const historyExitCode = codes({
  ok: [0, "linearizable"],
  violated: [1, "not linearizable: the shortest part that shows it has been printed"],
  undecided: [3, "undecided: the history is too hard to judge, or holds nothing that could be wrong"],
  file: [4, "the file is missing, or is no history; the message names the line"],
});

export const workshopExitCode = codes({
  ok: [0, "the workshop has ended"],
  cannotStart: [3, "it cannot start, or a file cannot be read or written"],
});

export const doctorExitCode = codes({
  ok: [0, "submissions are well isolated"],
  weak: [1, "only weak isolation is possible"],
});
