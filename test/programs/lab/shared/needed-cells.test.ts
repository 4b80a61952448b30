import { expect, test } from "vitest";
import {
  fingerprints,
  findDependencies,
  findOverwritten,
} from "../../../../src/programs/lab/shared/needed-cells.ts";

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

test("a cell needs those that declare what it uses, and what these need", () => {
  expect(neededBy(6)).toEqual([0, 1, 2, 3, 4]);
  expect(neededBy(3)).toEqual([1, 2]);
});

test("a name in an object that is written short is used", () => {
  const short = [...cells, { source: "judge({ half, quorum: 1 })" }, { source: "judge({ half() {} })" }];
  expect(findDependencies(short, short[7]!)).toEqual([cells[2]]);
  expect(findDependencies(short, short[8]!)).toEqual([]);
});

test("a cell that uses nothing of others needs none", () => {
  expect(neededBy(5)).toEqual([]);
  expect(neededBy(2)).toEqual([]);
});

/** The cells whose fingerprints change when one of them gets another text. */
function changedBy(place: number, source: string): readonly number[] {
  const after = fingerprints(cells.with(place, { source }));
  return fingerprints(cells).flatMap((print, each) => (print === after[each] ? [] : [each]));
}

test("a change concerns the cell and those that need it, however indirectly", () => {
  expect(changedBy(1, "const wards = 6;")).toEqual([1, 3, 6]);
  expect(changedBy(5, "const wards = 8;")).toEqual([5]);
  expect(changedBy(5, "const wards = 7;\n")).toEqual([]);
});

test("a cell runs again if another one has taken a name of it since", () => {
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
