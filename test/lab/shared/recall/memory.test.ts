import * as fc from "fast-check";
import { expect, it } from "vitest";
import {
  mergeHistories,
  historyOrEmpty,
  serialiseHistory,
  emptyHistory,
  type ReviewHistory,
} from "../../../../src/lab/shared/review-history.ts";
import { imported } from "../storage/memory-files.ts";
import { always } from "../../../support/always.ts";

const day = fc.integer({ min: 1, max: 28 }).map((date) => `2026-07-${String(date).padStart(2, "0")}`);
const memories: fc.Arbitrary<ReviewHistory> = fc.record({
  version: fc.constant(1 as const),
  putAwayOn: fc.option(day),
  questions: fc.dictionary(fc.constantFrom("01/a", "01/b", "02/a"), fc.record({ box: fc.nat(6), on: day }), {
    noNullPrototype: true,
  }),
});

it("a review history round-trips through serialiseHistory and historyOrEmpty", async () => {
  await always(
    fc.property(memories, (memory) => {
      expect(historyOrEmpty(serialiseHistory(memory))).toEqual(memory);
    }),
  );
});

it("historyOrEmpty returns an empty history for a damaged file", () => {
  for (const text of ["", "{", "null", '{"version":2}', '{"version":1,"questions":{"a":{"box":-1}}}'])
    expect(historyOrEmpty(text)).toEqual(emptyHistory);
});

it("an import keeps the later answer to each question in two review histories", async () => {
  const one: ReviewHistory = {
    version: 1,
    putAwayOn: null,
    questions: { "01/a": { box: 5, on: "2026-07-01" }, "01/b": { box: 2, on: "2026-07-09" } },
  };
  const other: ReviewHistory = {
    version: 1,
    putAwayOn: "2026-07-08",
    questions: { "01/a": { box: 0, on: "2026-07-08" }, "02/a": { box: 1, on: "2026-07-02" } },
  };
  const { files } = await imported(
    { "recall.json": serialiseHistory(one) },
    { "recall.json": serialiseHistory(other) },
  );
  expect(historyOrEmpty(files["recall.json"])).toEqual({
    version: 1,
    putAwayOn: "2026-07-08",
    questions: {
      "01/a": { box: 0, on: "2026-07-08" },
      "01/b": { box: 2, on: "2026-07-09" },
      "02/a": { box: 1, on: "2026-07-02" },
    },
  });
});

it("mergeHistories is commutative, associative and idempotent", async () => {
  await always(
    fc.property(memories, memories, memories, (a, b, c) => {
      expect(mergeHistories(a, b)).toEqual(mergeHistories(b, a));
      expect(mergeHistories(mergeHistories(a, b), c)).toEqual(mergeHistories(a, mergeHistories(b, c)));
      expect(mergeHistories(a, a)).toEqual(a);
    }),
  );
});
