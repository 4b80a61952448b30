import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "may-send",
    judgedBy: ["may-send-check"],
    replace: "return waiting >= size; // ← fix me",
    praise: /maySend is right/,
    untouched: /The leader is idle and the window has room/,
    solution: "return underWay < window && (waiting >= size || !isBusy);",
    mistakes: [
      { code: "return underWay < window;", seen: /The leader is busy/ },
      { code: "return underWay === 0 && (waiting >= size || !isBusy);", seen: /underWay: 1.*\n.*is idle/ },
      { code: "return underWay < window && !isBusy;", seen: /The batch is full/ },
      { code: "return underWay < window && (waiting === size || !isBusy);", seen: /waiting: 9/ },
      { code: "return underWay <= window && (waiting >= size || !isBusy);", seen: /The window is full/ },
      { code: "return waiting >= size || (underWay < window && !isBusy);", seen: /The window is full/ },
      { code: "underWay < window && (waiting >= size || !isBusy);", seen: /returns undefined/ },
    ],
  },
];
