import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "may-retry",
    judgedBy: ["may-retry-check"],
    replace: "return true; // ← fix me",
    praise: /Every run decides/,
    untouched: /Both stay up, and this run never decides[^]*lets both retry[^]*\d+ ballots got no vote/,
    solution: "return self === Math.min(...alive);",
    mistakes: [
      {
        code: "return false;",
        seen: /Kurla crashes, and this run never decides.\s+Your rule does not let Bandra retry/,
      },
      {
        code: "return alive.length === 1;",
        seen: /A third proposer has pre-empted both and crashed, and this run never decides.\s+Your rule does not let Bandra or Kurla retry/,
      },
      {
        code: "return self === 0;",
        seen: /Bandra crashes, and this run never decides.\s+Your rule does not let Kurla retry/,
      },
      { code: "return alive.includes(self);", seen: /Both stay up, and this run never decides/ },
    ],
  },
];
