import { broadcast, isAbove, sameBallot, majority, nodes } from "../../../../src/protocols/core/index.ts";
import type { ProposerState } from "../../../../src/protocols/single-decree/index.ts";
import { ask, easyToAccept, kite, primary, trio, easyToPrepare } from "./bounds.ts";
import { proposer, type Mutant } from "./variant.ts";
import { oneMore } from "./quorums.ts";

type Preparing = Extract<ProposerState<string>["phase"], { kind: "preparing" }>;
type Report = Preparing["highestAccepted"];

/** The state with another opinion on what has been reported so far. */
const withReport = (
  state: ProposerState<string>,
  change: (reported: Report) => Report,
): ProposerState<string> =>
  state.phase.kind === "preparing"
    ? { ...state, phase: { ...state.phase, highestAccepted: change(state.phase.highestAccepted) } }
    : state;

/** Proposers that pick another value than the one they have to (P2c, *Paxos Made Simple*, section 2.2). */
export const proposerValueMutants: readonly Mutant[] = [
  {
    name: "the proposer insists on its own value",
    bounds: { quorums: easyToAccept, ballots: 2 },
    steps: 12,
    unsafeVote: 12,
    proposer: {
      onPromise: (state, from, message, context) =>
        proposer.onPromise(state, from, { ...message, accepted: null }, context),
    },
  },
  {
    name: "the proposer adopts the first value reported",
    bounds: { quorums: primary, ballots: 3 },
    steps: 14,
    unsafeVote: 14,
    proposer: {
      onPromise(state, from, message, context) {
        const isFirst = state.phase.kind === "preparing" && state.phase.highestAccepted === null;
        const heeded = isFirst ? message : { ...message, accepted: null };
        return proposer.onPromise(state, from, heeded, context);
      },
    },
  },
  {
    name: "the proposer adopts the last value reported",
    bounds: { quorums: kite, ballots: 3, refusals: "unsaid", deadMessages: "left out" },
    steps: 16,
    unsafeVote: 14,
    proposer: {
      onPromise: (state, from, message, context) =>
        proposer.onPromise(
          withReport(state, (reported) => (message.accepted === null ? reported : null)),
          from,
          message,
          context,
        ),
    },
  },
  {
    name: "the proposer adopts the value reported at the lowest ballot",
    bounds: { quorums: primary, ballots: 3 },
    steps: 14,
    unsafeVote: 14,
    proposer: {
      onPromise(state, from, message, context) {
        const { accepted } = message;
        const lowest = (reported: Report): Report =>
          accepted !== null && reported !== null && isAbove(reported.ballot, accepted.ballot)
            ? null
            : reported;
        const known = withReport(state, lowest);
        const isLower = known.phase.kind === "preparing" && known.phase.highestAccepted === null;
        return proposer.onPromise(known, from, isLower ? message : { ...message, accepted: null }, context);
      },
    },
  },
  {
    name: "the proposer, already asking to accept one value, hears of another and asks to accept that too",
    bounds: { quorums: trio, ballots: 2 },
    steps: 17,
    unsafeVote: 15,
    proposer: {
      onPromise(state, from, message, context) {
        const { phase } = state;
        const { accepted, ballot } = message;
        const isLate = phase.kind === "accepting" && sameBallot(phase.ballot, ballot);
        if (!isLate || accepted === null || accepted.value === phase.value) {
          return proposer.onPromise(state, from, message, context);
        }
        const { value } = accepted;
        return {
          state: { ...state, phase: { ...phase, value } },
          effects: broadcast(context.quorums.acceptors, { kind: "accept" as const, ballot, value }),
        };
      },
    },
  },
  {
    name: "the proposer that may pick any value picks one that nobody has proposed",
    bounds: { quorums: easyToAccept, ballots: 1, requests: [ask(0)] },
    breaks: "validity",
    steps: 7,
    unsafeVote: null,
    proposer: {
      onPropose: (state, _, context) => proposer.onPropose(state, "a plan of its own", context),
    },
  },
];

/** Proposers that lead a ballot which is not theirs to lead, or not yet. */
export const proposerBallotMutants: readonly Mutant[] = [
  {
    name: "the proposer begins again with round 1 for every new request",
    bounds: {
      quorums: easyToPrepare,
      ballots: 1,
      requests: [ask(0, "plan A"), ask(0, "plan B")],
      crashes: 1,
    },
    steps: 12,
    unsafeVote: 9,
    proposer: {
      onPropose: (state, value, context) => proposer.onPropose({ ...state, highest: null }, value, context),
    },
  },
  {
    name: "two proposers may lead the same ballot",
    bounds: { quorums: easyToAccept, ballots: 1, requests: [ask(0), ask(1)] },
    steps: 12,
    unsafeVote: 12,
    proposer: {
      onPropose: (state, value, context) => proposer.onPropose(state, value, { ...context, self: 0 }),
      onRetry: (state, context) => proposer.onRetry(state, { ...context, self: 0 }),
    },
  },
  {
    name: "the proposer tries the same ballot again",
    bounds: { quorums: easyToPrepare, ballots: 2, timers: "any moment", attempts: 2 },
    steps: 14,
    unsafeVote: 12,
    proposer: {
      onRetry(state, context) {
        const { phase } = state;
        if (phase.kind === "idle") return proposer.onRetry(state, context);
        const { round, node } = phase.ballot;
        return proposer.onRetry({ ...state, highest: { round: round - 1, node } }, context);
      },
    },
  },
  {
    name: "the proposer skips phase 1 when it tries again",
    bounds: { quorums: easyToAccept, ballots: 3 },
    steps: 9,
    unsafeVote: 3,
    proposer: {
      onRetry(state, context) {
        const { state: next, effects } = proposer.onRetry(state, context);
        if (next.phase.kind !== "preparing" || next.task === null) return { state: next, effects };
        const { ballot } = next.phase;
        const { value } = next.task;
        return {
          state: { ...next, phase: { kind: "accepting", ballot, value } },
          effects: [
            ...effects.filter(({ kind }) => kind !== "send"),
            ...broadcast(context.quorums.acceptors, { kind: "accept" as const, ballot, value }),
          ],
        };
      },
    },
  },
  {
    name: "the proposer counts promises, not acceptors",
    bounds: { quorums: easyToAccept, ballots: 2, duplicates: 1 },
    steps: 11,
    unsafeVote: 5,
    // Of three, two promises of one other node make no quorum that its own and one other would not.
    storms: majority(nodes(5)),
    proposer: {
      onPromise(state, from, message, context) {
        const nth = state.phase.kind === "preparing" ? state.phase.promises.length : from;
        return proposer.onPromise(state, nth, message, context);
      },
    },
  },
  {
    name: "the proposer counts promises made for its earlier ballots",
    bounds: { quorums: easyToAccept, ballots: 3 },
    steps: 13,
    unsafeVote: 7,
    proposer: {
      onPromise(state, from, message, context) {
        const ballot = state.phase.kind === "preparing" ? state.phase.ballot : message.ballot;
        return proposer.onPromise(state, from, { ...message, ballot }, context);
      },
    },
  },
  {
    name: "the proposer takes a refusal for a promise",
    bounds: { quorums: easyToAccept, ballots: 3 },
    steps: 14,
    unsafeVote: 14,
    node: (right) => ({
      ...right,
      step(state, input, context) {
        if (input.kind !== "message" || input.message.kind !== "nack")
          return right.step(state, input, context);
        const { ballot } = input.message;
        const message = { kind: "promise", ballot, accepted: null } as const;
        return right.step(state, { ...input, message }, context);
      },
    }),
  },
  {
    name: "the proposer is content with one promise too few",
    bounds: { quorums: easyToAccept, ballots: 2 },
    steps: 8,
    unsafeVote: 4,
    proposer: {
      onPromise: (state, from, message, context) =>
        proposer.onPromise(state, from, message, { ...context, quorums: oneMore(context.quorums) }),
    },
  },
];
