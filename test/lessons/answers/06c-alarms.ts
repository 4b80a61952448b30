import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "should-wake",
    judgedBy: ["should-wake-check"],
    replace: "return reports.some((heard) => heard !== null && heard <= quorum); // Change this line.",
    praise: /shouldWake is right/,
    untouched: /One replica is cut off/,
    solution: "return reports.filter((heard) => heard !== null && heard > quorum).length < 2;",
    mistakes: [
      {
        code: "return !reports.some((heard) => heard !== null && heard >= quorum);",
        seen: /Two replicas have crashed/,
      },
      { code: "return reports.filter((heard) => heard !== null).length <= quorum;", seen: /is partitioned/ },
      { code: "return reports.includes(quorum);", seen: /No part of the cluster has a quorum/ },
      {
        code: "return reports.filter((heard) => (heard ?? 0) > quorum).length <= quorum;",
        seen: /reports were lost/,
      },
      {
        code: "return !reports.some((heard) => heard !== null && heard > quorum);",
        seen: /reach only the first replica/,
      },
      {
        code: "return reports.filter((heard) => heard !== null && heard > 3).length < 2;",
        seen: /Four of seven/,
      },
    ],
  },
];
