import { expect } from "vitest";
import { drawStorm, assertNoViolation, runStorm } from "../../../src/engine/sim/index.ts";
import { storms, strictSystemUnderTest, type Candidate, type Consenting } from "./consensus.ts";
import type { Logbook } from "./sightings.ts";

/** The candidate breaks nothing in so many storms, and decides at every node once they are over. */
export function expectConsensus<V extends Consenting>(
  candidate: Candidate<V>,
  runs: number,
  seen: Logbook<V>,
): void {
  for (let seed = 1; seed <= runs; seed++) {
    const run = assertNoViolation(
      runStorm(strictSystemUnderTest(candidate), drawStorm(storms(candidate), seed)),
    );
    seen.note(run);
    const informed = new Set(run.decisions.map(({ node }) => node));
    if (run.ended !== "quiet" || informed.size < candidate.nodes) {
      expect.fail(`seed ${seed}: ${informed.size} nodes decided, and the run ended by ${run.ended}`);
    }
  }
}
