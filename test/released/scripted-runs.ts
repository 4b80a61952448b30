/** Identifies the scripted runs of the projects' judges. `node dev/launch.js test/released/scripted-runs.ts` records today's. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { projects } from "../../src/tools/projects/index.ts";
import { parseLiteral } from "../../src/tools/projects/literals.ts";
import type { Project } from "../../src/tools/projects/project.ts";
import { textDigest } from "../../src/platform/files/index.ts";
import { dataKey } from "../../src/protocols/core/index.ts";

const file = join(import.meta.dirname, "stored/scripted-runs.txt");

export const releasedRuns = (): readonly string[] => readFileSync(file, "utf8").trim().split("\n");

/** A line for each run with the grader's seed. An operation has had several names, so each is spelled out. */
export const runsOf = (all: readonly Project[]): readonly string[] =>
  all.flatMap(({ slug, stages }) =>
    stages
      .flatMap(({ scenarios, workloads = [] }) => [
        ...scenarios,
        ...workloads.flatMap((one) => one.schedules(1)),
      ])
      .map((run) =>
        JSON.stringify(run, (_, part) => (typeof part === "string" ? (parseLiteral(part) ?? part) : part)),
      )
      .map((text) => `${slug} ${textDigest(dataKey(JSON.parse(text))).slice(0, 12)}`),
  );

if (import.meta.main)
  writeFileSync(file, `${[...new Set([...releasedRuns(), ...runsOf(projects)])].sort().join("\n")}\n`);
