/** `maxFaults`, `smallestWeakQuorum` and `smallestQuorum`. */
import * as fc from "fast-check";
import { nodes } from "../../../protocols/core/index.ts";
import { generated } from "../../core/generated.ts";
import { awaited, checkSafety, checkSmallest, notACount } from "../../core/quorum-checks.ts";
import { clamp, labels, onCounts, type Labels } from "../../core/quorum-inputs.ts";
import { range, setText } from "../../core/quorums.ts";
import type { Trial } from "../../core/trial.ts";
import { splitRun } from "./lists.ts";
import { reference, type ByzantineQuorumModule } from "./mutants.ts";

export const tolerance = onCounts<ByzantineQuorumModule>({ maxFaults: "faults" }, (module, count, trial) => {
  const [actual, max] = [module.maxFaults(count), reference.maxFaults(count)];
  trial.check("faults", actual === max, () => ({
    sentence: `maxFaults(${count}) is ${actual}, but the largest whole number f with ${count} > 3f is ${max}.`,
    expected: String(max),
    ...(actual < max && {
      why: "If you underestimate how many faults a cluster survives, you pay for machines that you do not need.",
    }),
    ...(!Number.isInteger(actual) && { why: notACount }),
  }));
});

export const witnesses = onCounts<ByzantineQuorumModule>(
  { smallestWeakQuorum: "witnesses" },
  (module, count, trial) => {
    const faults = count - 1;
    const [call, size] = [`smallestWeakQuorum(${faults})`, module.smallestWeakQuorum(faults)];
    const isSafe = checkSafety(trial, "witnesses", awaited(size) > faults, () => ({
      sentence: `${call} is ${size}, but that many witnesses can all be faulty.`,
      expected: String(faults + 1),
      run: [
        `Every node in ${setText(nodes(faults))} is faulty and votes for "forged", which a correct node then believes.`,
      ],
    }));
    if (isSafe) checkSmallest(trial, "witnesses", call, size, faults + 1);
  },
);

interface Cluster {
  readonly count: number;
  /** How far the number of faulty nodes is above the maximum that `count` nodes tolerate. */
  readonly excess: number;
}

function playCluster(module: ByzantineQuorumModule, count: number, faults: number, trial: Trial): void {
  const call = `smallestQuorum(${count}, ${faults})`;
  const [size, smallest] = [module.smallestQuorum(count, faults), reference.smallestQuorum(count, faults)];
  const expected = String(smallest);
  if (size === null) {
    trial.check(smallest === null ? "none" : "smallest", smallest === null, () => ({
      sentence: `${call} is null, but quorums of ${smallest} are both consistent and available.`,
      expected,
      why: "With more than 3f nodes there is always a suitable size, so returning null rejects a cluster that would work.",
    }));
    return;
  }
  const overlap = Math.max(0, 2 * awaited(size) - count);
  const inconsistent = `${call} is ${size}, but two such quorums need not share ${overlap === 0 ? "any node" : `more than ${overlap} of their nodes, and f is ${faults}`}.`;
  // With fewer than two correct nodes there can be no disagreement, so any size is safe.
  const isSafe = checkSafety(
    trial,
    smallest === null ? "none" : "consistent",
    overlap > faults || count - faults < 2,
    () => ({
      sentence: inconsistent,
      expected,
      run: splitRun(range(0, awaited(size)), range(count - awaited(size), count)),
    }),
  );
  if (smallest === null)
    trial.check("none", false, () => ({
      sentence:
        size > count - faults
          ? `${call} is ${size}, but if the faulty nodes are silent, only ${count - faults} will answer.`
          : inconsistent,
      expected,
    }));
  else if (isSafe) checkSmallest(trial, "smallest", call, size, smallest);
}

export const quorumSizes = generated<ByzantineQuorumModule, Cluster, Labels>({
  labels,
  examples: range(1, 14)
    .flatMap((count) =>
      nodes(count + 1).map((faults) => ({ count, excess: faults - reference.maxFaults(count) })),
    )
    .concat(
      [3_000_000, 3_000_001, 3_000_002].flatMap((count) => [0, 1, -1].map((excess) => ({ count, excess }))),
    ),
  inputs: fc.record({
    count: fc.integer({ min: 1, max: 2_000 }),
    excess: fc.constantFrom(0, 1, -1, 2, -2, -7, -100, -1_000),
  }),
  count: 80,
  faults: { smallestQuorum: "consistent" },
  play(module, input, trial, label) {
    const count = label.count(input.count);
    playCluster(module, count, clamp(reference.maxFaults(count) + input.excess, 0, count), trial);
  },
});
