import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "step-back",
    judgedBy: ["step-back-check"],
    replace: "return { min: wait, max: wait }; // ← fix me",
    praise: /stepBack: correct/,
    untouched: /ends every duel/,
    solution: "return { min: 0, max: wait };",
    mistakes: [
      { code: "return { min: wait, max: 2 * wait };", seen: /exceeds the cap/ },
      { code: "return { min: 0, max: roundTrip };", seen: /exceeds the cap/ },
      { code: "return { min: 0, max: cap };", seen: /rival crashes/ },
      { code: "return { min: wait / 2, max: wait };", seen: /whole microseconds/ },
    ],
  },
];
