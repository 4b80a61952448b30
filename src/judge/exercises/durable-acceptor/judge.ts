import { ballotOf } from "../../../course/scenarios/learner-functions.ts";
import { acceptorThatWrites, type WriteRule } from "../../../course/scenarios/paxos/roles.ts";
import { exerciseWithPort, functionsOfRole } from "../../core/exercise.ts";
import { acceptorState, acceptorTransition } from "../../core/shapes.ts";
import { agreementOfOne, agreementOfThree } from "../acceptor/agreement.ts";
import { withCrashes } from "../acceptor/histories.ts";
import { acceptorSources } from "../acceptor/port.ts";
import { restarts, writes } from "./histories.ts";
import { mutants } from "./mutants.ts";
import { port, type DurableModule } from "./port.ts";

const afterPromise = { promised: ballotOf(1, 2), accepted: null };

export const exercise = exerciseWithPort(port, {
  harm: "two different values are chosen",
  answers: { initial: acceptorState, onPrepare: acceptorTransition, onAccept: acceptorTransition },
  sources: acceptorSources("durableAcceptor"),
  points: 16,
  cases: [
    {
      name: "promises, accepts and refuses as an acceptor must",
      points: 0,
      hint: { none: "The stub already does this, and the acceptor exercise explains it." },
      why: "Stable storage only preserves what the acceptor has decided, so the decisions have to be correct first.",
      run: writes("protocol"),
    },
    {
      name: "persists its whole state when it promises",
      points: 2,
      hint: 1,
      why: "A write replaces everything on the disk, so it has to contain both the new promise and the proposal that was accepted earlier.",
      run: restarts("prepare"),
    },
    {
      name: "persists its whole state when it accepts",
      points: 2,
      needs: ["promises, accepts and refuses"],
      hint: 1,
      why: "Without the proposal on disk, a chosen value can be forgotten. Without the promise, a lower proposal can replace it.",
      run: restarts("accept"),
    },
    {
      name: "sends no reply before the state behind it is on disk",
      points: 3,
      hint: 2,
      why: "The power can fail right after a message has left, and its recipient then relies on something that the acceptor has forgotten.",
      run: withCrashes("durable"),
    },
    {
      name: "writes at most once per step",
      points: 1,
      needs: [
        "persists its whole state when it promises",
        "sends no reply before",
        "writes nothing when it repeats a reply",
      ],
      hint: 2,
      why: "A synchronous write takes most of the time of a step, and one write covers all of the step's messages.",
      run: writes("once"),
    },
    {
      name: "writes nothing when it refuses",
      points: 1,
      needs: [
        "persists its whole state when it promises",
        "sends no reply before",
        "writes nothing when it repeats a reply",
      ],
      hint: 3,
      why: "A refusal changes nothing. If it cost a write, late proposers would slow down the current one.",
      run: writes("refusal"),
    },
    {
      name: "writes nothing when it repeats a reply",
      points: 1,
      hint: 3,
      why: "The disk already holds everything that the repeated reply depends on, so the write only adds latency.",
      run: writes("repeat"),
    },
    {
      name: "a single acceptor never chooses two values, however often it crashes",
      points: 0,
      isRun: true,
      why: "With one acceptor, its disk is the only record of what has been promised and chosen.",
      run: agreementOfOne,
    },
    {
      name: "three acceptors never choose two values, whenever they crash",
      points: 0,
      isRun: true,
      why: "Two majorities may have only one acceptor in common, so agreement can depend on what that acceptor remembers.",
      run: agreementOfThree,
    },
  ],
  mutants,
  lessonFunctions: {
    ...functionsOfRole<DurableModule>("durableAcceptor", ["onPrepare", "onAccept"]),
    mustWrite: {
      build: (mustWrite: WriteRule) => ({ durableAcceptor: () => acceptorThatWrites(mustWrite) }),
      examples: [
        [[{ promised: null, accepted: null }, afterPromise], true, "A proposer relies on this promise."],
        [
          [afterPromise, { ...afterPromise, accepted: { ballot: ballotOf(1, 2), value: "drains" } }],
          true,
          "This vote may complete a quorum, so that the value is chosen.",
        ],
        [[afterPromise, afterPromise], false, "Nothing has changed, as after a refusal."],
      ],
    },
  },
});
