import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "lock-code",
    judgedBy: ["lock-check"],
    replace: "const commits = ({ b2, b1, b0 }: CertifiedChain) => b1; // ← fix me",
    praise: /locks and commits: correct/,
    untouched: /executes “command 2” first/,
    solution:
      "const commits = ({ b2, b1, b0 }: CertifiedChain) => b0 !== null && b0.view === b2.view - 2 ? b0 : null;",
    mistakes: [
      { code: "const commits = ({ b2, b1, b0 }: CertifiedChain) => b0;", seen: /The two branches conflict/ },
      {
        code: "const commits = ({ b2, b1, b0 }: CertifiedChain) => b0!.view === b2.view - 2 ? b0 : null;",
        seen: /commits\(.*b0: null \}\) throws/,
      },
      {
        code: "const commits = ({ b2, b1, b0 }: CertifiedChain) => null;",
        seen: /none of them is ever executed/,
      },
      {
        code: "const commits = ({ b2, b1, b0 }: CertifiedChain) => b1?.view === b2.view - 1 ? b0 : null;",
        seen: /branch 1, 3, 4/,
      },
    ],
  },
];
