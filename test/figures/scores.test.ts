import { expect, it } from "vitest";
import { scoresChart, scoresTable, tableText, type Scores } from "../../src/figures/index.ts";

const scores: Scores = {
  systems: ["Your store", "Raft"],
  measures: [
    { name: "Latency (ms)", digits: 1, values: [8, 16] },
    { name: "Messages per second when idle", digits: 0, values: [0, 0] },
  ],
};

it("scoresChart scales each panel to its longest bar, and labels the bars with their values", () => {
  const { data, layout } = scoresChart(scores);
  expect(data).toMatchObject([{ x: [0.5, 1] }, { x: [0, 0] }]);
  expect(layout.annotations?.slice(0, 3)).toMatchObject([
    { text: "<b>Latency (ms)</b>" },
    { text: "<b>8.0</b>", x: 0.5 },
    { text: "16.0", x: 1 },
  ]);
});

it("scoresTable has a row per measure and a column per store", () => {
  expect(tableText(scoresTable(scores))).toMatchInlineSnapshot(`
    "Scores (lower is better)
    Measure                        Your store  Raft
    ─────────────────────────────  ──────────  ────
    Latency (ms)                          8.0  16.0
    Messages per second when idle           0     0"
  `);
});
