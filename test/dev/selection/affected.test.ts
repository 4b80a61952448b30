import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { partsAndSuites } from "../../../dev/parts.ts";
import { root } from "../../../dev/places.ts";
import { affectedBy, partOf } from "./affected.ts";

const everything = Object.keys(partsAndSuites);

function runs(file: string, test: string): boolean {
  expect(existsSync(join(root, test)), test).toBe(true);
  const { parts, tests } = affectedBy(file);
  return parts.includes(partOf(test)!) || tests.includes(test);
}

it("a change to a part runs that part and those that use it", () => {
  expect(affectedBy("src/site/plan.ts").parts).toEqual([
    "site",
    "workshop",
    "cli",
    "docs",
    "released",
    "dev",
  ]);
});

it.each([
  ["src/grader/reports/gradebooks.ts", "released/e2e/outputs.slow", "engine/check/symmetry.slow"],
  ["src/kernel/host/server.ts", "lessons/08-fast-paxos.slow", "protocols/raft/exhaustive.slow"],
  ["src/lab/client/lesson/find-bar.tsx", "lab/e2e/local/page.slow", "grader/e2e/grade.slow"],
  // The grader's pages embed the player.
  ["src/lab/client/player/player.tsx", "grader/e2e/pages.slow", "grader/class.slow"],
  // A test of a lower part borrows from a higher one.
  ["src/tools/verify/verify.ts", "protocols/paxos-commit.slow", "kernel/e2e/stdin.slow"],
  // Solutions import the entry points.
  ["src/api/core.ts", "grader/solutions.slow", "kernel/e2e/stdin.slow"],
  ["docs/alarms.md", "docs/alarms.slow", "lab/e2e/local/page.slow"],
  // Only a helper of this test reads the page.
  ["docs/kernel.md", "kernel/e2e/charts.slow", "kernel/e2e/stdin.slow"],
  ["docs/glossary.md", "lab/e2e/local/page.slow", "judge/core/bank.slow"],
  ["notebooks/08-fast-paxos.ipynb", "course/listings/harness.slow", "judge/core/bank.slow"],
  ["exercises/acceptor/README.md", "judge/core/rules.slow", "tools/verify/verify.slow"],
  ["test/grader/hostile/walls.slow.test.ts", "grader/hostile/walls.slow", "grader/hostile/escaped.slow"],
  ["test/engine/check/random-model.ts", "tools/board/choices.integration", "kernel/e2e/stdin.slow"],
  ["test/lab/e2e/local/fixtures/01-figures.ipynb", "site/e2e/hosts.slow", "grader/class.slow"],
  ["src/grader/course/course.ts", "judge/e2e/learn.slow", "judge/core/bank.slow"],
  [".github/workflows/check.yml", "dev/workflows.slow", "lab/e2e/local/page.slow"],
])("a change to %s runs %s, but not %s", (file, affected, unaffected) => {
  expect([affected, unaffected].map((name) => runs(file, `test/${name}.test.ts`))).toEqual([true, false]);
});

it.each(["package.json", "dev/build.ts", "test/support/folders.ts", "a new folder/file.ts"])(
  "a change to %s runs everything",
  (file) => {
    expect(affectedBy(file).parts).toEqual(everything);
  },
);
