import { boolean, nullable, number, object } from "valibot";
import { majoritySize } from "../../../protocols/core/index.ts";
import { exerciseWithPort, exportedAs } from "../../core/exercise.ts";
import {
  awaited,
  checkIntersection,
  checkSmallest,
  disjointPairs,
  notACount,
  paxosWith,
  protocolRun,
  sizeVerdicts,
} from "../../core/quorum-checks.ts";
import { onCounts } from "../../core/quorum-inputs.ts";
import { bySize } from "../../core/quorums.ts";
import { nodeIds } from "../../core/shapes.ts";
import { mutants } from "./mutants.ts";
import { port, type QuorumModule } from "./port.ts";

const majorities = onCounts<QuorumModule>({ majoritySize: "intersect" }, (module, count, trial) => {
  const [call, size] = [`majoritySize(${count})`, module.majoritySize(count)];
  const sizes = { count, phase1: size, phase2: size };
  if (checkIntersection(trial, "intersect", sizes, `${call} is ${size}`, String(majoritySize(count))))
    checkSmallest(trial, "smallest", call, size, majoritySize(count));
});

const crashes = onCounts<QuorumModule>({ crashesTolerated: "not too many" }, (module, count, trial) => {
  const [actual, needed] = [module.crashesTolerated(count), majoritySize(count)];
  const max = count - needed;
  const explain = () => ({
    sentence: `crashesTolerated(${count}) is ${actual}, but a majority of ${count} is ${needed}, so ${max} may be down.`,
    expected: String(max),
    ...(!Number.isInteger(actual) && { why: notACount }),
  });
  trial.check("not too many", actual <= max, explain);
  trial.check("not too few", actual >= max, explain);
});

const sizes = sizeVerdicts<QuorumModule>(
  "mustMeet",
  (module, count, { phase1, phase2 }) => ({
    call: `mustMeet(${phase1}, ${phase2}, ${count})`,
    answer: module.mustMeet(phase1, phase2, count),
  }),
  140_000,
);

const lists = disjointPairs<QuorumModule>("findDisjoint", (module, { phase1, phase2 }) =>
  module.findDisjoint(phase1, phase2),
);

/** Majorities, the crashes that they tolerate, and quorum intersection (Howard, Malkhi and Spiegelman, *Flexible Paxos*, 2016). */
export const exercise = exerciseWithPort(port, {
  harm: "two different values are chosen",
  answers: {
    majoritySize: number(),
    crashesTolerated: number(),
    mustMeet: boolean(),
    findDisjoint: nullable(object({ phase1: nodeIds, phase2: nodeIds })),
  },
  points: 14,
  cases: [
    {
      name: "any two majorities intersect",
      points: 2,
      needs: ["a majority is no larger than needed"],
      hint: 1,
      why: "If two quorums can be disjoint, one of them can choose the drains while the other chooses the pumps.",
      run: majorities("intersect"),
    },
    {
      name: "a majority is no larger than needed",
      points: 1,
      needs: ["any two majorities intersect"],
      hint: 1,
      why: "Each vote that a proposer waits for without need is one crash fewer that the system survives.",
      run: majorities("smallest"),
    },
    {
      name: "the tolerated crashes leave a majority",
      points: 2,
      needs: ["tolerates as many crashes as possible"],
      hint: 1,
      why: "Once the remaining nodes are not a majority, no value can be chosen. Four nodes tolerate one crash, just as three do.",
      run: crashes("not too many"),
    },
    {
      name: "tolerates as many crashes as possible",
      points: 1,
      needs: ["the tolerated crashes leave a majority"],
      hint: 1,
      why: "If you underestimate how many crashes a cluster survives, you pay for machines that you do not need.",
      run: crashes("not too few"),
    },
    {
      name: "recognises sizes whose quorums can be disjoint",
      points: 2,
      needs: ["recognises sizes whose quorums always intersect"],
      hint: 2,
      why: "Two proposers could each succeed with one of these quorums, and neither would hear of the other.",
      run: sizes("unsafe"),
    },
    {
      name: "recognises sizes whose quorums always intersect",
      points: 1,
      needs: ["recognises sizes whose quorums can be disjoint"],
      hint: 2,
      why: "Only the sum of the two sizes matters: among 227 acceptors, any 28 of them intersect any 200.",
      run: sizes("safe"),
    },
    {
      name: "finds two disjoint quorums",
      points: 2,
      hint: 3,
      why: "One disjoint pair is enough to break Paxos, because a proposer that asks one quorum never hears what the other has accepted.",
      run: lists("gap"),
    },
    {
      name: "returns null if there is no disjoint pair",
      points: 1,
      needs: ["finds two disjoint quorums"],
      hint: 3,
      why: "A false alarm rules out a safe system. All that Paxos needs is that each phase-1 quorum intersects each phase-2 quorum.",
      run: lists("no gap"),
    },
    {
      name: "four acceptors with your majorities choose a value, and never two",
      points: 0,
      isRun: true,
      why: "This is what quorums are for: Paxos must be able to choose a value, and must never choose a second one.",
      run: protocolRun((module) => {
        const size = module.majoritySize(4);
        return {
          claim: `majoritySize(4) is ${size}`,
          expected: "3",
          finding: paxosWith(bySize(4, awaited(size), awaited(size))),
        };
      }),
    },
  ],
  mutants,
  lessonFunctions: { mayBeMissing: exportedAs("crashesTolerated") },
});
