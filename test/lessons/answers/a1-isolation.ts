import type { EditableCell } from "../editable-cell.ts";

const writeSkew = /which is write skew/;

export const cells: readonly EditableCell[] = [
  {
    id: "database-code",
    judgedBy: ["database-verdict"],
    replace: "const checked: Account[] = [writes];",
    praise: /mayCommit is right/,
    untouched: writeSkew,
    solution: "const checked: Account[] = reads;",
    mistakes: [
      { code: "const checked: Account[] = [];", seen: writeSkew },
      { code: 'const checked: Account[] = ["drains"];', seen: writeSkew },
      { code: 'const checked: Account[] = ["pumps"];', seen: writeSkew },
      { code: "const checked = reads.filter((account) => account !== writes);", seen: /a lost update/ },
      {
        code: "const checked = reads; if (checked.length > 0) return false;",
        seen: /although it runs alone/,
      },
    ],
  },
];
