/** `smallestFast` and `areSafe`. */
import { nodes } from "../../../protocols/core/index.ts";
import { fastPaxosPhrases, smallestFastQuorum, uncheckedSizes } from "../../../protocols/fast-paxos/index.ts";
import type { Finding, Run } from "../../core/exercise.ts";
import { literal } from "../../core/literal.ts";
import { modelCheck } from "../../core/model-check.ts";
import {
  awaited,
  checkIntersection,
  checkSafety,
  checkSmallest,
  noQuorum,
  protocolRun,
  twoValuesRun,
} from "../../core/quorum-checks.ts";
import { onSizes } from "../../core/quorum-inputs.ts";
import { range, setText } from "../../core/quorums.ts";
import type { Trial } from "../../core/trial.ts";
import { fastModel } from "../../core/run-names.ts";
import type { FastQuorumModule } from "./port.ts";

/** @param claim the call that approves these sizes, with its answer. */
function checkTriples(
  trial: Trial,
  { count, phase1, fast }: { readonly count: number; readonly phase1: number; readonly fast: number },
  claim: string,
  expected: string,
): boolean {
  const size = awaited(fast);
  return checkSafety(trial, "unsafe", size >= smallestFastQuorum(count, phase1), () => {
    // Between them, the two fast quorums leave out all of the phase-1 quorum.
    const missing = count - size;
    const start = Math.min(missing, size);
    const [asked, first] = [range(0, phase1), range(missing, count)];
    const second = [...range(0, start), ...range(start + missing, count)];
    return {
      sentence: `${claim}, but the phase-1 quorum ${setText(asked)} and the fast quorums ${setText(first)} and ${setText(second)} have no member in common.`,
      expected,
      run: twoValuesRun(asked, first, second),
    };
  });
}

export const smallestFast = onSizes<FastQuorumModule>(
  { faults: { smallestFast: "unsafe" }, exhaustive: 10, kinds: [] },
  (module, count, [phase1], trial) => {
    const call = `smallestFast(${count}, ${phase1})`;
    const [fast, smallest] = [module.smallestFast(count, phase1), smallestFastQuorum(count, phase1)];
    if (checkTriples(trial, { count, phase1, fast }, `${call} is ${fast}`, String(smallest)))
      checkSmallest(trial, "smallest", call, fast, smallest);
  },
);

export const verdicts = onSizes<FastQuorumModule>(
  {
    faults: { areSafe: "unsafe" },
    exhaustive: 5,
    kinds: [(count, phase1) => count - phase1 + 1, smallestFastQuorum],
  },
  (module, count, [phase1, classic = 1, fast = 1], trial) => {
    const sizes = { phase1, classic, fast };
    const [call, answer] = [`areSafe(${count}, ${literal(sizes)})`, module.areSafe(count, sizes)];
    if (phase1 + classic > count && fast >= smallestFastQuorum(count, phase1))
      trial.check("safe", answer, () => ({
        sentence: `${call} is false, but a phase-1 quorum shares at least ${phase1 + classic - count} of its members with any classic quorum, and at least ${phase1 + 2 * (fast - count)} with any two fast quorums.`,
        expected: "true",
      }));
    else if (!answer) trial.covers("unsafe");
    else if (
      checkIntersection(trial, "unsafe", { count, phase1, phase2: classic }, `${call} is true`, "false")
    )
      checkTriples(trial, { count, phase1, fast }, `${call} is true`, "false");
  },
);

/**
 * Checks Fast Paxos on three acceptors. Sizes that meet the quorum requirement are provably safe, so the model checker runs only
 * for smaller ones, to produce a counterexample.
 */
function fastPaxosWith(phase1: number, fast: number): Finding | null {
  if (fast > 3) return noQuorum;
  if (fast >= smallestFastQuorum(3, phase1)) return null;
  const quorums = uncheckedSizes(nodes(3), { phase1, classic: 4 - phase1, fast });
  return modelCheck(fastModel({ quorums, rounds: 2 }), fastPaxosPhrases);
}

export const threeAcceptors = (phase1: number): Run<FastQuorumModule> =>
  protocolRun((module) => {
    const fast = module.smallestFast(3, phase1);
    return {
      claim: `smallestFast(3, ${phase1}) is ${fast}`,
      expected: String(smallestFastQuorum(3, phase1)),
      finding: fastPaxosWith(phase1, awaited(fast)),
    };
  });
