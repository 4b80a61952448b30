import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "may-commit",
    judgedBy: ["may-commit-check"],
    replace: "return agreed; // ← fix me: see figure 8",
    praise: /commitUpTo is right/,
    untouched: /gives 2, not 0: index 2 is of an earlier term/,
    solution: "return terms[agreed - 1] === currentTerm ? agreed : 0;",
    mistakes: [
      {
        code: "return terms[agreed] === currentTerm ? agreed : 0;",
        seen: /gives 0, not 3: index 3 is of the leader's own term/,
      },
      {
        code: "return terms.lastIndexOf(currentTerm) + 1;",
        seen: /gives 3, not 2: a majority has index 2, but not index 3/,
      },
      {
        code: "return terms.includes(currentTerm) ? agreed : 0;",
        seen: /gives 2, not 0: index 2 is of an earlier term/,
      },
      {
        code: "return terms[agreed - 1] === currentTerm ? terms.indexOf(currentTerm) + 1 : 0;",
        seen: /gives 2, not 3: a majority has both entries/,
      },
      { code: "return terms[agreed - 1] === terms.at(-1) ? agreed : 0;", seen: /no entry of its own term/ },
      { code: "return terms[agreed - 1] === currentTerm;", seen: /gives true, not 3/ },
    ],
  },
];
