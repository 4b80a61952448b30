import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "own-property",
    judgedBy: ["own-property-check"],
    replace: "false; // ← fix me",
    praise:
      /isBroken is correct[^]*Violated: promises are kept[^]*fails after \d+ steps, whereas choosing two values takes \d+/,
    untouched: /a vote at 1:0 is too low/,
    solution: "isAbove(promised, vote);",
    mistakes: [
      { code: "isAbove(vote, promised);", seen: /promise for 1:0, a vote at 1:1 is allowed/ },
      { code: "!isAbove(vote, promised);", seen: /promise for 1:0, a vote at 1:0 is allowed/ },
      { code: "promised.round > vote.round;", seen: /promise for 1:1, a vote at 1:0 is too low/ },
      { code: "promised > vote;", seen: /isBroken must be true/ },
    ],
  },
];
