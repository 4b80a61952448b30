// Measures the judge of the projects against planted bugs and correct solutions.
//   npm run projects -- [PATTERN] [--seeds 3] [--from 1] [--steps N] [--only bugs|correct] [--sentences]
// PATTERN is a regular expression for the project and the name.
import { parseArgs } from "node:util";
import { judge, type Judged } from "./judge.ts";
import { plantedBugs } from "./planted/index.ts";
import { correctSolutions, type CorrectSolution } from "./solutions/index.ts";
import { variantsOfReferences } from "./variants.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seeds: { type: "string", default: "3" },
    from: { type: "string", default: "1" },
    steps: { type: "string" },
    only: { type: "string" },
    sentences: { type: "boolean" },
  },
});
const seeds = Array.from({ length: Number(values.seeds) }, (_, index) => Number(values.from) + index);
const pattern = new RegExp(positionals[0] ?? "");
const isWanted = ({ project, name }: CorrectSolution): boolean => pattern.test(`${project} ${name}`);

const median = (numbers: readonly number[]): number | undefined =>
  numbers.toSorted((a, b) => a - b)[numbers.length >> 1];
const row = (...cells: readonly (string | number | undefined)[]): void =>
  console.log(`| ${cells.map((cell) => cell ?? "").join(" | ")} |`);

function measure({
  project,
  server,
}: CorrectSolution): readonly (Judged & { seed: number; seconds: number })[] {
  return seeds.map((seed) => {
    const before = process.cpuUsage();
    const judged = judge(project, server, {
      seed,
      ...(values.steps !== undefined && { steps: Number(values.steps) }),
    });
    const { user, system } = process.cpuUsage(before);
    return { ...judged, seed, seconds: (user + system) / 1e6 };
  });
}

const cost = (runs: ReturnType<typeof measure>): readonly (string | number | undefined)[] => [
  median(runs.map(({ steps }) => steps)),
  median(runs.map(({ seconds }) => seconds))?.toFixed(2),
];

if (values.only !== "correct") {
  row("project", "bug", "harm", "seeds that find it", "stage", "length", "steps of search", "CPU seconds");
  row(...Array<string>(8).fill("---"));
  const bugs = plantedBugs.filter(isWanted);
  const unsafeLengths: number[] = [];
  let alwaysFound = 0;
  for (const bug of bugs) {
    const runs = measure(bug);
    const failures = runs.flatMap(({ failed }) => failed ?? []);
    const stages = [...new Set(failures.map(({ stage }) => stage))].join(", ");
    const length = median(failures.map(({ failure }) => failure.steps));
    row(
      bug.project,
      bug.name,
      bug.harm,
      `${failures.length} of ${seeds.length}`,
      stages,
      length,
      ...cost(runs),
    );
    if (values.sentences === true && failures.length > 0) console.log(`    ${failures[0]!.failure.sentence}`);
    if (failures.length === seeds.length) alwaysFound++;
    if (bug.harm === "safety" && length !== undefined) unsafeLengths.push(length);
  }
  console.log(
    `\n${alwaysFound} of ${bugs.length} bugs are found with every seed. The median unsafe run has ${median(unsafeLengths)} steps.\n`,
  );
}

if (values.only !== "bugs") {
  row("project", "correct solution", "false alarms", "steps of search", "CPU seconds");
  row(...Array<string>(5).fill("---"));
  for (const solution of [...correctSolutions, ...variantsOfReferences].filter(isWanted)) {
    const runs = measure(solution);
    const alarms = runs.flatMap(({ seed, failed }) =>
      failed ? [`seed ${seed}, ${failed.stage}: ${failed.failure.sentence}`] : [],
    );
    row(solution.project, solution.name, alarms.join("; ") || "none", ...cost(runs));
    if (values.sentences === true) for (const line of runs[0]!.coverage) console.log(`    ${line}`);
    if (alarms.length > 0) process.exitCode = 1;
  }
}
