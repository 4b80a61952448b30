import {
  proposers,
  whenPreparing,
  reference,
  adopting,
} from "../../../src/judge/exercises/proposer/mutants/common.ts";
import { reading, wiping, type Report } from "../../../src/judge/exercises/proposer/mutants/published.ts";
import { broadcast, compareBallots, sameBallot, sameData } from "../../../src/protocols/core/index.ts";
import { inLowestRound } from "../right/proposer.ts";

const hundreds = ({ ballot }: Report): number => 100 * ballot.round + ballot.node;

/** Forgets the highest report so far if it looks like none, or like a lower one. */
const forgetting = (isLost: (before: Report, now: Report) => boolean): Partial<typeof reference> =>
  wiping((before, now) => before !== null && now !== null && isLost(before, now));

/** Builds a proposer whose count of attempts stops growing at `most`. */
const counting = (most: number): Partial<typeof reference> => ({
  onRetry(state, context) {
    const { state: next, effects } = reference.onRetry(state, context);
    const task = next.task && { ...next.task, attempt: Math.min(next.task.attempt, most) };
    return { state: { ...next, task }, effects };
  },
});

export const planted = proposers({
  "compares reported ballots as 10 × round + node": adopting((a, b) =>
    10 * b.ballot.round + b.ballot.node > 10 * a.ballot.round + a.ballot.node ? b : a,
  ),
  "reads at most five reports": reading(
    (_, phase) => phase.kind === "preparing" && phase.promises.length < 5,
  ),
  "compares reported ballots as 100 × round + node": forgetting(
    (before, now) => hundreds(now) > hundreds(before),
  ),
  "sends its prepare to at most ten acceptors": whenPreparing((effects, { quorums }) =>
    effects.filter((effect) => effect.kind !== "send" || quorums.acceptors.indexOf(effect.to) < 10),
  ),
});

export const contrived = proposers({
  "overlooks a report that is exactly one round higher": adopting((a, b) => {
    const isHigher = compareBallots(b.ballot, a.ballot) > 0 && b.ballot.round !== a.ballot.round + 1;
    return isHigher ? b : a;
  }),
  "waits from its third attempt on as if it were the third": counting(3),
  "drops its task when a value is learned, but continues its ballot": {
    onLearned: (state) => {
      const { state: next, effects } = reference.onLearned(state);
      return { state: { ...next, phase: state.phase }, effects };
    },
  },
  "reuses the round of a nack where its id is higher, but ignores a second nack in that round": {
    onNack(state, message, context) {
      const step = reference.onNack(state, message, context);
      const isSameRound = state.highest?.round === message.promised.round;
      return isSameRound ? { ...step, state: { ...step.state, highest: state.highest } } : step;
    },
    ...inLowestRound,
  },
  "proposes its own value, and then the value of a late promise": {
    onPromise(state, from, message, context) {
      const { phase } = state;
      const isLate = phase.kind === "accepting" && sameBallot(phase.ballot, message.ballot);
      if (!isLate || message.accepted === null || sameData(message.accepted.value, phase.value))
        return reference.onPromise(state, from, message, context);
      const { ballot } = phase;
      const { value } = message.accepted;
      return {
        state: { ...state, phase: { kind: "accepting", ballot, value } },
        effects: broadcast(context.quorums.acceptors, { kind: "accept" as const, ballot, value }),
      };
    },
  },
  "replaces a report of node 0 by any other": forgetting(({ ballot }) => ballot.node === 0),
  "replaces a report of the empty string by any other": forgetting(({ value }) => value === ""),
  "waits from its tenth attempt on as if it were the tenth": counting(10),
});
