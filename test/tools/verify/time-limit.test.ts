import { expect, test } from "vitest";
import { now, TimeLimitError } from "../../../src/tools/verify/time-limit.ts";

/** Work that began this many seconds ago, and has had the processor for some of them. */
const ended = (elapsed: number, used: number) => new TimeLimitError(now() - 1000 * elapsed, used);

test.each([
  ["has spun for all of it", ended(2, 2), true],
  ["has had a twentieth of a core", ended(3, 0.15), false],
  ["has had a twentieth of a core for long enough", ended(20, 1), true],
  ["was suspended", ended(9, 0.001), false],
  ["has slept for ten times as long", ended(20, 0), true],
  ["has not yet run for that long", ended(1.5, 1.5), false],
])("a limit of two seconds on work that %s", (_, error, isExceeded) => {
  expect(error.exceeds(2)).toBe(isExceeded);
});

test("a call is not charged for the work before it", () => {
  const since = now() - 3_000;
  expect(ended(8, 5).exceeds(2, since)).toBe(false);
  expect(ended(8, 8).exceeds(2, since)).toBe(true);
});
