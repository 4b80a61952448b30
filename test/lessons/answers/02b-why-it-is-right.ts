import type { EditableCell } from "../editable-cell.ts";

const noQuorum = (condition: string): string => `!s.quorums.some((q) => q.every((a) => ${condition}));`;

export const cells: readonly EditableCell[] = [
  {
    id: "induction-clauses",
    judgedBy: ["induction-clauses"],
    replace: `${noQuorum("s.voted(a, b, v)")} // ← fix me`,
    praise: /The invariant is inductive[^]*3 acceptors, 3 ballots and 2 values/,
    // The lesson describes this counterexample.
    untouched: /True, but not inductive[^]*proposed +pumps +drains[^]*votes for pumps at ballot 2/,
    solution: noQuorum("s.voted(a, b, v) || s.promised(a) <= b"),
    mistakes: [
      {
        code: noQuorum("s.voted(a, b, v) || s.promised(a) < b"),
        seen: /not inductive[^]*breaks “proposalsAreSafe”/,
      },
      { code: noQuorum("s.promised(a) <= b"), seen: /not inductive[^]*breaks “agreement”/ },
      { code: "!s.acceptors.some((a) => s.voted(a, b, v));", seen: /fails after this run/ },
      { code: "false;", seen: /fails after this run/ },
      { code: noQuorum("s.voted(a, b - 1, v)"), seen: /passes 0 as the ballot/ },
    ],
  },
];
