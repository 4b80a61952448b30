import {
  broadcast,
  highestBallot,
  isAbove,
  nextBallot,
  sameBallot,
  unchanged,
  withNode,
  type Ballot,
  type NodeId,
  type NodeSet,
  type Protocol,
  type QuorumSystem,
} from "../../../protocols/core/index.ts";
import {
  proposerRole,
  type AcceptedProposal,
  type AcceptorRole,
  type AcceptorState,
  type AcceptorTransition,
  type Nack,
  type Promise,
  type ProposerContext,
  type ProposerRole,
  type ProposerState,
  type ProposerTransition,
  type RoleEffect,
  type Roles,
  type SingleDecree,
} from "../../../protocols/single-decree/index.ts";
import { send } from "../../scenarios/effects.ts";

/** The roles of single-decree Paxos with some rules replaced. */
export function rolesBy(overrides: Partial<PaxosRules>): Pick<Roles<string>, "acceptor" | "proposer"> {
  const rules = { ...soundPaxosRules, ...overrides };
  return { acceptor: createAcceptor(rules), proposer: createProposer(rules) };
}

/** A reply to a prepare request. */
export type Reply = Promise<string> | Nack;

/** Wraps the protocol so that proposers count a nack as an empty promise whenever `isPromise` says so. */
export function counting(
  protocol: Protocol<SingleDecree<string>>,
  isPromise: (reply: Reply) => boolean,
): Protocol<SingleDecree<string>> {
  return {
    ...protocol,
    step(state, input, context) {
      const isRefusal = input.kind === "message" && input.message.kind === "nack";
      if (!isRefusal || !isPromise(input.message)) return protocol.step(state, input, context);
      const { ballot } = input.message;
      const message = { kind: "promise" as const, ballot, accepted: null };
      return protocol.step(state, { ...input, message }, context);
    },
  };
}

type State = AcceptorState<string>;

/** An acceptor that follows the given rules. */
function createAcceptor(rules: PaxosRules): AcceptorRole<string> {
  /** Whether the acceptor has promised a higher ballot than this one. */
  const isTooLow = ({ promised }: State, ballot: Ballot): boolean =>
    promised !== null && !sameBallot(promised, ballot) && !rules.isHigher(ballot, promised);
  const persist = (value: State): readonly RoleEffect<State, string>[] =>
    rules.writesToDisk() ? [{ kind: "persist", value }] : [];
  return {
    initial: { promised: null, accepted: null },
    onPrepare(state, from, { ballot }) {
      if (isTooLow(state, ballot) || !rules.mayPromise(state.promised, ballot))
        return refuse(state, from, ballot);
      const next = { ...state, promised: ballot };
      const accepted = rules.reported(state.accepted);
      return { state: next, effects: [...persist(next), send(from, { kind: "promise", ballot, accepted })] };
    },
    onAccept(state, from, { ballot, value }, learners) {
      if (isTooLow(state, ballot)) return refuse(state, from, ballot);
      // Ignore the request instead of sending a nack, since there is no higher promise for a nack to report.
      if (!rules.mayAccept(state.promised, ballot)) return unchanged(state);
      const promised = rules.promisedAfterAccept(state.promised, ballot);
      const next = { promised, accepted: rules.kept(state.accepted, { ballot, value }) };
      return {
        state: next,
        effects: [...persist(next), ...broadcast(learners, { kind: "accepted" as const, ballot, value })],
      };
    },
  };
}

function refuse(state: State, to: NodeId, ballot: Ballot): AcceptorTransition<string> {
  return { state, effects: [send(to, { kind: "nack", ballot, promised: state.promised! })] };
}

type Proposing = ProposerState<string>;
/** The phase 1 state plus a count of nacks, which only the `mayAsk` rule needs. */
type Preparing = Extract<Proposing["phase"], { kind: "preparing" }> & { readonly refusals?: number };

/** One acceptor's response in phase 1, as the proposer sees it. */
export type Heard = "promise" | "refusal" | "timeout";

/** Starts phase 2 if the rules find the responses so far sufficient. */
function tryPhase2(
  rules: PaxosRules,
  state: Proposing,
  phase: Preparing,
  context: ProposerContext,
): ProposerTransition<string> {
  const { promises, refusals = 0, ballot, highestAccepted } = phase;
  const answers = context.quorums.acceptors.map((_, index): Heard => {
    if (index < promises.length) return "promise";
    return index < promises.length + refusals ? "refusal" : "timeout";
  });
  return (rules.mayAsk?.(answers, answers.length) ?? rules.isEnough(promises, context.quorums))
    ? sendAccepts(state, ballot, highestAccepted?.value ?? state.task!.value, context)
    : { state: { ...state, phase }, effects: [] };
}

/** A proposer that follows the given rules. */
function createProposer(rules: PaxosRules): ProposerRole<string> {
  function startBallot(
    state: Proposing,
    value: string,
    context: ProposerContext,
  ): ProposerTransition<string> {
    const ballot = rules.nextBallot(context.self, state.highest);
    const attempt = (state.task?.attempt ?? 0) + 1;
    const next: Proposing = {
      highest: ballot,
      task: { value, attempt },
      phase: { kind: "preparing", ballot, promises: [], highestAccepted: null },
    };
    const firstPhase = rules.needsPhase1()
      ? {
          state: next,
          effects: broadcast(rules.asks(context.quorums.acceptors, attempt), {
            kind: "prepare" as const,
            ballot,
          }),
        }
      : sendAccepts(next, ballot, value, context);
    return {
      state: firstPhase.state,
      effects: [
        { kind: "persist", value: { highest: ballot } },
        ...firstPhase.effects,
        { kind: "set-timer", timer: "retry", after: context.retry.patience(attempt) },
      ],
    };
  }

  const standard = proposerRole<string>();
  return {
    ...standard,
    onNack(state, message, context) {
      const { phase } = state;
      if (rules.mayAsk && phase.kind === "preparing" && sameBallot(phase.ballot, message.ballot)) {
        const refusals = ((phase as Preparing).refusals ?? 0) + 1;
        const highest = highestBallot(state.highest, message.promised);
        return tryPhase2(rules, { ...state, highest }, { ...phase, refusals }, context);
      }
      return rules.givesUp() ? standard.onNack(state, message, context) : unchanged(state);
    },
    onPropose: (state, value, context) =>
      state.task === null ? startBallot(state, value, context) : unchanged(state),
    onRetry: (state, context) =>
      state.task === null ? unchanged(state) : startBallot(state, state.task.value, context),
    onPromise(state, from, { ballot, accepted }, context) {
      const { phase, task } = state;
      if (phase.kind === "idle" || task === null || !rules.isMine(ballot, phase.ballot))
        return unchanged(state);
      if (phase.kind === "accepting") {
        const value = rules.askAgain(phase.value, accepted);
        return value === null ? unchanged(state) : sendAccepts(state, phase.ballot, value, context);
      }
      const promises = rules.withVoter(phase.promises, from);
      if (promises === phase.promises) return unchanged(state);
      const highestAccepted = rules.keep(phase.highestAccepted, accepted);
      return tryPhase2(rules, state, { ...phase, promises, highestAccepted }, context);
    },
  };
}

/** Phase 2a. */
function sendAccepts(
  state: Proposing,
  ballot: Ballot,
  value: string,
  { quorums }: ProposerContext,
): ProposerTransition<string> {
  return {
    state: { ...state, phase: { kind: "accepting", ballot, value } },
    effects: broadcast(quorums.acceptors, { kind: "accept" as const, ballot, value }),
  };
}

/** An acceptor's last accepted proposal, or null if it has accepted none. */
export type Vote = AcceptedProposal<string> | null;

/** The points that published implementations of single-decree Paxos get wrong, each as a replaceable rule. */
export interface PaxosRules {
  /** Acceptor: whether ballot `a` is higher than `b`. */
  readonly isHigher: (a: Ballot, b: Ballot) => boolean;
  /** Acceptor: whether it may promise `ballot`, which is not lower than its current promise. */
  readonly mayPromise: (promised: Ballot | null, ballot: Ballot) => boolean;
  /** Acceptor: whether it may accept a proposal at `ballot`, which is not lower than its current promise. */
  readonly mayAccept: (promised: Ballot | null, ballot: Ballot) => boolean;
  /** Acceptor: which proposal it stores on accepting a second one. */
  readonly kept: (vote: Vote, later: Vote) => Vote;
  /** Acceptor: its promise after it accepts a proposal at `ballot`. */
  readonly promisedAfterAccept: (promised: Ballot | null, ballot: Ballot) => Ballot | null;
  /** Acceptor: the accepted proposal that it reports in a promise. */
  readonly reported: (accepted: Vote) => Vote;
  /** Acceptor: whether it writes to stable storage before it replies. */
  readonly writesToDisk: () => boolean;
  /** Proposer: its next ballot, given the highest that it has seen. */
  readonly nextBallot: (self: NodeId, highest: Ballot | null) => Ballot;
  /** Proposer: the acceptors to which it sends prepare requests on the given attempt. */
  readonly asks: (acceptors: readonly NodeId[], attempt: number) => readonly NodeId[];
  /** Proposer: whether this reply to a prepare request counts as a promise. */
  readonly isPromise: (answer: Reply) => boolean;
  /** Proposer: whether these promises form a quorum. */
  readonly isEnough: (promises: NodeSet, quorums: QuorumSystem) => boolean;
  /**
   * Proposer: replaces `isEnough` if present. It receives one response per acceptor, in no particular order.
   */
  readonly mayAsk?: (answers: readonly Heard[], acceptors: number) => boolean;
  /** Proposer: whether it abandons its ballot on the first nack. */
  readonly givesUp: () => boolean;
  /** Proposer: whether it runs phase 1 before phase 2. */
  readonly needsPhase1: () => boolean;
  /** Proposer: whether a promise for ballot `promised` counts towards its current ballot, `mine`. */
  readonly isMine: (promised: Ballot, mine: Ballot) => boolean;
  /** Proposer: adds the sender of a promise to the set of acceptors that have promised. */
  readonly withVoter: (voters: NodeSet, from: NodeId) => NodeSet;
  /**
   * Proposer: which of two reported proposals it keeps. In phase 2 it proposes the value of the one that it has kept, or its own
   * value if there is none.
   */
  readonly keep: (known: Vote, reported: Vote) => Vote;
  /** Proposer: when a late promise arrives during phase 2, the value to send in a new accept request, or null to send none. */
  readonly askAgain: (asked: string, reported: Vote) => string | null;
}

/** The correct rules, from section 2 of *Paxos Made Simple*. */
export const soundPaxosRules: PaxosRules = {
  isHigher: isAbove,
  mayPromise: () => true,
  mayAccept: () => true,
  kept: (_, later) => later,
  promisedAfterAccept: (_, ballot) => ballot,
  reported: (accepted) => accepted,
  writesToDisk: () => true,
  nextBallot,
  asks: (acceptors) => acceptors,
  isPromise: (answer) => answer.kind === "promise",
  isEnough: (promises, quorums) => quorums.isPhase1Quorum(promises),
  givesUp: () => true,
  needsPhase1: () => true,
  isMine: sameBallot,
  withVoter: withNode,
  keep: (known, reported) =>
    reported !== null && isAbove(reported.ballot, known?.ballot ?? null) ? reported : known,
  askAgain: () => null,
};
