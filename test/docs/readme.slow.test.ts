import { join } from "node:path";
import { expect, it } from "vitest";
import { typeErrorsIn } from "../../src/programs/cli/type-errors.ts";
import { writeFiles } from "../folders.ts";
import { applyDiffs, blocksIn, newProject, textOf } from "./guide.ts";
import { commandsIn, expectOutput } from "./transcript.ts";

it("the README shows the checker's answer to its wrong line, and the correct line holds", async () => {
  const example = "docs/examples/paxos.ts";
  const [verify] = commandsIn("README.md");
  const project = newProject();
  writeFiles(project, { [example]: textOf(example) });
  expect(await typeErrorsIn(join(project, example))).toEqual([]);
  expect(expectOutput(verify!, project)).toBe(1);

  const [bug] = blocksIn("README.md", "diff");
  const fix = bug!.replaceAll(/^[+-]/gm, (sign) => (sign === "+" ? "-" : "+"));
  applyDiffs(join(project, example), [fix]);
  expect(expectOutput({ ...verify!, output: "Held: …" }, project)).toBe(0);
});
