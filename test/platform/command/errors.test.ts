import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { CliError, report } from "../../../src/platform/command/errors.ts";

let told: string;
beforeEach(() => {
  told = "";
  vi.spyOn(process.stderr, "write").mockImplementation((text) => {
    told += String(text);
    return true;
  });
});
afterEach(() => vi.restoreAllMocks());

it("report prints a CliError's message and returns its exit code", () => {
  expect(report(new CliError("There is no such lesson.", 4))).toBe(4);
  expect(told).toMatchInlineSnapshot(`
    "paxoslab: There is no such lesson.
    "
  `);
});

it("report prints an internal error with its stack and returns exit code 70", () => {
  expect(report(new RangeError("impossible"))).toBe(70);
  expect(told).toMatch(
    /^paxoslab: internal error\. This is a bug in paxoslab; .*\nRangeError: impossible\n +at .*errors\.test\.ts/,
  );
});
