const unfinishedSearch: Exception = {
  because: "A corrected result: what an unfinished search has not reached yet is not vacuous.",
  differences: ["verify counter.js --max-states 3 --save-search counter.search --json: $.vacuous[] is gone"],
};

/**
 * The differences from each release that stand, with their reasons. One is allowed only if it corrects a wrong result, or if
 * two releases already disagree: then the later one stands.
 */
export const exceptions: Readonly<Record<string, readonly Exception[]>> = {
  a66399b5: [
    unfinishedSearch,
    {
      because: "0.2.0 corrected this result: a work file that was not opened whole is no success.",
      differences: ["work open partly.json --work opened: ends with 1, not 0"],
    },
    {
      because:
        "0.2.0 treats these flags as bad usage for a specification, and a command has only one exit code.",
      differences: [
        "verify message-set-paxos --replay counterexample.json: ends with 2, not 4",
        "verify message-set-paxos --explore page.html: ends with 2, not 4",
      ],
    },
    {
      because:
        "0.2.0 changed these calls together with the lab's page, which is their only client and comes from the same server.",
      differences: [
        "GET lab/api/lessons/01-sums: $.number is gone",
        "GET lab/api/lessons/01-sums: $.sessionPath is gone",
        "a save that conflicts: $.message is gone",
        "a save that conflicts: $.current.number is gone",
        "a save that conflicts: $.current.sessionPath is gone",
        "POST lab/api/recall: $ is null, not object",
        "POST lab/api/recall: $.ok is gone",
        "POST lab/api/exercises/acceptor/hints: $ is null, not object",
        ...["attempts", "best", "of", "passedAt", "hints"].map(
          (field) => `POST lab/api/exercises/acceptor/hints: $.${field} is gone`,
        ),
        "GET lab/api/course: $.lessons[].number is gone",
        "GET lab/api/course: $.kernelName is gone",
      ],
    },
    { because: "0.2.0 added this route.", differences: ["GET lab/api/notebooks: ends with 200, not 404"] },
    {
      because:
        "Since 0.2.0 each step of a plan starts the timer. The field was already a number while a timer ran.",
      differences: [
        "GET room/view: $.left is number, not null",
        "GET room/instructor/view: $.left is number, not null",
      ],
    },
  ],
  "01e32498": [
    unfinishedSearch,
    {
      because:
        "A corrected result: Canvas has one assignment for each homework, and matches a column by its title.",
      differences: ["file semester/grades/hw1/canvas.csv: column 4 is hw1, not acceptor"],
    },
  ],
  f1643c5e: [unfinishedSearch],
  "28cd3314": [unfinishedSearch],
  "509acf58": [],
  "4cf650b4": [],
};

interface Exception {
  readonly because: string;
  readonly differences: readonly string[];
}
