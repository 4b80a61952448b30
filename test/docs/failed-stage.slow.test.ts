import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { applyDiffs, blocksIn, newProject } from "./guide.ts";
import { commandsIn, expectOutput } from "./transcript.ts";

const page = "docs/guides/failed-stage.md";

it(`${page} leads from a failed stage to a pass`, () => {
  const project = newProject();
  const env = { PAXOSLAB_WORK: join(project, "work") };
  const solution = join(project, "kv-server.ts");
  const [failure, pass] = commandsIn(page);

  writeFileSync(solution, blocksIn(page, "ts")[0]!);
  expect(expectOutput(failure!, project, env)).toBe(1);
  applyDiffs(solution, blocksIn(page, "diff"));
  expect(expectOutput(pass!, project, env)).toBe(0);
}, 120_000);
