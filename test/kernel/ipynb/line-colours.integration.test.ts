import { expect, test } from "vitest";
import { timeToDecide } from "../../../src/figures/index.ts";
import { parseNotebook } from "../../../src/kernel/ipynb/index.ts";
import { changedColours } from "./line-colours.ts";

const times = { "at once": [2, 3], doubling: [1, 2] };
const later = { doubling: [1, 2], "your rule": [1, 3] };

test("changedColours detects a series whose colour differs between two charts", () => {
  expect(changedColours(lessonWith(timeToDecide(times), timeToDecide(later)))).toEqual({
    doubling: ["#D55E00", "#0072B2"],
  });
  const same = timeToDecide(later, { sameColoursAs: Object.keys(times) });
  expect(changedColours(lessonWith(timeToDecide(times), same))).toEqual({});
});

function lessonWith(...charts: readonly object[]): ReturnType<typeof parseNotebook> {
  const outputs = charts.map((chart) => ({
    output_type: "display_data",
    data: { "application/vnd.plotly.v1+json": chart },
    metadata: {},
  }));
  const cell = { id: "charts", cell_type: "code", source: "", metadata: {}, execution_count: 1, outputs };
  return parseNotebook(
    JSON.stringify({ cells: [cell], metadata: {}, nbformat: 4, nbformat_minor: 5 }),
    "a lesson",
  );
}
