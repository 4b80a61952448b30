import {
  broadcast,
  needsAny,
  unchanged,
  withNode,
  type Duration,
  type Effect,
  type NodeId,
  type Protocol,
  type Transition,
} from "../core/index.ts";
import type { Message, NodeState, TwoPhaseCommit } from "./vocabulary.ts";
import { twoPhaseCommitPhrases } from "./phrases.ts";

/** The options of `twoPhaseCommit`. */
export interface TwoPhaseCommitOptions {
  readonly coordinator: NodeId;
  readonly participants: readonly NodeId[];
  /**
   * The timeout: how long the coordinator waits for votes, and how long a prepared participant waits before it asks for the
   * outcome.
   */
  readonly patience: Duration;
}

/**
 * Two-phase commit, in which either all participants commit or all abort. It blocks while the coordinator is down,
 * because a participant that has voted yes cannot know which outcome the others were sent. Participants query only
 * the coordinator; there is no cooperative termination protocol.
 */
export function twoPhaseCommit<V>(options: TwoPhaseCommitOptions): Protocol<TwoPhaseCommit<V>> {
  const initial: NodeState<V> = { participant: { kind: "working" }, coordinator: { kind: "idle" } };
  return {
    name: "two-phase commit",
    phrases: twoPhaseCommitPhrases,
    initial: () => initial,
    needs: () => [needsAny(1, [options.coordinator], "coordinator")],
    step(state, input, { self }) {
      switch (input.kind) {
        case "start":
          return input.persisted === null ? unchanged(state) : recover(input.persisted, self, options);
        case "request":
          return self === options.coordinator ? begin(state, input.request.value, options) : unchanged(state);
        case "timer":
          return input.timer === "inquire" ? inquire(state, options) : onVoteTimeout(state, options);
        case "message":
          return onMessage(state, input.from, input.message, options);
      }
    },
  };
}

type Step<V> = Transition<TwoPhaseCommit<V>>;
type Act<V> = Effect<TwoPhaseCommit<V>>;

function begin<V>(state: NodeState<V>, value: V, { participants, patience }: TwoPhaseCommitOptions): Step<V> {
  if (state.coordinator.kind !== "idle") return unchanged(state);
  const next: NodeState<V> = { ...state, coordinator: { kind: "collecting", value, votes: [] } };
  return {
    state: next,
    effects: [
      { kind: "persist", value: next },
      ...broadcast(participants, { kind: "prepare" as const, value }),
      { kind: "set-timer", timer: "vote timeout", after: { min: patience, max: patience } },
    ],
  };
}

function onMessage<V>(
  state: NodeState<V>,
  from: NodeId,
  message: Message<V>,
  options: TwoPhaseCommitOptions,
): Step<V> {
  switch (message.kind) {
    case "prepare":
      return vote(state, message.value, options);
    case "vote-yes":
      return countVote(state, from, options);
    case "commit":
    case "abort":
      return onOutcome(state, message.kind, message.value);
    case "inquire":
      return answer(state, from);
  }
}

function vote<V>(state: NodeState<V>, value: V, options: TwoPhaseCommitOptions): Step<V> {
  if (state.participant.kind === "ended") return unchanged(state);
  const yes: Act<V> = { kind: "send", to: options.coordinator, message: { kind: "vote-yes" } };
  if (state.participant.kind === "prepared") return { state, effects: [yes] };
  const next: NodeState<V> = { ...state, participant: { kind: "prepared", value } };
  return { state: next, effects: [{ kind: "persist", value: next }, yes, waitForOutcome(options)] };
}

function countVote<V>(state: NodeState<V>, from: NodeId, options: TwoPhaseCommitOptions): Step<V> {
  const { coordinator } = state;
  if (coordinator.kind !== "collecting") return unchanged(state);
  const votes = withNode(coordinator.votes, from);
  if (votes.length === options.participants.length)
    return announceOutcome(state, "commit", coordinator.value, options);
  return { state: { ...state, coordinator: { ...coordinator, votes } }, effects: [] };
}

/** A vote is missing. No participant can have committed yet, so the coordinator may abort. */
function onVoteTimeout<V>(state: NodeState<V>, options: TwoPhaseCommitOptions): Step<V> {
  const { coordinator } = state;
  return coordinator.kind === "collecting"
    ? announceOutcome(state, "abort", coordinator.value, options)
    : unchanged(state);
}

function announceOutcome<V>(
  state: NodeState<V>,
  outcome: "commit" | "abort",
  value: V,
  { participants }: TwoPhaseCommitOptions,
): Step<V> {
  const next: NodeState<V> = { ...state, coordinator: { kind: "ended", outcome, value } };
  return {
    state: next,
    effects: [
      { kind: "persist", value: next },
      { kind: "cancel-timer", timer: "vote timeout" },
      ...broadcast(participants, { kind: outcome, value }),
    ],
  };
}

function onOutcome<V>(state: NodeState<V>, outcome: "commit" | "abort", value: V): Step<V> {
  if (state.participant.kind === "ended") return unchanged(state);
  const next: NodeState<V> = { ...state, participant: { kind: "ended", outcome } };
  return {
    state: next,
    effects: [
      { kind: "persist", value: next },
      { kind: "cancel-timer", timer: "inquire" },
      { kind: "decide", decision: { outcome, value } },
    ],
  };
}

function inquire<V>(state: NodeState<V>, options: TwoPhaseCommitOptions): Step<V> {
  if (state.participant.kind !== "prepared") return unchanged(state);
  const question: Act<V> = { kind: "send", to: options.coordinator, message: { kind: "inquire" } };
  return { state, effects: [question, waitForOutcome(options)] };
}

function answer<V>(state: NodeState<V>, to: NodeId): Step<V> {
  const { coordinator } = state;
  if (coordinator.kind !== "ended") return unchanged(state);
  const { outcome, value } = coordinator;
  return { state, effects: [{ kind: "send", to, message: { kind: outcome, value } }] };
}

/**
 * After a crash, the coordinator resends the outcome that it has persisted. If it has persisted none, it cannot have sent
 * "commit", so it aborts.
 */
function recover<V>(disk: NodeState<V>, self: NodeId, options: TwoPhaseCommitOptions): Step<V> {
  const { coordinator } = disk;
  const waiting = disk.participant.kind === "prepared" ? [waitForOutcome<V>(options)] : [];
  if (self !== options.coordinator || coordinator.kind === "idle") return { state: disk, effects: waiting };
  const outcome = coordinator.kind === "ended" ? coordinator.outcome : "abort";
  const closed = announceOutcome(disk, outcome, coordinator.value, options);
  return { state: closed.state, effects: [...closed.effects, ...waiting] };
}

const waitForOutcome = <V>({ patience }: TwoPhaseCommitOptions): Act<V> => ({
  kind: "set-timer",
  timer: "inquire",
  after: { min: patience, max: patience },
});
