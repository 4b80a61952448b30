import { globSync } from "node:fs";
import { expect, it } from "vitest";
import { root } from "../../../dev/places.ts";
import { affectedBy, slowTests } from "./affected.ts";
import { table } from "./table.ts";

it.each([
  ["docs/alarms.md", "docs/alarms", "docs/checker"],
  // Only a helper of this test reads the page.
  ["docs/kernel.md", "e2e/kernel/charts", "e2e/kernel/stdin"],
  ["notebooks/08-fast-paxos.ipynb", "notebook/lessons/08-fast-paxos", "notebook/lessons/04-duels"],
  ["src/lab/client/lesson/find-bar.tsx", "e2e/lab/page", "e2e/grader/grade"],
  ["src/grader/reports/gradebooks.ts", "e2e/released/outputs", "e2e/lab/page"],
  ["test/grader/hostile/walls.slow.test.ts", "hostile/walls", "hostile/escaped"],
  [".github/workflows/check.yml", "dev/workflows", "e2e/dev"],
])("a change to %s runs %s, but not %s", (file, affected, unaffected) => {
  const pair = [affected, unaffected].map((name) => `test/${name}.slow.test.ts`);
  expect(slowTests).toEqual(expect.arrayContaining(pair));
  expect(affectedBy(file)!.filter((test) => pair.includes(test))).toEqual([pair[0]]);
});

it.each([
  "package.json",
  "src/protocols/raft/index.ts",
  "src/judge/submission/read.ts",
  "test/support/folders.ts",
  "exercises/acceptor/README.md",
  "docs/example-course/course.yaml",
  "a new folder/file.ts",
])("a change to %s runs everything", (file) => {
  expect(affectedBy(file)).toBeNull();
});

it.each(table)("the row for $changed names files and tests that exist", ({ changed, tests }) => {
  expect(globSync(changed, { cwd: root })).not.toEqual([]);
  expect(tests.filter((start) => !slowTests.some((test) => test.startsWith(`test/${start}`)))).toEqual([]);
});
