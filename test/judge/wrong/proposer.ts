import {
  broadcast,
  compareBallots,
  highestBallot,
  nextBallot,
  sameBallot,
  unchanged,
  withNode,
} from "../../../src/protocols/core/index.ts";
import {
  proposerRole,
  type AcceptedProposal,
  type ProposerContext,
  type ProposerRole,
  type ProposerState,
  type ProposerTransition,
} from "../../../src/protocols/single-decree/index.ts";
import type { ProposerModule } from "../../../src/judge/exercises/proposer/port.ts";
import type { WrongTry } from "./tries.ts";

type Role = ProposerRole<string>;
type State = ProposerState<string>;
type Report = AcceptedProposal<string> | null;

const right = proposerRole<string>();
const proposer = (changed: Partial<Role>): ProposerModule => ({
  proposerRole: () => ({ ...right, ...changed }),
});

interface Ideas {
  readonly isMine: (
    theirs: { round: number; node: number },
    mine: { round: number; node: number },
  ) => boolean;
  readonly keep: (known: Report, heard: Report) => Report;
  readonly isEnough: (promises: readonly number[], context: ProposerContext) => boolean;
}

/** `onPromise`, as somebody writes it who has followed the hints, up to these ideas. */
const onPromise =
  ({
    isMine = sameBallot,
    keep = higher,
    isEnough = (promises, { quorums }) => quorums.isPhase1Quorum(promises),
  }: Partial<Ideas>): Role["onPromise"] =>
  (state, from, message, context) => {
    const { phase, task } = state;
    if (phase.kind !== "preparing" || task === null) return unchanged(state);
    const { ballot } = phase;
    if (!isMine(message.ballot, ballot)) return unchanged(state);
    const promises = withNode(phase.promises, from);
    const highestAccepted = keep(phase.highestAccepted, message.accepted);
    if (!isEnough(promises, context))
      return { state: { ...state, phase: { ...phase, promises, highestAccepted } }, effects: [] };
    const value = highestAccepted?.value ?? task.value;
    return {
      state: { ...state, phase: { kind: "accepting", ballot, value } },
      effects: broadcast(context.quorums.acceptors, { kind: "accept" as const, ballot, value }),
    };
  };

const higher = (a: Report, b: Report): Report =>
  a === null || b === null ? (a ?? b) : compareBallots(b.ballot, a.ballot) > 0 ? b : a;

/** Begins a ballot, and may write down the one before it. */
function begin(
  state: State,
  task: State["task"] & {},
  { self, quorums, retry }: ProposerContext,
  persists: boolean,
): ProposerTransition<string> {
  const ballot = nextBallot(self, state.highest);
  return {
    state: {
      highest: ballot,
      task,
      phase: { kind: "preparing", ballot, promises: [], highestAccepted: null },
    },
    effects: [
      ...(persists ? [{ kind: "persist" as const, value: { highest: state.highest } }] : []),
      ...broadcast(quorums.acceptors, { kind: "prepare" as const, ballot }),
      { kind: "set-timer", timer: "retry", after: retry.patience(task.attempt) },
    ],
  };
}

const beginning = (persists: boolean): Partial<Role> => ({
  onPropose: (state, value, context) =>
    state.task === null ? begin(state, { value, attempt: 1 }, context, persists) : unchanged(state),
  onRetry: (state, context) =>
    state.task === null
      ? unchanged(state)
      : begin(state, { ...state.task, attempt: state.task.attempt + 1 }, context, persists),
});

export const tries: readonly WrongTry<ProposerModule>[] = [
  {
    name: "keeps the last report instead of the highest",
    module: proposer({ onPromise: onPromise({ keep: (known, heard) => heard ?? known }) }),
    causes: ["proposes the value of the highest-numbered proposal that is reported"],
  },
  {
    name: "always proposes its own value",
    module: proposer({ onPromise: onPromise({ keep: () => null }) }),
    causes: ["proposes the value of the highest-numbered proposal that is reported"],
  },
  {
    name: "counts promises for any ballot",
    module: proposer({ onPromise: onPromise({ isMine: () => true }) }),
    causes: ["counts only promises for its current ballot"],
  },
  {
    name: "gives a Set to the quorum system",
    module: proposer({
      onPromise: onPromise({
        isEnough: (promises, { quorums }) => quorums.isPhase1Quorum(new Set(promises) as never),
      }),
    }),
    causes: [
      "sends no accept before a phase-1 quorum has promised",
      "sends its accept to every acceptor once, with its own value if none is reported",
      "has sent its accept when all acceptors have promised, but not after one promise",
    ],
  },
  {
    name: "needs more than half, whatever the quorums are",
    module: proposer({
      onPromise: onPromise({
        isEnough: (promises, { quorums }) => promises.length > quorums.acceptors.length / 2,
      }),
    }),
    causes: [
      "sends its accept to every acceptor once, with its own value if none is reported",
      "sends no accept before a phase-1 quorum has promised",
    ],
  },
  {
    name: "needs one promise more",
    module: proposer({
      onPromise: onPromise({
        isEnough: (promises, { quorums }) => quorums.isPhase1Quorum(promises.slice(1)),
      }),
    }),
    causes: ["sends its accept to every acceptor once, with its own value if none is reported"],
  },
  {
    name: "persists nothing when it starts a ballot",
    module: proposer(beginning(false)),
    causes: ["persists its ballot before it sends the prepare"],
  },
  {
    name: "persists the previous ballot",
    module: proposer(beginning(true)),
    causes: ["persists its ballot before it sends the prepare"],
  },
  {
    name: "treats every nack as current, and retries immediately",
    module: proposer({
      onNack: (state, { promised }) => ({
        state: { ...state, highest: highestBallot(state.highest, promised), phase: { kind: "idle" } },
        effects: [{ kind: "set-timer", timer: "retry", after: { min: 0, max: 0 } }],
      }),
    }),
    causes: [
      "abandons a refused ballot and backs off, in either phase",
      "carries on after a late nack for an earlier ballot",
    ],
  },
  {
    name: "ignores nacks, as the stub does",
    module: proposer({ onNack: (state) => unchanged(state) }),
    causes: ["abandons a refused ballot and backs off, in either phase"],
  },
];
