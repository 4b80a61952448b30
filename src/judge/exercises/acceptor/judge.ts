import type { Ballot } from "../../../protocols/core/index.ts";
import type { AcceptorRole } from "../../../protocols/single-decree/index.ts";
import { ballotOf, sameRound } from "../../../course/scenarios/learner-functions.ts";
import { exerciseWithPort, functionsOfRole, type LessonFunction } from "../../core/exercise.ts";
import { acceptorState, acceptorTransition } from "../../core/shapes.ts";
import { agreement, agreementWithCrashes } from "./agreement.ts";
import { withCrashes, withoutCrashes } from "./histories.ts";
import { accepting, writing } from "./mutants/accepting.ts";
import { promising, published } from "./mutants/promising.ts";
import { acceptorSources, port, type AcceptorModule } from "./port.ts";

type OnRequest = AcceptorRole<string>["onAccept"];

/**
 * Builds a handler in which the learner's predicate decides whether to grant the request, and the reference does the rest. The
 * promise is hidden from the reference, which could otherwise refuse a request that the predicate has granted.
 */
const agreesIf = (name: "onPrepare" | "onAccept"): LessonFunction<AcceptorModule> => ({
  build: (may: (promised: Ballot | null, ballot: Ballot) => boolean, { acceptorRole }) => ({
    acceptorRole() {
      const role = acceptorRole();
      const agree = role[name] as OnRequest;
      const answer: OnRequest = (state, from, message, learners) =>
        may(state.promised, message.ballot)
          ? agree({ ...state, promised: null }, from, message, learners)
          : refuse(state, from, message.ballot);
      return { ...role, [name]: answer };
    },
  }),
});

const refuse = (state: Parameters<OnRequest>[0], to: number, ballot: Ballot): ReturnType<OnRequest> => ({
  state,
  effects: [{ kind: "send", to, message: { kind: "nack", ballot, promised: state.promised ?? ballot } }],
});

export const exercise = exerciseWithPort(port, {
  harm: "two different values are chosen",
  answers: { initial: acceptorState, onPrepare: acceptorTransition, onAccept: acceptorTransition },
  sources: acceptorSources("acceptorRole"),
  points: 13,
  cases: [
    {
      name: "promises a higher ballot, and reports the proposal that it has accepted",
      points: 1,
      needs: ["keeps its accepted proposal when it promises", "refuses a prepare below its promise"],
      hint: 2,
      why: "This is the promise rule. The accepted value may already be chosen, and this report may be the only way for the next proposer to find out.",
      run: withoutCrashes("promises"),
    },
    {
      name: "keeps its accepted proposal when it promises",
      points: 1,
      hint: 2,
      why: "This is the promise rule. A promise adds an obligation and cancels none: every later proposer needs the same report.",
      run: withoutCrashes("keeps its proposal"),
    },
    {
      name: "refuses a prepare below its promise",
      points: 1,
      needs: ["promises a higher ballot", "accepts at the promised"],
      hint: 1,
      why: "This is the promise rule. An acceptor that promises a lower ballot tends to forget the higher one, whose proposer is counting on it.",
      run: withoutCrashes("refuses a prepare"),
    },
    {
      name: "tells the truth when a prepare is duplicated",
      points: 1,
      needs: ["keeps its accepted proposal when it promises", "refuses a prepare below its promise"],
      hint: 2,
      why: "This is the promise rule. The first reply may have been lost, so the proposer may act on the second. It has to be just as true.",
      run: withoutCrashes("duplicate prepare"),
    },
    {
      name: "accepts at the promised ballot, and tells every learner",
      points: 1,
      needs: [
        "keeps its accepted proposal when it promises",
        "refuses a prepare below its promise",
        "refuses an accept below its promise",
      ],
      hint: 1,
      why: "This is the accept rule. A learner recognises a chosen value by counting matching accepted messages, so each learner needs an accurate one.",
      run: withoutCrashes("accepts"),
    },
    {
      name: "never lets a late proposal replace a higher one",
      points: 1,
      needs: [
        "keeps its accepted proposal when it promises",
        "refuses a prepare below its promise",
        "refuses an accept below its promise",
      ],
      hint: 2,
      why: "This is the accept rule. An accept can overtake its own prepare. If a lower proposal then takes its place, the next proposer is told about the wrong value.",
      run: withoutCrashes("highest proposal"),
    },
    {
      name: "refuses an accept below its promise",
      points: 1,
      needs: ["keeps its accepted proposal when it promises", "accepts at the promised"],
      hint: 1,
      why: "This is the accept rule. The proposer of the higher ballot picked its value on the assumption that this acceptor accepts nothing lower.",
      run: withoutCrashes("refuses an accept"),
    },
    {
      name: "persists its state before it replies",
      points: 1,
      needs: ["keeps its accepted proposal when it promises", "accepts at the promised"],
      hint: 3,
      why: "The power can fail between any two effects. After the restart, everything that other nodes were told must still be true.",
      run: withCrashes("durable"),
    },
    {
      name: "three acceptors choose a value, and never two",
      points: 0,
      isRun: true,
      why: "This is what all the rules are for: Paxos must be able to choose a value, and must never choose a second one.",
      run: agreement,
    },
    {
      name: "three acceptors never choose two values, even when one crashes and restarts",
      points: 0,
      isRun: true,
      why: "A restarted acceptor is still bound by everything that it said before the crash.",
      run: agreementWithCrashes,
    },
  ],
  mutants: [...accepting, ...promising, ...writing, ...published],
  lessonFunctions: {
    ...functionsOfRole<AcceptorModule>("acceptorRole", ["onPrepare", "onAccept"]),
    mayPromise: agreesIf("onPrepare"),
    mayAccept: {
      ...agreesIf("onAccept"),
      examples: [
        [[ballotOf(3, 3), ballotOf(3, 3)], true, "This is the ballot that the acceptor has promised."],
        [[ballotOf(3, 3), ballotOf(2, 4)], false, "The acceptor has promised to accept nothing below 3:3."],
        [[ballotOf(3, 3), ballotOf(3, 1)], false, sameRound],
        [[ballotOf(10, 0), ballotOf(9, 0)], false, "Round 9 is lower than round 10."],
        [[ballotOf(3, 3), ballotOf(4, 1)], true, "A higher ballot breaks no promise."],
        [[null, ballotOf(3, 3)], true, "The acceptor has not made any promise yet."],
      ],
    },
  },
});
