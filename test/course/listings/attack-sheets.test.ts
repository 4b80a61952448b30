import { expect, test } from "vitest";
import { sheetsOf } from "../../../src/course/listings/attack-sheets.ts";
import type { Trace } from "../../../src/engine/sim/index.ts";
import { sheetAt } from "../../../src/figures/index.ts";
import { drawSheet } from "../../../src/figures/sheet/index.ts";
import { majority, nodes, type SheetLens } from "../../../src/protocols/core/index.ts";
import { singleDecreeSheet } from "../../../src/protocols/single-decree/index.ts";

const lens = singleDecreeSheet(majority(nodes(3))) as SheetLens<unknown>;
const at = (round: number) => ({ ballot: { round, node: 0 }, value: "drains" });
const accepted = (round: number) => ({ kind: "accepted", ...at(round) });
const votes = (node: number, round: number) => ({ kind: "send", node, to: 0, message: accepted(round) });
const hears = (from: number, round: number) => ({ kind: "deliver", node: 0, from, message: accepted(round) });
const decides = (decision: unknown) => ({ kind: "decide", node: 0, decision });

/** The sheet after each event. */
function sheetsAfter(events: readonly object[]) {
  const trace = { names: ["Bandra", "Kurla", "Andheri"], events } as unknown as Trace;
  const sheets = sheetsOf(
    trace,
    events.map((_, from) => ({ from, to: from + 1 })),
    lens,
  );
  return events.map((_, index) => sheetAt(sheets, index + 1));
}

const mark = { by: "Bandra", value: "drains" };

test.each([
  ["votes at two ballots", [votes(0, 1), votes(1, 2), decides(at(2))], [undefined, mark]],
  ["a quorum at its ballot", [votes(0, 1), votes(1, 1), decides(at(1))], [undefined]],
  ["a quorum at another ballot", [votes(0, 1), votes(1, 1), votes(2, 2), decides(at(2))], [undefined, mark]],
  ["a quorum that comes later", [votes(0, 1), decides(at(1)), votes(1, 1)], [mark]],
  [
    "a bare value without a quorum",
    [votes(0, 1), votes(1, 2), hears(0, 1), decides("drains")],
    [mark, undefined],
  ],
  [
    "a bare value with a quorum",
    [votes(0, 1), votes(1, 1), votes(2, 2), decides("drains")],
    [undefined, undefined],
  ],
])("sheetsOf marks a decision only if no quorum has voted for it: %s", (_, events, marks) => {
  expect(
    sheetsAfter(events)
      .at(-1)!
      .columns.map(({ falseDecision }) => falseDecision),
  ).toEqual(marks);
});

test("a false decision is drawn from its step on, also where the columns have no room for words", () => {
  const sheets = sheetsAfter([votes(0, 1), votes(1, 2), votes(2, 3), decides(at(3))]);
  for (const width of [640, 300]) {
    const drawn = sheets.map((sheet) => drawSheet(sheet, { title: "", alt: "", width, values: ["drains"] }));
    expect(drawn.map((svg) => svg.includes('class="breach"'))).toEqual([false, false, false, true]);
    expect(drawn.at(-1)).toContain("quorum");
  }
});
