import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "exercise-ballots-code",
    judgedBy: ["exercise-ballots-judged"],
    replace: "return `${a.round}_${a.node}` > `${b.round}_${b.node}`; // ← fix me",
    judgedFunction: "isHigher",
    praise: /isHigher: correct/,
    untouched: /isHigher\(10:0, 9:0\) must be true/,
    solution: "return a.round > b.round || (a.round === b.round && a.node > b.node);",
    mistakes: [
      { code: "return a.round > b.round;", seen: /isHigher\(3:10, 3:9\) must be true/ },
      { code: "return a.round > b.round || a.node > b.node;", seen: /Rounds count first/ },
      {
        code: "return a.round * 10 + a.node > b.round * 10 + b.node;",
        seen: /isHigher\(2:0, 1:226\) must be true/,
      },
      {
        code: "return a.round > b.round || (a.round === b.round && a.node >= b.node);",
        seen: /No ballot is higher than itself/,
      },
    ],
  },
];
