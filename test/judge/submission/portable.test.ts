import * as fc from "fast-check";
import { expect, test } from "vitest";
import { compareText, numberText } from "../../../src/judge/submission/portable.ts";
import { always } from "../../support/always.ts";

const text = fc.oneof(fc.string({ maxLength: 4 }), fc.stringMatching(/^[aAbB019_-]{0,5}$/));

test("compareText agrees with Node's English collation on ASCII", async () => {
  await always(
    fc.property(text, text, fc.boolean(), (a, b, numeric) => {
      expect(compareText(a, b, numeric)).toBe(a.localeCompare(b, "en", { numeric }));
    }),
    2_000,
  );
});

test.each([0, 999, 1_000, -1_234_567, 1_234.5, 0.12345, 12_345n])(
  "numberText writes %s as Node does",
  (number) => {
    expect(numberText(number)).toBe(number.toLocaleString("en"));
  },
);
