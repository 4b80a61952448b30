/** `areSafe`, `smallestPhase2` and `cheapest`. */
import * as fc from "fast-check";
import { nodes, sameData } from "../../../protocols/core/index.ts";
import type { Run } from "../../core/exercise.ts";
import { generated } from "../../core/generated.ts";
import { literal } from "../../core/literal.ts";
import {
  awaited,
  checkIntersection,
  checkSmallest,
  paxosWith,
  protocolRun,
  sizeVerdicts,
} from "../../core/quorum-checks.ts";
import { clamp, labels, onSizes, share, type Labels } from "../../core/quorum-inputs.ts";
import { bySize } from "../../core/quorums.ts";
import { reference } from "./mutants.ts";
import type { FlexibleQuorumModule, Target } from "./port.ts";

export const verdicts = sizeVerdicts<FlexibleQuorumModule>("areSafe", (module, count, sizes) => ({
  call: `areSafe(${count}, ${literal(sizes)})`,
  answer: module.areSafe(count, sizes),
}));

export const smallestPhase2 = onSizes<FlexibleQuorumModule>(
  { faults: { smallestPhase2: "smallest" }, exhaustive: 8, kinds: [] },
  (module, count, [phase1], trial) => {
    const call = `smallestPhase2(${count}, ${phase1})`;
    const [phase2, smallest] = [
      module.smallestPhase2(count, phase1),
      reference.smallestPhase2(count, phase1),
    ];
    if (
      checkIntersection(
        trial,
        "smallest",
        { count, phase1, phase2 },
        `${call} is ${phase2}`,
        String(smallest),
      )
    )
      checkSmallest(trial, "smallest", call, phase2, smallest);
  },
);

export const threeAcceptors = (phase1: number): Run<FlexibleQuorumModule> =>
  protocolRun((module) => {
    const phase2 = module.smallestPhase2(3, phase1);
    return {
      claim: `smallestPhase2(3, ${phase1}) is ${phase2}`,
      expected: String(reference.smallestPhase2(3, phase1)),
      finding: paxosWith(bySize(3, phase1, awaited(phase2))),
    };
  });

/** The smallest clusters come last, because they make poor examples. */
const smallTargets = [3, 4, 5, 2, 1].flatMap((count) =>
  nodes(count + 1).flatMap((steady) => nodes(count + 1).map((takeover) => ({ count, steady, takeover }))),
);

const targetsNearLimit = fc
  .record({
    count: fc.constantFrom(6, 7, 8, 9, 12, 13, 100, 227),
    share,
    slack: fc.constantFrom(-1, 0, -2, 1, -5, -1_000),
  })
  .map(({ count, slack, ...drawn }) => {
    const takeover = Math.floor(drawn.share * count);
    return { count, steady: clamp(count - takeover + slack, 0, count), takeover };
  });

export const targets = generated<FlexibleQuorumModule, Target & { readonly count: number }, Labels>({
  labels,
  examples: smallTargets,
  inputs: targetsNearLimit,
  count: 100,
  large: [499, 500, 1_499, 1_500].flatMap((steady) =>
    [500, 1_500].map((takeover) => ({ count: 2_000, steady, takeover })),
  ),
  faults: { cheapest: "feasible" },
  play(module, { count, ...target }, trial) {
    const { steady, takeover } = target;
    const [sizes, best] = [module.cheapest(count, target), reference.cheapest(count, target)];
    const rule = best === null ? "infeasible" : "feasible";
    const claim = `With count ${count}, steady ${steady} and takeover ${takeover}, cheapest returns ${literal(sizes)}`;
    if (sizes !== null) checkIntersection(trial, rule, { count, ...sizes }, claim, literal(best));
    trial.check(rule, sameData(sizes, best), () => ({
      sentence:
        best === null
          ? `${claim}, but there are no such sizes: the quorums could have at most ${count - takeover} and ${count - steady} members, too few to intersect.`
          : `${claim}, but the cheapest sizes that reach this target are ${literal(best)}.`,
      expected: literal(best),
    }));
  },
});
