import { broadcast, unchanged, type NodeId } from "../core/index.ts";
import {
  coordinatorOf,
  isFast,
  noRound,
  recoveryOf,
  type Phase1a,
  type Phase2a,
  type Phase2b,
  type Proposal,
  type Round,
} from "./messages.ts";
import { hasCollided, reportersIn, withVote } from "./rules.ts";
import type {
  AcceptorState,
  Action,
  PersistentState,
  NodeSettings,
  NodeState,
  StepResult,
} from "./vocabulary.ts";

/** Phase 1b: the acceptor joins the round and reports its last vote. */
export function onPhase1a(state: NodeState, from: NodeId, { round }: Phase1a): StepResult {
  const { rnd, vrnd, vval } = state.acceptor;
  if (rnd > round) return refuse(state, from);
  const report: Action = { kind: "send", to: from, message: { kind: "1b", round, vrnd, vval } };
  // A duplicate phase 1a message is answered again, as long as the acceptor has not voted in this round.
  if (rnd === round) return vrnd === round ? unchanged(state) : { state, effects: [report] };
  const joined = withAcceptor(state, joining(state.acceptor, round));
  return { state: joined, effects: [persist(joined), report] };
}

/** Phase 2b: votes for the coordinator's value or, after an *any* message, for the first proposal to arrive. */
export function onPhase2a(
  state: NodeState,
  from: NodeId,
  { round, ask }: Phase2a,
  settings: NodeSettings,
): StepResult {
  const { acceptor } = state;
  if (acceptor.rnd > round) return refuse(state, from);
  if (!settings.rules.mayVote(acceptor, round)) return unchanged(state);
  if (ask.kind === "value") return vote(state, round, ask.value, settings);
  const { proposal } = acceptor;
  if (proposal !== null) return vote(state, round, proposal.value, settings);
  if (acceptor.anyIn >= round) return unchanged(state);
  const open = withAcceptor(state, { ...joining(acceptor, round), anyIn: round });
  return { state: open, effects: acceptor.rnd < round ? [persist(open)] : [] };
}

/** Handles a proposal that comes directly from a proposer. In a fast round, this saves one message delay. */
export function onProposal(state: NodeState, { value }: Proposal, settings: NodeSettings): StepResult {
  const { acceptor } = state;
  const { rnd, anyIn, proposal } = acceptor;
  if (anyIn === rnd && anyIn > noRound && settings.rules.mayVote(acceptor, rnd)) {
    return vote(state, rnd, value, settings);
  }
  if (proposal !== null) return unchanged(state);
  return { state: withAcceptor(state, { ...acceptor, proposal: { value } }), effects: [] };
}

function vote(state: NodeState, round: Round, value: unknown, settings: NodeSettings): StepResult {
  const joined = joining(state.acceptor, round);
  const voted = withAcceptor(state, { ...joined, vrnd: round, vval: value, proposal: null });
  const message: Phase2b = { kind: "2b", round, value };
  return { state: voted, effects: [persist(voted), ...broadcast(audience(round, settings), message)] };
}

/** The receivers of a vote: the learners and, in a fast round, the nodes that recover from a collision. */
function audience(round: Round, { learners, rounds, recovery, quorums }: NodeSettings): readonly NodeId[] {
  const others: readonly NodeId[] = !isFast(rounds, round)
    ? []
    : recovery === "uncoordinated"
      ? quorums.acceptors
      : recovery === "coordinated"
        ? [coordinatorOf(rounds, round)]
        : [];
  return [...new Set([...learners, ...others])].sort((a, b) => a - b);
}

/**
 * Uncoordinated recovery (section 3.2): the acceptors themselves treat the votes of the fast round as phase 1 of the next
 * round. If the rule leaves a choice, each takes the first value in sorted order. Acceptors that have seen different
 * votes may collide again.
 */
export function onPeerVote(
  state: NodeState,
  from: NodeId,
  { round, value }: Phase2b,
  settings: NodeSettings,
): StepResult {
  const { quorums, recovery, rounds, rules } = settings;
  const { acceptor } = state;
  const next = recoveryOf(rounds, round);
  if (recovery !== "uncoordinated" || !isFast(rounds, round) || next === null || acceptor.rnd > round) {
    return unchanged(state);
  }
  const earlier = acceptor.rnd === round ? acceptor.others : [];
  const others = withVote(earlier, from, { vrnd: round, vval: value });
  if (others === acceptor.others) return unchanged(state);
  const reached = withAcceptor(state, { ...joining(acceptor, round), others });
  const raised: readonly Action[] = acceptor.rnd < round ? [persist(reached)] : [];
  if (!quorums.isPhase1Quorum(reportersIn(others)) || !hasCollided(others, quorums)) {
    return { state: reached, effects: raised };
  }
  if (!rules.mayVote(reached.acceptor, next)) return { state: reached, effects: raised };
  const picked = rules.pick(others, quorums, (round) => isFast(rounds, round));
  return vote(reached, next, picked.kind === "value" ? picked.value : others[0]!.vval, settings);
}

/** Moves the acceptor to this round, discarding the votes that it collected for the previous one. */
function joining(acceptor: AcceptorState, round: Round): AcceptorState {
  return acceptor.rnd === round ? acceptor : { ...acceptor, rnd: round, others: [] };
}

function refuse(state: NodeState, to: NodeId): StepResult {
  return { state, effects: [{ kind: "send", to, message: { kind: "nack", rnd: state.acceptor.rnd } }] };
}

function withAcceptor(state: NodeState, acceptor: AcceptorState): NodeState {
  return { ...state, acceptor };
}

/** Persists the rounds and the last vote, which must survive a crash. */
export function persist({ acceptor: { rnd, vrnd, vval }, coordinator: { crnd } }: NodeState): Action {
  const value: PersistentState = { rnd, vrnd, vval, crnd };
  return { kind: "persist", value };
}
