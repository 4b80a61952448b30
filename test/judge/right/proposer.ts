import {
  broadcast,
  compareBallots,
  highestBallot,
  sameBallot,
  unchanged,
  type Ballot,
  type NodeId,
} from "../../../src/protocols/core/index.ts";
import type {
  AcceptedProposal,
  ProposerContext,
  ProposerRole,
  ProposerState,
} from "../../../src/protocols/single-decree/index.ts";
import {
  proposers,
  reference,
  whenPreparing,
  withEffects,
  writingRound,
  type Effects,
  type Role,
  type State,
  type Step,
} from "../../../src/judge/exercises/proposer/mutants/common.ts";

/** A proposer that stays in the round of the highest ballot that it knows, if its own id is enough to outbid that ballot. */
export const inLowestRound: Partial<Role> = {
  onPropose: (state, value, context) =>
    state.task === null ? reference.onPropose(below(state, context), value, context) : unchanged(state),
  onRetry: (state, context) =>
    state.task === null ? unchanged(state) : reference.onRetry(below(state, context), context),
};

const below = (state: State, { self }: ProposerContext): State =>
  state.highest !== null && state.highest.node < self
    ? { ...state, highest: { ...state.highest, round: state.highest.round - 1 } }
    : state;

/** Its own fields. Of the contract's fields, only the highest ballot is up to date. */
interface Own extends ProposerState<string> {
  readonly wish?: string | null;
  readonly tries?: number;
  readonly leading?: Ballot | null;
  readonly answers?: readonly { readonly from: NodeId; readonly accepted: AcceptedProposal<string> | null }[];
}

function begin(state: Own, wish: string, { self, quorums, retry }: ProposerContext): Step {
  const leading = { round: (state.highest?.round ?? 0) + 1, node: self };
  const tries = (state.tries ?? 0) + 1;
  const next: Own = { ...state, highest: leading, wish, tries, leading, answers: [] };
  return {
    state: next,
    effects: [
      { kind: "persist", value: { highest: leading } },
      ...broadcast(quorums.acceptors, { kind: "prepare" as const, ballot: leading }),
      { kind: "set-timer", timer: "retry", after: retry.patience(tries) },
    ],
  };
}

/** Stores all promises, and looks for the highest report when there are enough. */
const ownShape: ProposerRole<string> = {
  initial: { highest: null, task: null, phase: { kind: "idle" } },
  onPropose: (state: Own, value, context) =>
    state.wish === undefined || state.wish === null ? begin(state, value, context) : unchanged(state),
  onRetry: (state: Own, context) =>
    state.wish === undefined || state.wish === null ? unchanged(state) : begin(state, state.wish, context),
  onPromise(state: Own, from, { ballot, accepted }, { quorums }) {
    const { leading = null, answers = null } = state;
    if (leading === null || answers === null || !sameBallot(leading, ballot)) return unchanged(state);
    if (answers.some((answer) => answer.from === from)) return unchanged(state);
    const all = [...answers, { from, accepted }];
    if (!quorums.isPhase1Quorum(all.map((answer) => answer.from).sort((a, b) => a - b))) {
      const next: Own = { ...state, answers: all };
      return { state: next, effects: [] };
    }
    const [highest] = all
      .flatMap((answer) => answer.accepted ?? [])
      .sort((a, b) => compareBallots(b.ballot, a.ballot));
    const { answers: _, ...asking } = state;
    const value = highest?.value ?? state.wish!;
    return {
      state: asking,
      effects: broadcast(quorums.acceptors, { kind: "accept" as const, ballot, value }),
    };
  },
  onNack(state: Own, { ballot, promised }, { retry }) {
    const { leading = null } = state;
    const informed: Own = { ...state, highest: highestBallot(state.highest, promised) };
    if (leading === null || !sameBallot(leading, ballot)) return { state: informed, effects: [] };
    const next: Own = { ...informed, leading: null };
    return {
      state: next,
      effects: [{ kind: "set-timer", timer: "retry", after: retry.backoff(state.tries!) }],
    };
  },
  onLearned(state: Own) {
    const next: Own = { ...state, wish: null, leading: null, tries: 0 };
    return { state: next, effects: [{ kind: "cancel-timer", timer: "retry" }] };
  },
};

/** Adds fields that its type does not have. */
const withMore = <T extends object>(data: T, more: object): T => ({ ...data, ...more });

const writesFirst = (effects: Effects): Effects => [
  ...effects.filter(({ kind }) => kind === "persist"),
  ...effects.filter(({ kind }) => kind !== "persist").toReversed(),
];

/** The same proposer with other rounds for its ballots. */
function inRounds(first: (self: NodeId) => number, step: number): Partial<Role> {
  const before = (state: State, { self }: ProposerContext): State => ({
    ...state,
    highest:
      state.highest === null
        ? { round: first(self) - 1, node: self }
        : { ...state.highest, round: state.highest.round + step - 1 },
  });
  return {
    onPropose: (state, value, context) =>
      state.task === null ? reference.onPropose(before(state, context), value, context) : unchanged(state),
    onRetry: (state, context) =>
      state.task === null ? unchanged(state) : reference.onRetry(before(state, context), context),
  };
}

/** Adds a field of its own to the state. */
function keeping<Own extends object>(initial: Own, next: (own: Own) => Own): Partial<Role> {
  const keep = (before: State, { state, effects }: Step): Step => ({
    state: { ...next({ ...initial, ...before }), ...state },
    effects,
  });
  return {
    initial: { ...initial, ...reference.initial },
    onPropose: (state, ...question) => keep(state, reference.onPropose(state, ...question)),
    onRetry: (state, context) => keep(state, reference.onRetry(state, context)),
    onPromise: (state, ...question) => keep(state, reference.onPromise(state, ...question)),
    onNack: (state, ...question) => keep(state, reference.onNack(state, ...question)),
    onLearned: (state) => keep(state, reference.onLearned(state)),
  };
}

/** Correct solutions that differ from the reference. */
export const variants = proposers({
  "begins with round 0": inRounds(() => 0, 1),
  "begins with round 7": inRounds(() => 7, 1),
  "begins with a round that depends on its node": inRounds((self) => 3 * self, 1),
  "goes up by ten rounds at a time": inRounds(() => 10, 10),
  "leaves a few rounds out when it tries again": {
    onRetry(state, context) {
      const highest = state.highest && { ...state.highest, round: state.highest.round + 2 };
      return reference.onRetry({ ...state, highest }, context);
    },
  },
  "stores every promise, in custom fields": ownShape,
  "counts its inputs": keeping({ happened: 0 }, ({ happened }) => ({ happened: happened + 1 })),
  "remembers the last value that was reported to it": {
    onPromise(state, from, message, context) {
      const step = reference.onPromise(state, from, message, context);
      return message.accepted === null
        ? step
        : { ...step, state: withMore(step.state, { reported: message.accepted }) };
    },
  },
  "also persists the ballot that a nack names": {
    onNack(state, message, context) {
      const step = reference.onNack(state, message, context);
      const { highest } = step.state;
      return withEffects(step, (effects) => [{ kind: "persist", value: { highest } }, ...effects]);
    },
  },
  "persists a ballot ten rounds above the one that it uses": writingRound((round) => round + 10),
  "adds its value to its prepares": whenPreparing((effects, _, state) =>
    effects.map((effect) =>
      effect.kind === "send" && effect.message.kind === "prepare"
        ? { ...effect, message: withMore(effect.message, { wish: state.task?.value }) }
        : effect,
    ),
  ),
  "sets its timer first, and asks the last acceptor first": whenPreparing(writesFirst),
  "cancels its timer before it sets it": whenPreparing((effects) =>
    effects.flatMap((effect): Effects =>
      effect.kind === "set-timer" ? [{ kind: "cancel-timer", timer: "retry" }, effect] : [effect],
    ),
  ),
  "stays in the highest known round if its own id is higher": inLowestRound,
  "keeps an adopted value as its own": {
    onPromise(state, from, message, context) {
      const step = reference.onPromise(state, from, message, context);
      const { phase, task } = step.state;
      return phase.kind === "accepting" && task !== null
        ? { ...step, state: { ...step.state, task: { ...task, value: phase.value } } }
        : step;
    },
  },
  "repeats its accept before it starts the next ballot": {
    onRetry(state, context) {
      const step = reference.onRetry(state, context);
      const { phase, task } = state;
      if (phase.kind !== "accepting" || task === null) return step;
      const { ballot, value } = phase;
      return withEffects(step, (effects) => [
        ...broadcast(context.quorums.acceptors, { kind: "accept" as const, ballot, value }),
        ...effects,
      ]);
    },
  },
  "sends every accept twice": {
    onPromise: (state, from, message, context) =>
      withEffects(reference.onPromise(state, from, message, context), (effects) => [...effects, ...effects]),
  },
  "goes above the ballots that promises report, too": {
    onPromise(state, from, message, context) {
      const step = reference.onPromise(state, from, message, context);
      const highest = highestBallot(step.state.highest, message.accepted?.ballot ?? null);
      return { ...step, state: { ...step.state, highest } };
    },
  },
  "keeps promises in the order in which they came": {
    onPromise(state, from, message, context) {
      const { phase } = state;
      if (phase.kind !== "preparing") return reference.onPromise(state, from, message, context);
      const sorted = { ...state, phase: { ...phase, promises: phase.promises.toSorted((a, b) => a - b) } };
      const step = reference.onPromise(sorted, from, message, context);
      if (step.state.phase.kind !== "preparing") return step;
      const latest = step.state.phase.promises.filter((node) => !phase.promises.includes(node));
      const promises = [...phase.promises, ...latest];
      return { ...step, state: { ...step.state, phase: { ...step.state.phase, promises } } };
    },
  },
  // Shortcuts that change nothing, because a proposer leads one ballot in a round, and its next one is in a higher round.
  "tells its own ballots apart by their rounds": {
    onPromise(state, from, message, context) {
      const { phase } = state;
      const isMine = phase.kind === "preparing" && phase.ballot.round === message.ballot.round;
      return isMine
        ? reference.onPromise(state, from, { ...message, ballot: phase.ballot }, context)
        : unchanged(state);
    },
  },
  "compares nacks by round only": {
    onNack(state, message, context) {
      const step = reference.onNack(state, message, context);
      const { highest } = step.state;
      const isSameRound = state.highest !== null && highest?.round === state.highest.round;
      return isSameRound && compareBallots(highest, state.highest) > 0
        ? { ...step, state: { ...step.state, highest: state.highest } }
        : step;
    },
  },
});
