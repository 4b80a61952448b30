import type { EditableCell } from "../editable-cell.ts";

const place = { id: "members-code", judgedBy: ["members-check"], praise: /Both are correct/ };

export const cells: readonly EditableCell[] = [
  {
    ...place,
    replace: "return chosenIn + 1; // ← fix me",
    untouched: /firstSlotOf\(4, 8\) gives 5, not 12/,
    solution: "return chosenIn + window;",
    mistakes: [
      { code: "return chosenIn + window + 1;", seen: /firstSlotOf\(4, 1\) gives 6, not 5/ },
      { code: "return chosenIn + window - 1;", seen: /firstSlotOf\(4, 8\) gives 11, not 12/ },
      { code: "return window;", seen: /firstSlotOf\(4, 8\) gives 8, not 12/ },
    ],
  },
  {
    ...place,
    replace: "return true; // ← and me",
    untouched: /mayPropose.* gives true, not false: node 2 is not a member/,
    solution: "return 2 * members.filter((node) => promises.includes(node)).length > members.length;",
    mistakes: [
      { code: "return 2 * promises.length > members.length;", seen: /node 2 is not a member/ },
      {
        code: "return 2 * members.filter((node) => promises.includes(node)).length >= members.length;",
        seen: /half is not a majority/,
      },
      { code: "return members.every((node) => promises.includes(node));", seen: /two of three are enough/ },
      {
        code: "return promises.filter((node) => members.includes(node)).length >= 2;",
        seen: /the only member has promised/,
      },
    ],
  },
];
