import { badSteps } from "./bad-steps.ts";
import { checker } from "./checker.ts";
import { cluster } from "./cluster/index.ts";
import { grader } from "./grader/index.ts";
import { projectGrader } from "./grader/projects.ts";
import { similarity } from "./grader/similarity.ts";
import { kernel } from "./kernel/index.ts";
import { kernelSteps } from "./kernel/steps.ts";
import { lab } from "./lab/index.ts";
import { knobs } from "./knobs.ts";
import { linearizability } from "./linearizability.ts";
import { log } from "./log.ts";
import { plantedBugTable } from "./planted-bugs.ts";
import { board } from "./board.ts";
import { player } from "./player.ts";
import { queue } from "./queue.ts";
import { scenarios } from "./scenarios.ts";
import { signatures } from "./signatures.ts";
import { sim } from "./sim.ts";
import { site } from "./site/index.ts";
import { spin } from "./spin/index.ts";
import { verdicts } from "./verdicts/index.ts";
import { workshop } from "./workshop/index.ts";
import { wards } from "./workshop/wards.ts";

/** `npm run bench` runs all benchmarks; `npm run bench -- sim queue` only the named ones. */
const sections = {
  sim,
  log,
  queue,
  scenarios,
  checker,
  spin,
  verdicts,
  "planted-bugs": plantedBugTable,
  "bad-steps": badSteps,
  linearizability,
  signatures,
  kernel,
  "kernel-steps": kernelSteps,
  grader,
  "project-grader": projectGrader,
  similarity,
  lab,
  site,
  knobs,
  player,
  board,
  workshop,
  wards,
  cluster,
};

type Section = keyof typeof sections;

const known = Object.keys(sections) as Section[];
const asked = process.argv.slice(2);
const unknown = asked.filter((name) => !known.includes(name as Section));

if (unknown.length > 0) {
  console.error(`There is no benchmark called ${unknown.join(", ")}; there are ${known.join(", ")}.`);
  process.exitCode = 2;
} else {
  for (const name of known.filter((name) => asked.length === 0 || asked.includes(name))) {
    console.log(`\n${name}`);
    await sections[name]();
  }
}
