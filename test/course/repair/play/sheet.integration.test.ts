/** The opening game on the vote sheet. */
import { expect, test } from "vitest";
import {
  attackOn,
  briefingOn,
  colabasView,
  factsOf,
  finalSheet,
  sheetInPlay,
  solutionOf,
  type Position,
} from "../../../../src/course/repair/play/index.ts";
import { after, tapsAt } from "../../../../src/course/repair/play/position.ts";
import type { Sheet } from "../../../../src/figures/sheet/index.ts";
import { describeBox, footOf } from "../../../../src/figures/sheet/words.ts";
import { createRandom } from "../../../../src/protocols/core/index.ts";
import { deliver, runOf } from "../../../../src/tools/board/index.ts";
import { beats, nameOf, play, tablesBefore } from "./support.ts";

const sheetOf = (position: Position) => finalSheet(position, 0, false);
const stamped = (position: Position) =>
  new Set(sheetOf(position).columns.flatMap(({ verdict }) => verdict.values));
const inWords = (sheet: Sheet) =>
  sheet.columns.map(({ boxes }) => boxes.map((box) => describeBox(box, sheet)));

test.each(Object.entries(beats))(
  "in random games of %s, the stamps are the signatures, and a proposal is refused exactly in a hatched box",
  (name, beat) => {
    const random = createRandom(1, name);
    for (let game = 0; game < 4; game++)
      for (let position = runOf(beat.model); tapsAt(position).length > 0;) {
        const { sheet, targets } = sheetInPlay(beat, position, 1);
        const { item, row, column } = random.pick(targets);
        const next = after(position, item.tap);
        const isRefused = factsOf(next).refused.length > factsOf(position).refused.length;
        if (!nameOf(item.tap).endsWith("?"))
          expect(sheet.columns[column]!.boxes[row!]!.state).toBe(isRefused ? "closed" : "open");
        expect(stamped(next)).toEqual(new Set(factsOf(next).signed));
        position = next;
      }
  },
);

test("the stamps are the signatures under any first rule, however late the votes arrive", () => {
  for (let rule = 0; rule < 128; rule++) {
    const random = createRandom(rule);
    let position = runOf(attackOn([rule.toString(2).padStart(7, "0"), "0000"]).model);
    while (position.broken === null && position.state.inFlight.length > 0) {
      const next = random.pick(position.state.inFlight);
      position = after(position, deliver(position, next, [next.to], false));
    }
    expect(stamped(position), `rule ${rule}`).toEqual(new Set(factsOf(position).signed));
  }
});

test("round 4's question has numbers and the vote that made an answer false, but no hatching yet", () => {
  const end = play(beats["4b"]!, "K1? K1 B1").position;
  const sheet = finalSheet(briefingOn(tablesBefore(4), end).position, 0, true);
  expect(inWords(sheet)[0]).toEqual([
    "answered, voted for drains",
    "answered and reported #2, unheard, voted for drains (after answering #2)",
    "answered",
  ]);
});

test("a voter that follows its last caller turns back when the old question arrives", () => {
  const kurlaInFirstColumn = (position: Position) => sheetOf(position).columns[0]!.boxes[1]!.state;
  expect(kurlaInFirstColumn(runOf(beats["4b"]!.model))).toBe("closed");
  expect(kurlaInFirstColumn(play(beats["4b"]!, "K1?").position)).toBe("open");
});

test("a proposer that is asking shows the plan that it wants, until an answer changes its mind", () => {
  const beat = beats["Propose the plan that it has heard of."]!;
  expect(sheetOf(runOf(beat.model)).columns[1]!.proposed).toEqual(["pumps"]);
  expect(sheetOf(play(beat, "K2?").position).columns[1]!.proposed).toEqual(["drains"]);
});

test("round 5 lets the player fill either unknown box of #1, and then shows what they have ruled out", () => {
  const beat = beats["5b"]!;
  const { sheet, targets } = sheetInPlay(beat, runOf(beat.model), 0);
  expect(targets.map(({ item }) => nameOf(item.tap))).toEqual(["K1", "A1"]);
  expect(targets.map(({ row }) => sheet.columns[0]!.boxes[row!]!.state)).toEqual(["unknown", "unknown"]);
  const { position } = briefingOn(tablesBefore(5), runOf(beat.model, solutionOf(beat).flat()));
  const view = colabasView(position, true);
  expect(
    view.columns.map((column) => footOf(column, view)).map(({ main, detail }) => [main, detail]),
  ).toEqual([
    ["cannot win", "because of #2"],
    ["may have won", "only pumps"],
    ["", ""],
  ]);
});
