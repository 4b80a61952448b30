import { expect, it } from "vitest";
import { LineLimit } from "../../../src/kernel/host/log.ts";

it("LineLimit admits a burst of 50 lines, then rate-limits and counts the dropped ones", () => {
  const limit = new LineLimit();
  const admittedWithin = (count: number, now: number): number =>
    Array.from({ length: count }, () => limit.admit(now)).filter(({ isAdmitted }) => isAdmitted).length;
  expect(admittedWithin(10_000, 0)).toBe(50);
  expect(limit.admit(1_000)).toEqual({ isAdmitted: true, dropped: 9_950 });
  expect(limit.admit(1_000)).toEqual({ isAdmitted: true, dropped: 0 });
  expect(admittedWithin(10_000, 1_000)).toBe(0);
  // After a long pause there is room for as many as at first.
  expect(admittedWithin(10_000, 3_600_000)).toBe(50);
});
