import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { typeErrorsIn } from "../../src/tools/protocol-file/type-errors.ts";
import { applyDiffs, blocksIn, newProject, runVitest, textOf } from "./guide.ts";
import { commandsIn, expectOutput } from "./transcript.ts";

const page = "docs/guides/find-a-bug.md";
const [create, firstBug, firstFix, secondBug, secondFix] = commandsIn(page);

it(`${page} leads from one bug to the next, and to a protocol that holds`, async () => {
  const project = newProject();
  const store = join(project, "store.ts");
  const diffs = blocksIn(page, "diff");

  expect(expectOutput(create!, project)).toBe(0);
  expect(expectOutput(firstBug!, project)).toBe(1);
  applyDiffs(store, diffs.slice(0, 2));
  expect(expectOutput(firstFix!, project)).toBe(0);
  applyDiffs(store, diffs.slice(2, 3));
  expect(expectOutput(secondBug!, project)).toBe(1);
  // With `save` alone, a restart forgets the sequence numbers.
  applyDiffs(store, diffs.slice(3, 4));
  expect(expectOutput({ ...secondBug!, output: "Violated: …read → 1…" }, project)).toBe(1);
  applyDiffs(store, diffs.slice(4));
  expect(expectOutput(secondFix!, project)).toBe(0);

  expect(await typeErrorsIn(store)).toEqual([]);
  expect(runVitest(project)).toMatch(/Tests +1 passed \(1\)/);
}, 120_000);

it("the JavaScript store has the same bug as the TypeScript one, and JSDoc types", async () => {
  const project = newProject();
  const code = textOf("docs/example-protocol/store.js");
  writeFileSync(join(project, "store.mjs"), code);
  expect(expectOutput({ ...firstBug!, args: ["verify", "store.mjs"] }, project)).toBe(1);
  expect(await typeErrorsIn(join(project, "store.mjs"))).toEqual([]);
  writeFileSync(join(project, "wrong.mjs"), code.replace("attempts: 2", 'attempts: "2"'));
  expect(await typeErrorsIn(join(project, "wrong.mjs"))).toMatchObject([{ code: 2322 }]);
}, 120_000);
