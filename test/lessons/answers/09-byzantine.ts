import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "exercise-quorum-code",
    judgedBy: ["exercise-quorum-check"],
    replace: "return Math.floor(count / 3); // ← fix me",
    praise: /mayLie and smallestQuorum: correct/,
    untouched: /mayLie\(3\) is 1/,
    solution: "return Math.floor((count - 1) / 3);",
    mistakes: [
      { code: "return Math.floor((count - 1) / 2);", seen: /mayLie\(3\) is 1/ },
      { code: "return (count - 1) / 3;", seen: /is 0\.33/ },
      { code: "return Math.floor(count / 4);", seen: /mayLie\(7\) is 1/ },
    ],
  },
  {
    id: "exercise-quorum-code",
    judgedBy: ["exercise-quorum-check"],
    replace: "return Math.floor(count / 2) + 1; // ← fix me",
    praise: /mayLie and smallestQuorum: correct/,
    untouched: /need not share/,
    solution: "return Math.floor((count + faults) / 2) + 1;",
    mistakes: [
      { code: "return 2 * faults + 1;", seen: /need not share/ },
      { code: "return count - faults;", seen: /no larger than needed/ },
      { code: "return Math.ceil((count + faults) / 2);", seen: /need not share/ },
    ],
  },
  {
    id: "exercise-backup-code",
    judgedBy: ["exercise-backup-check"],
    replace: "return votes.length >= 2 * faults; // ← fix me: whose votes, and for what?",
    praise: /hasPrepared: correct/,
    untouched: /fewer than 2f matching prepares/,
    solution:
      "const matching = votes.filter((vote) => vote.digest === digest && vote.replica !== primary);\nreturn new Set(matching.map((vote) => vote.replica)).size >= 2 * faults;",
    mistakes: [
      {
        code: "const matching = votes.filter((vote) => vote.digest === digest);\nreturn new Set(matching.map((vote) => vote.replica)).size >= 2 * faults;",
        seen: /primary is replica 0, .* prepares from replicas 1, 0\./,
      },
      {
        code: "return votes.filter((vote) => vote.digest === digest && vote.replica !== primary).length >= 2 * faults;",
        seen: /prepares from replicas 1, 1\./,
      },
      {
        code: "const matching = votes.filter((vote) => vote.digest === digest && vote.replica !== primary);\nreturn new Set(matching.map((vote) => vote.replica)).size > 2 * faults;",
        seen: /hasPrepared returns false/,
      },
    ],
  },
];
