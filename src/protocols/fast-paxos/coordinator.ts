import { broadcast, unchanged, type NodeId } from "../core/index.ts";
import { persist } from "./acceptor.ts";
import {
  isFast,
  nextRoundOf,
  noRound,
  recoveryOf,
  type Nack,
  type Phase1b,
  type Phase2b,
  type Round,
} from "./messages.ts";
import { hasCollided, reportersIn, withVote } from "./rules.ts";
import type { CoordinatorState, NodeSettings, NodeState, Phase, Report, StepResult } from "./vocabulary.ts";

/** Phase 1a: begins this coordinator's next round. */
export function beginRound(state: NodeState, settings: NodeSettings): StepResult {
  const { crnd, highest } = state.coordinator;
  const round = nextRoundOf(settings.rounds, settings.self, Math.max(crnd, highest, state.acceptor.rnd));
  const begun = withCoordinator(state, { crnd: round, phase: { kind: "asking", reports: [] } });
  // Persist `crnd`, so that after a crash the coordinator does not begin the same round again with another value.
  return {
    state: begun,
    effects: [persist(begun), ...broadcast(settings.quorums.acceptors, { kind: "1a" as const, round })],
  };
}

/** Round 1 needs no phase 1, because no acceptor can have voted before it. */
export function openRoundOne(state: NodeState, settings: NodeSettings): StepResult {
  const result = enterPhase2(withCoordinator(state, { crnd: 1 }), [], settings);
  // After a crash, a coordinator that has not persisted `crnd` opens round 1 again. That is harmless in a fast round, where it
  // only resends *any*, but in a classic round it could propose a second value.
  return isFast(settings.rounds, 1)
    ? result
    : { state: result.state, effects: [persist(result.state), ...result.effects] };
}

/** Counts a phase 1b message, and starts phase 2a once a quorum has reported. */
export function onPhase1b(
  state: NodeState,
  from: NodeId,
  { round, vrnd, vval }: Phase1b,
  settings: NodeSettings,
): StepResult {
  const { crnd, phase } = state.coordinator;
  if (round !== crnd || phase.kind !== "asking" || reportersIn(phase.reports).includes(from)) {
    return unchanged(state);
  }
  const reports = withVote(phase.reports, from, { vrnd, vval });
  if (!settings.quorums.isPhase1Quorum(reportersIn(reports))) {
    return { state: withCoordinator(state, { phase: { kind: "asking", reports } }), effects: [] };
  }
  return enterPhase2(state, reports, settings);
}

/**
 * Phase 2a: sends the value that the reports require. If they require none, it sends *any* in a fast round and a proposed
 * value in a classic one.
 */
function enterPhase2(
  state: NodeState,
  reports: readonly Report[],
  { quorums, rounds, rules }: NodeSettings,
): StepResult {
  const { crnd, proposal } = state.coordinator;
  const picked =
    reports.length === 0
      ? ({ kind: "free" } as const)
      : rules.pick(reports, quorums, (round) => isFast(rounds, round));
  if (isFast(rounds, crnd) && rules.mayOpen(reports)) return sendPhase2a(state, null, quorums.acceptors);
  if (picked.kind === "value") return sendPhase2a(state, picked.value, quorums.acceptors);
  // None of the reported votes can have chosen a value, so it is safe to propose any of their values.
  const voted = reports.find(({ vrnd }) => vrnd > noRound);
  const value = voted?.vval ?? proposal?.value;
  if (value === undefined) return { state: withPhase(state, { kind: "free" }), effects: [] };
  return sendPhase2a(state, value, quorums.acceptors);
}

/** @param value the value to vote for, or null for *any*. */
function sendPhase2a(state: NodeState, value: unknown, acceptors: readonly NodeId[]): StepResult {
  const round = state.coordinator.crnd;
  const next: Phase = value === null ? { kind: "open", reports: [] } : { kind: "fixed" };
  const request = value === null ? ({ kind: "any" } as const) : { kind: "value" as const, value };
  return {
    state: withPhase(state, next),
    effects: broadcast(acceptors, { kind: "2a" as const, round, ask: request }),
  };
}

/** Records the first proposal, and sends it at once if a classic round has been waiting for one. */
export function proposeIfFree(state: NodeState, value: unknown, { quorums }: NodeSettings): StepResult {
  const { proposal, phase } = state.coordinator;
  if (proposal !== null) return unchanged(state);
  const heard = withCoordinator(state, { proposal: { value } });
  return phase.kind === "free" ? sendPhase2a(heard, value, quorums.acceptors) : unchanged(heard);
}

/** Counts the votes in the coordinator's fast round, to detect a collision. */
export function onVote(
  state: NodeState,
  from: NodeId,
  { round, value }: Phase2b,
  settings: NodeSettings,
): StepResult {
  const { crnd, phase } = state.coordinator;
  if (round !== crnd || phase.kind !== "open" || settings.recovery !== "coordinated") return unchanged(state);
  const reports = withVote(phase.reports, from, { vrnd: round, vval: value });
  if (reports === phase.reports) return unchanged(state);
  const heard = withPhase(state, { kind: "open", reports });
  return hasCollided(reports, settings.quorums) ? recover(heard, reports, settings) : unchanged(heard);
}

/**
 * Coordinated recovery (section 3.2): a vote in round `i` serves as a phase 1b message for round `i + 1`. With a quorum
 * of votes, the coordinator of both rounds proceeds directly to phase 2 of round `i + 1`.
 */
export function recover(state: NodeState, reports: readonly Report[], settings: NodeSettings): StepResult {
  const next: Round | null = recoveryOf(settings.rounds, state.coordinator.crnd);
  if (next === null || !settings.quorums.isPhase1Quorum(reportersIn(reports))) {
    return unchanged(state);
  }
  const begun = withCoordinator(state, { crnd: next });
  const result = enterPhase2(begun, reports, settings);
  return { state: result.state, effects: [persist(result.state), ...result.effects] };
}

export function onNack(state: NodeState, { rnd }: Nack): StepResult {
  if (rnd <= state.coordinator.highest) return unchanged(state);
  return { state: withCoordinator(state, { highest: rnd }), effects: [] };
}

function withCoordinator(state: NodeState, change: Partial<CoordinatorState>): NodeState {
  return { ...state, coordinator: { ...state.coordinator, ...change } };
}

function withPhase(state: NodeState, phase: Phase): NodeState {
  return withCoordinator(state, { phase });
}
