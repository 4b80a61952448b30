import { expect, it } from "vitest";
import { differences, fieldsOfCsv, fieldsOfJson } from "./shape.ts";

it("the output comparison finds a changed exit code", () => {
  expect(differences({ verify: { status: 4 } }, { verify: { status: 2 } })).toEqual([
    "verify: ends with 2, not 4",
  ]);
});

const between = (before: Record<string, string>, after: Record<string, string>): readonly string[] =>
  differences({ x: { status: 0, fields: before } }, { x: { status: 0, fields: after } });

it("the JSON output comparison checks types and tags, but ignores wording and new fields", () => {
  const before = fieldsOfJson({ kind: "held", states: 5, text: "Held.", run: { steps: [1] } });
  expect(
    between(
      before,
      fieldsOfJson({ kind: "held", states: 6, text: "It holds.", run: { steps: [2] }, more: 1 }),
    ),
  ).toEqual([]);
  expect(between(before, fieldsOfJson({ kind: "safe", states: "5", text: "Held." }))).toEqual([
    'x: $.kind is "safe", not "held"',
    "x: $.states is string, not number",
    "x: $.run is gone",
  ]);
});

it("the CSV output comparison allows new columns only at the end", () => {
  expect(between(fieldsOfCsv("a,b"), fieldsOfCsv("a,b,c"))).toEqual([]);
  expect(between(fieldsOfCsv("a,b"), fieldsOfCsv("a,c,b"))).toEqual(["x: column 2 is c, not b"]);
});
