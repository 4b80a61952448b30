import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "lease-code",
    judgedBy: ["lease-check"],
    replace: "return answeredAt + patience; // ← fix me",
    praise: /correct: leaseUntil is safe/,
    untouched: /depends on answeredAt/,
    solution: "return sentAt + Math.floor((patience * (1 - drift)) / (1 + drift));",
    mistakes: [
      { code: "return sentAt + patience;", seen: /0\.05\) is 1200000\. Too late/ },
      { code: "return sentAt + patience * (1 - drift);", seen: /Too late/ },
      { code: "return answeredAt + (patience * (1 - drift)) / (1 + drift);", seen: /depends on answeredAt/ },
      { code: "return (patience * (1 - drift)) / (1 + drift);", seen: /could be longer/ },
      { code: "return sentAt + patience * (1 - 2 * drift);", seen: /could be longer/ },
    ],
  },
];
