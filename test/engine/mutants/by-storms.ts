import { describe, expect, it } from "vitest";
import type { Network } from "../../../src/engine/sim/index.ts";
import { drawLogStorm } from "../../protocols/conformance/replicated-log-storms.ts";
import {
  runLogStorm,
  type LogCandidate,
  type Replicating,
} from "../../protocols/conformance/replicated-log.ts";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";

/** Sends a variant of a protocol through the storm of a seed, and says what went wrong; null if nothing did. */
export type Trial = (seed: number) => string | null;

/** Variants of a protocol, each named by what it does otherwise. */
export type Trials = Readonly<Record<string, Trial>>;

/** The usual storms for a replicated log. */
export const inLogStorms =
  <V extends Replicating<Operation>, Operation, Result>(
    candidate: LogCandidate<V, Operation, Result>,
    network?: Network,
  ): Trial =>
  (seed) =>
    runLogStorm(candidate, drawLogStorm(candidate, seed, network)).complaint?.problem ?? null;

interface Bank {
  readonly mutants: Trials;
  /** Unusual, and right all the same. */
  readonly rightVariants: Trials;
  /** A bug that so many storms have not found counts as not found. */
  readonly patience: number;
  /** Storms for each of those that are right. */
  readonly storms: number;
}

/** Defines the tests of a bank of variants: storms find every mutant, and fail nothing that is right. */
export function testByStorms({ mutants, rightVariants, patience, storms }: Bank): void {
  describe("randomised fault runs find the planted bug", () => {
    it.for(Object.entries(mutants))("%s", async ([, trial], { annotate }) => {
      for (let seed = 1; seed <= patience; seed++) {
        const problem = trial(seed);
        if (problem === null) continue;
        await annotate(`storm ${seed}: ${problem}`);
        return;
      }
      expect.fail(`${patience} storms have not found it`);
    });
  });

  describe("randomised fault runs pass the correct variant", () => {
    it.each(Object.entries(rightVariants))("%s", (_, trial) => {
      for (const seed of seedsUpTo(storms)) expect(trial(seed), `storm ${seed}`).toBeNull();
    });
  });
}
