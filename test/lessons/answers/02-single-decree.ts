import type { EditableCell } from "../editable-cell.ts";

const firstBy = (order: string): string =>
  `return reports.flatMap((one) => one ?? []).sort((a, b) => ${order})[0]?.value ?? own;`;

export const cells: readonly EditableCell[] = [
  {
    id: "value-to-propose",
    judgedBy: ["value-to-propose-check"],
    replace: "return own; // ← fix me",
    judgedFunction: "valueToPropose",
    praise: /valueToPropose: correct/,
    untouched: /The reported value may already be chosen/,
    solution: `let highest: Report = null;
      for (const report of reports) {
        if (report === null) continue;
        if (highest === null || compareBallots(report.ballot, highest.ballot) > 0) highest = report;
      }
      return highest === null ? own : highest.value;`,
    mistakes: [
      { code: "return reports[0]?.value ?? own;", seen: /must be "pumps".\sYours is "drains"/ },
      { code: firstBy("compareBallots(a.ballot, b.ballot)"), seen: /must be "a park".\sYours is "pumps"/ },
      { code: firstBy("b.ballot.round - a.ballot.round"), seen: /must be "pumps".\sYours is "a park"/ },
      { code: "return reports.at(-1)!.value;", seen: /valueToPropose\(/ },
      // Every example has this own value, so only the exercise's runs notice.
      {
        code: firstBy("compareBallots(b.ballot, a.ballot)").replace("own", '"drains"'),
        seen: /not correct yet/,
        showsNoCall: true,
      },
    ],
  },
];
