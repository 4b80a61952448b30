import { expect, test } from "vitest";
import type { Move, Playback } from "../../../src/figures/index.ts";
import { describeCard, planRows, rowsAt } from "../../../src/figures/stage/index.ts";
import { drawReport } from "../../../src/figures/stage/report-card.ts";

const vote = (text: string) => ({ text, term: "1:0" });
const promise = (...log: (ReturnType<typeof vote> | null)[]) => ({
  text: "promise",
  face: { word: "promise", glyphs: [{ log, firstIndex: 2, isZeroBased: true }] },
});

/** Dadar's local view, in which Kurla and Colaba report their votes and Bandra is silent. */
const playback = {
  lanes: ["Bandra", "Kurla", "Colaba", "Dadar"],
  you: 3,
  isFog: true,
  values: [],
  beginning: [0, 0, 0, 0],
  cards: [{ isUp: true, role: "", disk: [], memory: [] }],
  letters: [promise(vote("pay 80"), null, vote("pay 150")), promise(vote("pay 80"))],
} as unknown as Playback;
const moves = [
  { lane: 3, hears: { from: 1, letter: 0 } },
  { lane: 3, hears: { from: 2, letter: 1 } },
  { lane: 3, kind: "crash" },
] as unknown as Move[];

test("a report gives its sender a row once it has arrived, and is forgotten in a crash", () => {
  const shownAt = (step: number) => rowsAt(playback, moves, step).map((row) => [row.lane, describeCard(row)]);
  expect([0, 1, 3].map(shownAt)).toEqual([
    [[3, "you"]],
    [
      [1, "its promise reported entry 2 pay 80 from 1:0, entry 4 pay 150 from 1:0"],
      [3, "you"],
    ],
    [[3, "you"]],
  ]);
});

test("a shorter report has the same columns, and the silent node has no row", () => {
  const [, colaba] = rowsAt(playback, moves, 2).filter((row) => "report" in row);
  const svg = drawReport(colaba!.report, 300, playback);
  expect(svg.match(/slot \d|pay \d+|no vote/g)).toEqual([
    "slot 2",
    "pay 80",
    "slot 3",
    "no vote",
    "slot 4",
    "no vote",
  ]);
  expect(planRows(playback, moves).map(({ lane }) => lane)).toEqual([1, 2, 3]);
});
