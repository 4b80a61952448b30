import { expect, test } from "vitest";
import { pbftHarness } from "../../../src/course/listings/index.ts";
import { sheetAt } from "../../../src/figures/index.ts";
import { describeSheet, drawSheet, layOutSheet } from "../../../src/figures/sheet/index.ts";
import { redMarksIn, Replica } from "../../figures/sheet/pbft/runs.ts";

const { playback } = await pbftHarness.strike(Replica, "H");

function attackOn(letter: string) {
  const { listing, values } = playback.strikes!.find((strike) => strike.letter === letter)!.attack;
  const sheets = listing!.sheets!.frames.map((_, step) => sheetAt(listing!.sheets!, step));
  const last = sheets.at(-1)!;
  const svg = drawSheet(last, { title: "", alt: "", width: 780, values }).replace(/<style>.*<\/style>/s, "");
  return { sheets, last, svg, turn: listing!.turn! };
}

test.each([
  ["A", ["Bandra, view 0: voted twice"]],
  ["B", ["Kurla, view 0: voted twice"]],
  ["C", ["Bandra, view 1: voted on 0 reports", "Andheri, view 1: voted on 0 reports"]],
  ["D", ["Bandra, view 1: ignored certificate", "Andheri, view 1: ignored certificate"]],
  ["E", ["Andheri, view 0: had left view 0"]],
  ["F", ["Kurla, view 0: had only 1 prepare", "Andheri, view 0: had only 1 prepare"]],
  ["G", ["Bandra, view 1: omitted certificate"]],
  ["H", ["Dadar, view 0: received only 1 commit", "Bandra, view 1: received only 1 commit"]],
])(
  "the attack on PBFT without line %s ends with its own red mark, and has none before the line matters",
  (letter, marks) => {
    const { sheets, last, svg, turn } = attackOn(letter);
    expect(redMarksIn(last)).toEqual(marks);
    expect(svg).toContain(marks[0]!.split(": ")[1]);
    expect(sheets.slice(0, turn).flatMap(redMarksIn)).toEqual([]);
  },
);

test.each("ABCDEFGH".split(""))(
  "no box moves while the attack without line %s is played on a phone",
  (letter) => {
    const frames = attackOn(letter).sheets.map((sheet) => {
      const { shown, height, frameOf } = layOutSheet(sheet, 330, true);
      return { height, boxes: shown.map((column) => frameOf(3, column)) };
    });
    expect(frames).toEqual(frames.map(() => frames[0]));
  },
);

test("a step is marked in the box of the replica that takes it, and a column shows no value before it is proposed", () => {
  const { columns } = attackOn("H").sheets[2]!;
  expect(columns.map(({ boxes }) => boxes.findIndex(({ isNew }) => isNew))).toEqual([3, -1]);
  expect(columns.map(({ proposed }) => proposed)).toEqual([["drains"], []]);
});

test("an execution is stamped only if it had a quorum of commits", () => {
  expect(attackOn("G").svg.match(/EXECUTED/g)).toHaveLength(2);
  expect(attackOn("H").svg).not.toMatch(/EXECUTED|class="won/);
  expect(attackOn("H").svg).toContain("on too few commits");
});

test("a certificate that was ignored ends in a cross, and the text alternative says so", () => {
  const { last, svg } = attackOn("D");
  expect(svg).toContain('class="cross"');
  expect(svg).not.toContain("l6 6l-6 6");
  expect(describeSheet(last).join("\n")).toMatchInlineSnapshot(`
    "A quorum is 3 of 4. Kurla is a liar.
    View 0 of Bandra, for drains. Bandra and Dadar: prepare, commit; Kurla: prepare to Bandra and Dadar, commit to Dadar; Andheri: prepare, may not commit. Executed by Dadar.
    View 1 of Kurla, for pumps. Bandra: view-change with a certificate for drains in view 0 (not adopted), prepare, commit; Kurla: view-change, prepare to Bandra and Andheri, commit to Andheri; Andheri: view-change, prepare, commit; Dadar: empty. Executed by Andheri.
    A rule is broken: Bandra and Andheri voted for pumps in view 1, although the pre-prepare enclosed a certificate for drains in view 0."
  `);
});
