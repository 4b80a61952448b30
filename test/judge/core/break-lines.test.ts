import { runInThisContext } from "node:vm";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { breakLines } from "../../../src/judge/core/break-lines.ts";
import { literal } from "../../../src/judge/core/literal.ts";
import { always } from "../../support/always.ts";

test("breakLines leaves a short call alone, and fills the lines of a long one", () => {
  expect(breakLines("console.log(sum([1, 2]));")).toEqual(["console.log(sum([1, 2]));"]);
  const grants = [0, 1, 2, 3, 4].map((node) => ({ node, sentAt: 630_000, answeredAt: 635_000 }));
  expect(breakLines(`leaseUntil(${literal(grants)}, core.majority([0, 1, 2])); // "a, b"`)).toEqual([
    "leaseUntil(",
    "  [",
    "    { node: 0, sentAt: 630000, answeredAt: 635000 },",
    "    { node: 1, sentAt: 630000, answeredAt: 635000 },",
    "    { node: 2, sentAt: 630000, answeredAt: 635000 },",
    "    { node: 3, sentAt: 630000, answeredAt: 635000 },",
    "    { node: 4, sentAt: 630000, answeredAt: 635000 },",
    "  ],",
    "  core.majority([0, 1, 2]),",
    '); // "a, b"',
  ]);
});

test("breakLines never changes what the code means, even if its strings contain brackets, commas or quotes", async () => {
  const text = fc.string({ unit: fc.constantFrom(...'()[]{},"\\/ a'.split("")), maxLength: 30 });
  const { data } = fc.letrec((tie) => ({
    data: fc.oneof(text, fc.array(tie("data")), fc.record({ a: tie("data"), b: tie("data") })),
  }));
  await always(
    fc.property(fc.array(data, { minLength: 12 }), (items) => {
      const line = `((items) => [items, 0])(${literal(items)})`;
      expect(runInThisContext(breakLines(line).join("\n"))).toEqual([items, 0]);
    }),
  );
});
