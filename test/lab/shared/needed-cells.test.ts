import { expect, test } from "vitest";
import { fingerprints, findDependencies, findOverwritten } from "../../../src/lab/shared/needed-cells.ts";

const sources = [
  'import { show } from "paxoslab/figures";',
  "const wards = 5;",
  "function half(n: number) { const quorum = n / 2; return quorum; }",
  "const { quorum, others } = split(half(wards));",
  "type Plan = string; let unused = 1;",
  "const wards = 7;",
  "show(quorum as Plan);",
];
const cells = sources.map((source) => ({ source }));

const neededBy = (place: number): readonly number[] =>
  findDependencies(cells, cells[place]!).map((cell) => cells.indexOf(cell));

test("findDependencies returns the cells that declare the names a cell uses, transitively", () => {
  expect(neededBy(6)).toEqual([0, 1, 2, 3, 4]);
  expect(neededBy(3)).toEqual([1, 2]);
});

test("findDependencies counts a shorthand property as a use, but not a key or method name", () => {
  const short = [...cells, { source: "judge({ half, quorum: 1 })" }, { source: "judge({ half() {} })" }];
  expect(findDependencies(short, short[7]!)).toEqual([cells[2]]);
  expect(findDependencies(short, short[8]!)).toEqual([]);
});

test("findDependencies returns nothing for a self-contained cell", () => {
  expect(neededBy(5)).toEqual([]);
  expect(neededBy(2)).toEqual([]);
});

/** The cells whose fingerprints change when one of them gets another text. */
function changedBy(place: number, source: string): readonly number[] {
  const after = fingerprints(cells.with(place, { source }));
  return fingerprints(cells).flatMap((print, each) => (print === after[each] ? [] : [each]));
}

test("an edit affects the cell and its transitive dependents", () => {
  expect(changedBy(1, "const wards = 6;")).toEqual([1, 3, 6]);
  expect(changedBy(5, "const wards = 8;")).toEqual([5]);
  expect(changedBy(5, "const wards = 7;\n")).toEqual([]);
});

test("findOverwritten returns a cell whose variable another cell has since redefined", () => {
  const ran = (source: string, count: number | null) => ({ source, count });
  const [first, user, other, same] = [
    ran("const evening = storm(1);", 1),
    ran("show(evening);", 2),
    ran("const evening = calm();", 3),
    ran("const evening = storm(1);", 4),
  ] as const;
  expect(findOverwritten([first, user, other], [user])).toEqual([first]);
  expect(findOverwritten([first, user, same], [user])).toEqual([]);
  expect(findOverwritten([ran(first.source, 5), user, other], [user])).toEqual([]);
  expect(findOverwritten([ran(first.source, null), user, other], [user])).toEqual([]);
});
