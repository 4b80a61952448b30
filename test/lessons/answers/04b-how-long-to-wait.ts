import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "step-back",
    judgedBy: ["step-back-check"],
    replace: "return { min: 0, max: 0 }; // ← fix me",
    praise: /stepBack: correct/,
    untouched: /ends every duel/,
    solution: "return { min: 0, max: Math.min(cap, roundTrip * 2 ** (refusals - 1)) };",
    mistakes: [
      {
        code: "const wait = Math.min(cap, roundTrip * 2 ** refusals); return { min: wait, max: wait };",
        seen: /ends every duel/,
      },
      { code: "return { min: 0, max: roundTrip * 2 ** refusals };", seen: /exceeds the cap/ },
      { code: "return { min: 0, max: roundTrip };", seen: /exceeds the cap/ },
      { code: "return { min: 0, max: cap };", seen: /rival crashes/ },
      {
        code: "const wait = Math.min(cap, roundTrip * 2 ** refusals); return { min: wait / 2, max: wait };",
        seen: /whole microseconds/,
      },
    ],
  },
];
