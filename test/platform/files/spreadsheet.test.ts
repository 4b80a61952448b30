import Papa from "papaparse";
import { expect, test } from "vitest";
import { recordsToCsv } from "../../../src/platform/files/index.ts";

const cellIn = (csv: string): string | undefined =>
  Papa.parse<{ readonly name: string }>(csv, { header: true }).data[0]?.name;

test.each([
  ["=1+1", "'=1+1"],
  ["-Ann", "'-Ann"],
  ["@SUM(1)", "'@SUM(1)"],
  ["  =1+1", "  '=1+1"],
  ["\n=1+1", "\n'=1+1"],
  ["\tAnn", "'\tAnn"],
  ["＝1+1", "'＝1+1"],
  ["Ann;=1+1", "Ann;'=1+1"],
  ["Ann; \t+1", "Ann; \t'+1"],
])("recordsToCsv escapes %j against formula injection", (text, inFile) => {
  expect(cellIn(recordsToCsv([{ name: text }], ["name"]))).toBe(inFile);
});

test.each(["Ann-Marie", "Participant 4711", "1 - 1; 2", "a@example.org", "", "“quoted”, and \n two lines"])(
  "recordsToCsv leaves %j unchanged",
  (text) => {
    expect(cellIn(recordsToCsv([{ name: text }, { name: "the next" }], ["name"]))).toBe(text);
  },
);

test("recordsToCsv does not escape negative numbers", () => {
  expect(recordsToCsv([{ points: -1.5, passed: false }], ["points", "passed", "why"])).toBe(
    "points,passed,why\n-1.5,false,\n",
  );
});
