import { describe, expect, test } from "vitest";
import { reachableFrom, solutionFrom, type Position } from "../../../../src/course/games/game.ts";
import { equivocation, hiddenCertificate } from "../../../../src/course/games/liar/rounds.ts";
import { startOf as startOfSetting } from "../../../../src/course/games/liar/taps.ts";
import { describeSheet, type PbftSheet } from "../../../../src/figures/sheet/index.ts";
import { listingIn } from "../../listings/lessons.ts";
import { tapped } from "../play.ts";

const rounds = [...equivocation().rounds, equivocation().former!.round, ...hiddenCertificate().rounds];
const startOf = (id: string) => rounds.find((round) => round.id === id)!.start;

const columnsIn = (position: Position) => (position.sheet() as PbftSheet).columns;
const redMarksIn = (position: Position) =>
  columnsIn(position).flatMap(({ boxes }) =>
    boxes.flatMap(({ brokenRules }) => brokenRules.map(({ kind }) => kind)),
  );
const disagree = (position: Position) =>
  columnsIn(position).every(({ boxes }) => boxes.some(({ hasExecuted }) => hasExecuted));

describe.each([
  { id: "three", end: "won", fewestTaps: 4, redMarks: [] },
  { id: "small-quorums", end: "won", fewestTaps: 4, redMarks: [] },
  { id: "four", end: "foiled", fewestTaps: 3, redMarks: [] },
  { id: "without-B", end: "won", fewestTaps: 6, redMarks: ["two votes"] },
  { id: "without-H", end: "won", fewestTaps: 6, redMarks: [] },
  { id: "with-H", end: "foiled", fewestTaps: 5, redMarks: [] },
])("a search of all taps in the round $id", ({ id, end, fewestTaps, redMarks }) => {
  const positions = Array.from(reachableFrom(startOf(id)), ({ position }) => position);

  test(`finds that it is ${end} in ${fewestTaps} taps, and can be completed in no other way`, () => {
    const ends = positions.flatMap(({ ending }) => (ending && ending.kind !== "lost" ? ending.kind : []));
    expect(new Set(ends)).toEqual(new Set([end]));
    expect(solutionFrom(startOf(id))).toHaveLength(fewestTaps);
  });

  test("finds a win exactly where the sheet shows both requests executed", () => {
    for (const position of positions) expect(position.ending?.kind === "won").toBe(disagree(position));
  });

  test("finds no red mark, unless line B is struck and then in every win", () => {
    expect([...new Set(positions.flatMap(redMarksIn))]).toEqual(redMarks);
    for (const position of positions.filter(disagree))
      expect([...new Set(redMarksIn(position))]).toEqual(redMarks);
  });

  test("loses nothing by merging the positions that have the same key", () => {
    const futureOf = ({ taps }: Position) => taps.map((tap) => `${tap.label} ${tap.next().key}`).join();
    const futures = new Map(positions.map((position) => [position.key, futureOf(position)]));
    for (const next of positions.flatMap(({ taps }) => taps.map((tap) => tap.next())))
      expect(futureOf(next)).toBe(futures.get(next.key));
  });

  test("finds a tap in exactly the boxes that show one", () => {
    for (const position of positions.filter(({ ending }) => ending === undefined)) {
      const shown = columnsIn(position).flatMap(({ boxes }, column) =>
        boxes.flatMap(({ offer }, row) => (offer ? `${row} ${column}` : [])),
      );
      expect(shown.sort()).toEqual(position.taps.map(({ row, column }) => `${row} ${column}`).sort());
    }
  });
});

test("against four replicas that run the whole listing, no taps of a lying primary win or leave a red mark", () => {
  const columns = ["drains", "pumps"].map((value) => ({ view: 0, value }));
  const start = startOfSetting({ n: 4, quorum: 3, liar: 0, columns, endingOf: () => undefined }, "");
  const positions = Array.from(reachableFrom(start), ({ position }) => position);
  expect(positions.filter(disagree)).toEqual([]);
  expect(positions.flatMap(redMarksIn)).toEqual([]);
  expect(positions.some((position) => describeSheet(position.sheet()).join().includes("Executed"))).toBe(
    true,
  );
});

test.each([
  ["four", "K0 K1", "Kurla refuses, because it votes for only one request in a view (line B)."],
  [
    "four",
    "K0 K0",
    "Kurla refuses, because it has seen only 2 prepares for the drains, and a quorum is 3 (line F).",
  ],
  [
    "with-H",
    "A1 A1",
    "Andheri refuses, because a new view needs 3 reports, counting yours, and too few replicas have timed out (line C).",
  ],
  [
    "with-H",
    "A0 A1 B1 B1",
    "Bandra refuses, because one of the reports that you need holds a certificate for another request (line D).",
  ],
  ["with-H", "A1 A0", "Andheri refuses, because it has left view 0 (line E)."],
])(
  "in the round %s, the last tap of %s is refused by a named line, and changes nothing",
  (id, taps, caption) => {
    const refused = tapped(startOf(id), taps);
    expect(refused).toMatchObject({
      caption,
      isRefusal: true,
      key: tapped(startOf(id), taps.slice(0, -3)).key,
    });
    expect(refused.ending).toBeUndefined();
  },
);

test("the trick that wins without line H harms nobody with it", () => {
  const trick = "A0 B1 D1 B1 D1 D1";
  expect(tapped(startOf("without-H"), trick).ending?.kind).toBe("won");
  expect(tapped(startOf("with-H"), `${trick} B1`).ending).toMatchObject({
    kind: "lost",
    headline: "No harm is done.",
  });
});

test("without line B, a replica that has voted for both requests can still execute the first", () => {
  expect(tapped(startOf("without-B"), "K0 A0 A1 D1 A0 D1").ending?.kind).toBe("won");
});

test("the sheet says whom the liar has told what, and closes a box before its request has been proposed", () => {
  expect(describeSheet(tapped(startOf("three"), "K0 K0").sheet())).toEqual([
    "A quorum is 2 of 3. Bandra is a liar.",
    "View 0 of Bandra, for drains. Bandra: prepare to Kurla; Kurla: prepare, execute; Andheri: empty. Executed by Kurla.",
    "View 0 of Bandra, for pumps. Bandra and Andheri: empty; Kurla: closed.",
  ]);
});

test("a struck line is quoted from the lesson's listing", () => {
  const quoted = rounds.flatMap(({ struck }) => (struck ? `${struck.letter}: ${struck.line}` : []));
  expect(quoted).toHaveLength(1);
  for (const line of quoted) expect(listingIn("09-byzantine")).toContain(line);
});
