import { nodes } from "../../../protocols/core/index.ts";
import type { LearnerRole, SeparateRoles } from "../../../protocols/single-decree/index.ts";
import { exerciseWithPort, type Run } from "../../core/exercise.ts";
import { paxosCheck } from "../../broken-rule/paxos-check.ts";
import { learnerState } from "../../core/shapes.ts";
import { withPlayableRun } from "../../core/playable.ts";
import { paxosModel } from "../../core/run-names.ts";
import { histories } from "./histories.ts";
import { mutants } from "./mutants.ts";
import { learnsFromAll } from "./plain.ts";
import { port, sources, type LearnerCalls } from "./port.ts";

const everyRun =
  (bounds: Pick<SeparateRoles, "proposers" | "ballots" | "duplicate">): Run<LearnerCalls> =>
  (module) => {
    const quorums = { kind: "majority", acceptors: nodes(3) } as const;
    const learner: LearnerRole<string> = {
      initial: module.initial(),
      onAccepted: (state, from, { ballot, value }) =>
        module.onAccepted(state, from, { ballot, value }, quorums),
      onChosen: (state, { ballot, value }) => module.onChosen(state, { ballot, value }),
    };
    const model = paxosModel({ acceptors: 3, nacks: "unsaid", ...bounds }, { learner });
    return paxosCheck({ ...model, deadMessages: "kept" }, 3);
  };

export const exercise = exerciseWithPort(port, {
  harm: "a value is learned that has not been chosen",
  answers: { initial: learnerState, onAccepted: learnerState, onChosen: learnerState },
  sources,
  points: 13,
  cases: [
    {
      name: "learns a value as soon as a phase-2 quorum has accepted it at one ballot",
      points: 2,
      needs: ["has learned the value"],
      hint: 3,
      why: "This is the learning rule. A learner that misses a chosen value keeps its clients waiting.",
      run: histories("quorum"),
    },
    {
      name: "learns nothing before a phase-2 quorum has accepted",
      points: 2,
      needs: ["has learned the value"],
      hint: 3,
      why: "This is the learning rule. A proposal that less than a quorum has accepted can still be overtaken by one with a different value.",
      run: histories("no quorum"),
    },
    {
      name: "counts acceptors, not messages",
      points: 1,
      needs: ["has learned the value"],
      hint: 1,
      why: "This is the learning rule. The network can duplicate a message, and a duplicate must neither add a vote nor remove one.",
      run: histories("duplicates"),
    },
    {
      name: "does not add up the votes of different ballots, even for the same value",
      points: 2,
      needs: ["has learned the value"],
      hint: 2,
      why: "This is the learning rule. Votes from different ballots are not a quorum for any one of them, so a later ballot can still choose a different value.",
      run: histories("separate ballots"),
    },
    {
      name: "keeps the votes of every ballot when they arrive interleaved",
      points: 2,
      needs: ["has learned the value"],
      hint: 2,
      why: "This is the learning rule. Votes can be delayed and reordered. A quorum for any ballot, however old, means that its value is chosen.",
      run: histories("interleaved"),
    },
    {
      name: "never changes its decision when more votes arrive",
      points: 1,
      needs: ["has learned the value"],
      hint: { none: "The contract states this in one sentence." },
      why: "The node announces its decision once, and its clients act on it, so the decision has to be final.",
      run: histories("final"),
    },
    {
      name: "adopts the decision of another learner, unless it already has one",
      points: 0,
      hint: { none: "The stub already does this." },
      why: "One learner can count the votes and tell the others, which saves messages. A decision is final wherever it came from.",
      run: histories("chosen"),
    },
    {
      name: "never learns a value that has not been chosen",
      points: 0,
      isRun: true,
      why: "Until a value is chosen, a different one can still be, and two learners would then disagree.",
      run: withPlayableRun(
        histories("safety"),
        everyRun({ proposers: 1, ballots: 1, duplicate: 1 }),
        everyRun({ proposers: 2, ballots: 2 }),
      ),
    },
    {
      name: "has learned the value when all acceptors have voted, but not after one vote",
      points: 2,
      hint: 3,
      why: "This is the learning rule in its plainest case: one ballot, and no message lost or repeated.",
      run: learnsFromAll,
    },
  ],
  mutants,
});
