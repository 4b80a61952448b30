import { broadcast, highestBallot, sameData, type Ballot } from "../../../protocols/core/index.ts";
import {
  acceptorRole,
  proposerRole,
  type AcceptedProposal,
  type AcceptorRole,
  type AcceptorState,
  type AcceptorTransition,
  type ProposerRole,
  type ProposerState,
  type Roles,
} from "../../../protocols/single-decree/index.ts";
import { send } from "../effects.ts";

/** What a promise reports: the last proposal that the acceptor accepted, or null. */
export type Report = AcceptedProposal<string> | null;

export interface AcceptorRules {
  /** Whether an acceptor with this promise may accept a proposal at `ballot`. */
  readonly mayAccept: (promised: Ballot | null, ballot: Ballot) => boolean;
}

export interface ProposerRules {
  /**
   * The value to propose in phase 2, given the proposer's own value and a majority's reports in order of
   * arrival.
   */
  readonly valueToPropose: (own: string, reports: readonly Report[]) => string;
}

const acceptor = acceptorRole<string>();
const proposer = proposerRole<string>();

/** The standard acceptor, except that `mayAccept` decides whether it accepts a proposal. */
export function acceptorWith({ mayAccept }: AcceptorRules): AcceptorRole<string> {
  return {
    ...acceptor,
    onAccept(state, from, message, learners) {
      const { ballot } = message;
      if (!mayAccept(state.promised, ballot)) {
        const promised = state.promised ?? ballot;
        return { state, effects: [send(from, { kind: "nack", ballot, promised })] };
      }
      const step = acceptor.onAccept({ ...state, promised: null }, from, message, learners);
      const next = { ...step.state, promised: highestBallot(state.promised, ballot) };
      const effects = step.effects.map((effect) =>
        effect.kind === "persist" ? { ...effect, value: next } : effect,
      );
      return { state: next, effects };
    },
  };
}

/** Proposer state that also records the report in each promise for the current ballot. */
interface StateWithReports extends ProposerState<string> {
  readonly reports?: readonly Report[];
}

/** The standard proposer, except that `valueToPropose` picks its phase 2 value. */
export function proposerWith({ valueToPropose }: ProposerRules): ProposerRole<string> {
  return {
    ...proposer,
    onPromise(state: StateWithReports, from, message, context) {
      const step = proposer.onPromise(state, from, message, context);
      if (step.state === state) return step; // The promise is a duplicate, or is for another ballot.
      const reports = [...(state.reports ?? []), message.accepted];
      const { phase } = step.state;
      if (phase.kind !== "accepting")
        return { ...step, state: { ...step.state, reports } as StateWithReports };
      const value = valueToPropose(state.task!.value, reports);
      return {
        state: { highest: state.highest, task: state.task, phase: { ...phase, value } },
        effects: step.effects.map((effect) =>
          effect.kind === "send" && effect.message.kind === "accept"
            ? { ...effect, message: { ...effect.message, value } }
            : effect,
        ),
      };
    },
  };
}

const withoutWrites = ({ effects }: AcceptorTransition<string>) =>
  effects.filter(({ kind }) => kind !== "persist");

/**
 * A planted bug: an acceptor that accepts a proposal without raising its promise to that ballot (lesson 02b).
 */
export const carelessAcceptor: AcceptorRole<string> = {
  ...acceptor,
  onAccept(state, from, message, learners) {
    const step = acceptor.onAccept(state, from, message, learners);
    if (step.state === state) return step; // refused
    const value = { ...step.state, promised: state.promised };
    return { state: value, effects: [{ kind: "persist", value }, ...withoutWrites(step)] };
  },
};

/** Decides whether an acceptor must write to disk, given its state before and after a step. */
export type WriteRule = (before: AcceptorState<string>, after: AcceptorState<string>) => boolean;

/** An acceptor that writes to disk only when `mustWrite` says so. Any write comes before the reply. */
export function acceptorThatWrites(mustWrite: WriteRule): AcceptorRole<string> {
  const applyWriteRule = (
    before: AcceptorState<string>,
    step: AcceptorTransition<string>,
  ): AcceptorTransition<string> => {
    // Preserve the identity of unchanged parts, so that a rule can compare them with `!==`.
    const reuseIfEqual = <T>(old: T, next: T): T => (sameData(old, next) ? old : next);
    const { promised, accepted } = step.state;
    const state = reuseIfEqual(before, {
      promised: reuseIfEqual(before.promised, promised),
      accepted: reuseIfEqual(before.accepted, accepted),
    });
    const writes = mustWrite(before, state) ? [{ kind: "persist" as const, value: state }] : [];
    return { state, effects: [...writes, ...withoutWrites(step)] };
  };
  return {
    ...acceptor,
    onPrepare: (state, from, message) => applyWriteRule(state, acceptor.onPrepare(state, from, message)),
    onAccept: (state, from, message, learners) =>
      applyWriteRule(state, acceptor.onAccept(state, from, message, learners)),
  };
}

/**
 * A planted bug, modelled on how some texts describe Multi-Paxos. The proposer runs phase 1 once and then, instead of using
 * slots, increments its ballot for each further value.
 */
export const countsBallotsUp: ProposerRole<string> = {
  ...proposer,
  onPropose(state, value, context) {
    const { phase } = state;
    if (phase.kind !== "accepting") return proposer.onPropose(state, value, context);
    const ballot = { round: phase.ballot.round + 1, node: context.self };
    return {
      state: { ...state, phase: { kind: "accepting", ballot, value } },
      effects: broadcast(context.quorums.acceptors, { kind: "accept", ballot, value }),
    };
  },
};

/** A planted bug: an acceptor whose promises omit the proposal that it has accepted. */
export const silentAcceptor: AcceptorRole<string> = {
  ...acceptor,
  onPrepare(state, from, message) {
    const step = acceptor.onPrepare(state, from, message);
    const effects = step.effects.map((effect) =>
      effect.kind === "send" && effect.message.kind === "promise"
        ? { ...effect, message: { ...effect.message, accepted: null } }
        : effect,
    );
    return { ...step, effects };
  },
};

/**
 * A planted bug: a proposer that adopts the first reported value instead of the one with the highest ballot.
 * It does not use `proposerWith`, whose extra state would show up as a deviation when the run is diagnosed.
 */
export const takesFirstReport: Roles<string>["proposer"] = {
  ...proposer,
  onPromise(state, from, message, context) {
    const hasReport = state.phase.kind === "preparing" && state.phase.highestAccepted !== null;
    return proposer.onPromise(state, from, hasReport ? { ...message, accepted: null } : message, context);
  },
};
