import type { EditableCell } from "../editable-cell.ts";

const second = '{ wants: "pumps", prepare: ["Kurla", "Andheri"], accept: ["Kurla"] },';
const third = '{ wants: "drains", prepare: ["Bandra", "Andheri"], accept: ["Bandra", "Andheri"] },';
const fourth = '{ wants: "pumps", prepare: ["Bandra", "Kurla"], accept: ["Bandra", "Kurla"] },';

export const cells: readonly EditableCell[] = [
  {
    id: "same-value-run",
    judgedBy: ["same-value-check"],
    replace: "// Add your ballots here. The third acceptor is Andheri.",
    praise: /Your run breaks the note/,
    untouched: /No value is chosen yet/,
    solution: [second, third, fourth].join("\n"),
    mistakes: [
      { code: [third, fourth].join("\n"), seen: /Only one value is chosen: drains/ },
      {
        code: `${third}\n{ wants: "pumps", prepare: ["Kurla", "Kurla"], accept: ["Bandra", "Kurla"] },`,
        seen: /no majority of promises/,
      },
      {
        code: '{ wants: "pumps", prepare: ["Kurla", "Dadar"], accept: [] },',
        seen: /Unknown acceptor: Dadar/,
      },
    ],
  },
];
