/** `node mutate.ts raft` runs Raft's quick tests on each of its mutants, and prints the `Outcome` as JSON. */
import { readFileSync } from "node:fs";
import { registerHooks } from "node:module";
import { configureGlobal } from "fast-check";
import { kindOf, testFiles } from "../../support/kinds.ts";
import { blocks } from "./runner.ts";
import { mutatedFiles, skippedDeclarations } from "./scope.ts";
import { typedMutantsOf, withSwitches } from "./switchable.ts";

export interface Outcome {
  readonly generated: number;
  readonly uncaught: readonly string[];
}

const protocol = process.argv[2]!;
const root = new URL("../../../", import.meta.url);
const ids: string[] = [];
const sources = new Map<string, string>();
for (const file of mutatedFiles[protocol]!) {
  const url = new URL(`src/protocols/${protocol}/${file}.ts`, root);
  const source = readFileSync(url, "utf8");
  const mutants = typedMutantsOf(source).filter(({ owner }) => !skippedDeclarations.includes(owner));
  sources.set(url.href, withSwitches(source, mutants, ids.length));
  ids.push(...mutants.map(({ id }) => `${file}.${id}`));
}

registerHooks({
  resolve: (name, context, next) =>
    next(name === "vitest" ? new URL("runner.ts", import.meta.url).href : name, context),
  load: (url, context, next) => ({
    ...next(url, context),
    ...(sources.has(url) && { source: sources.get(url)! }),
  }),
});

/** A run counts the switches that it passes as its steps. Unlike a timeout, a limit on them is the same on any machine. */
const newRun = (mutant = -1, maxSteps = Infinity) => ({
  mutant,
  maxSteps,
  steps: 0,
  reached: new Uint8Array(ids.length),
});
let run = newRun();

function isMutant(mutant: number): boolean {
  if (++run.steps > run.maxSteps) throw new Error("The mutant does not terminate.");
  run.reached[mutant] = 1;
  return mutant === run.mutant;
}
Object.assign(globalThis, { isMutant });
configureGlobal({ seed: 1, endOnFailure: true });

for (const file of testFiles().toSorted()) {
  if (file.startsWith(`test/protocols/${protocol}/`) && kindOf(file) === "quick")
    await import(new URL(file, root).href);
}

function runUnmutated(block: () => void) {
  run = newRun();
  block();
  return { block, ...run };
}
const tests = blocks.map(runUnmutated).sort((a, b) => a.steps - b.steps);

function isCaught(mutant: number): boolean {
  for (const { block, steps } of tests.filter(({ reached }) => reached[mutant] === 1)) {
    run = newRun(mutant, 3 * steps + 10_000);
    try {
      block();
    } catch {
      // This ends the campaign if the real cause was state that an earlier mutant left behind.
      runUnmutated(block);
      return true;
    }
  }
  return false;
}

const outcome: Outcome = { generated: ids.length, uncaught: ids.filter((_, mutant) => !isCaught(mutant)) };
console.log(JSON.stringify(outcome));
