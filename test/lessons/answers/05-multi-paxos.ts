import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "propose-in",
    judgedBy: ["propose-in-check"],
    replace: 'return "no-op"; // ← fix me',
    praise: /proposeIn: correct/,
    untouched: /highest reported ballot/,
    solution: `const here = reports.filter((report) => report.slot === slot);
      here.sort((a, b) => compareBallots(b.ballot, a.ballot));
      return here[0]?.payment ?? "no-op";`,
    mistakes: [
      {
        code: 'return reports.find((report) => report.slot === slot)?.payment ?? "no-op";',
        seen: /highest reported ballot/,
      },
      {
        code: 'return [...reports].sort((a, b) => compareBallots(b.ballot, a.ballot))[0]?.payment ?? "no-op";',
        seen: /highest reported ballot/,
      },
      {
        code: "return reports.filter((report) => report.slot === slot).sort((a, b) => compareBallots(b.ballot, a.ballot))[0]!.payment;",
        seen: /fills every gap/,
      },
    ],
  },
  {
    id: "may-execute",
    judgedBy: ["may-execute-check"],
    replace: "return true; // ← fix me",
    praise: /mayExecute: correct/,
    untouched: /executes a command once/,
    solution: "return last === null || sequence > last;",
    mistakes: [
      { code: "return sequence !== last;", seen: /executes a command once/ },
      { code: "return last === null || sequence >= last;", seen: /executes a command once/ },
      { code: "return !last || sequence > last;", seen: /executes a command once/ },
      { code: "return sequence > (last ?? 0);", seen: /executes the commands of a slot/ },
    ],
  },
];
