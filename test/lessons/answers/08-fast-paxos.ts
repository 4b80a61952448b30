import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "least",
    judgedBy: ["least-check"],
    replace: "return Math.ceil((3 * count) / 4); // ← fix me: what about phase1?",
    praise: /smallestFast: correct/,
    untouched: /have no member in common/,
    solution: "return Math.floor((2 * count - phase1) / 2) + 1;",
    mistakes: [
      { code: "return Math.ceil((2 * count - phase1) / 2);", seen: /have no member in common/ },
      { code: "return count - phase1 + 1;", seen: /have no member in common/ },
      { code: "return count;", seen: /are large enough/ },
    ],
  },
  {
    id: "may",
    judgedBy: ["may-check"],
    replace: "return votes >= fast; // ← fix me",
    praise: /mayHaveWon: correct/,
    untouched: /mayHaveWon returns false/,
    solution: "return votes + (count - heard) >= fast;",
    mistakes: [
      { code: "return votes + (count - heard) > fast;", seen: /mayHaveWon returns false/ },
      { code: "return votes > 0;", seen: /mayHaveWon returns true/ },
      { code: "return votes > heard / 2;", seen: /mayHaveWon returns true/ },
    ],
  },
];
