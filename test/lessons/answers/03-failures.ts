import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "must-write",
    judgedBy: ["must-write-check"],
    replace: "return after.accepted !== before.accepted; // ← fix me",
    praise: /mustWrite: correct/,
    untouched: /mustWrite\(.*\) must be true[^]*relies on this promise/,
    solution: "return after.accepted !== before.accepted || after.promised !== before.promised;",
    mistakes: [
      {
        code: "return after.promised !== before.promised;",
        seen: /mustWrite\(.*\) must be true[^]*This vote/,
      },
      {
        code: "return after.accepted !== before.accepted && after.promised !== before.promised;",
        seen: /mustWrite\(.*\) must be true[^]*relies on this promise/,
      },
      { code: "return true;", seen: /mustWrite\(.*\) must be false/ },
    ],
  },
];
