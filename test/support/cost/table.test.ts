import { expect, test } from "vitest";
import { costTable } from "./table.ts";

test("costTable lists the folders by cost, each with its three most expensive parts", () => {
  const tests = (...times: number[]) => times.map((seconds, nth) => ({ name: `case ${nth + 1}`, seconds }));
  const [total, ...lines] = costTable([
    { file: "exercises/lease/lease.test.ts", seconds: 4, tests: tests(3.6, 0.2) },
    { file: "test/lab/e2e/reading.slow.test.ts", seconds: 30, tests: tests(2, 8) },
    { file: "test/lab/verify.slow.test.ts", seconds: 16, tests: tests(12, 4) },
    { file: "test/support/kinds.test.ts", seconds: 0.4, tests: tests(0.1) },
  ]);
  expect(total).toContain("50 s  CPU time in all");
  expect(lines).toEqual([
    "    46 s  test/lab",
    "      20 s  e2e/reading: (imports and hooks)",
    "      12 s  verify: case 1",
    "       8 s  e2e/reading: case 2",
    "     4 s  exercises",
    "       4 s  lease/lease: case 1",
  ]);
});
