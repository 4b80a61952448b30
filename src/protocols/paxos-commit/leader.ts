import {
  broadcast,
  compareBallots,
  highestBallot,
  isAbove,
  majoritySize,
  nextBallot,
  sameBallot,
  unchanged,
  withNode,
  type Ballot,
  type NodeId,
} from "../core/index.ts";
import {
  persist,
  type Accepted,
  type Act,
  type Leader,
  type Message,
  type NodeState,
  type Outcome,
  type PaxosCommitOptions,
  type RmVerdict,
  type Tally,
  type StepResult,
} from "./vocabulary.ts";

/** Handles a client's request to commit: the leader asks all resource managers to prepare. */
export function begin<V>(
  state: NodeState<V>,
  self: NodeId,
  value: V,
  options: PaxosCommitOptions,
): StepResult<V> {
  if (state.leader.outcome !== null) return unchanged(state);
  return {
    state: withLeader(state, { value }),
    effects: [
      ...broadcast(options.resourceManagers, { kind: "prepare" as const, value }),
      takeOverTimer(self, options),
    ],
  };
}

/** Counts a phase 2b message. Every leader does so, and therefore learns the outcome as soon as it is determined. */
export function onPhase2b<V>(
  state: NodeState<V>,
  from: NodeId,
  self: NodeId,
  { ballot, value, verdicts }: Extract<Message<V>, { kind: "2b" }>,
  options: PaxosCommitOptions,
): StepResult<V> {
  const { leader } = state;
  if (leader.outcome !== null) return unchanged(state);
  let tallies = leader.tallies;
  for (const verdict of verdicts) tallies = addToTallies(tallies, from, { ...verdict, ballot });
  if (tallies === leader.tallies) return unchanged(state);
  const updated = withLeader(state, { value, tallies });
  const outcome = outcomeOf(tallies, options);
  if (outcome !== null) return announceOutcome(updated, value, outcome, options);
  return { state: updated, effects: leader.value === null ? [takeOverTimer(self, options)] : [] };
}

/** The outcome is commit if every instance has chosen "prepared", and abort as soon as one has chosen "aborted". */
function outcomeOf(
  tallies: readonly Tally[],
  { acceptors, resourceManagers }: PaxosCommitOptions,
): Outcome | null {
  const settled = tallies.filter(({ acceptors: who }) => who.length >= majoritySize(acceptors.length));
  if (settled.some(({ verdict }) => verdict === "aborted")) return "abort";
  const prepared = new Set(settled.map(({ rm }) => rm));
  return resourceManagers.every((rm) => prepared.has(rm)) ? "commit" : null;
}

function announceOutcome<V>(
  state: NodeState<V>,
  value: V,
  outcome: Outcome,
  { resourceManagers }: PaxosCommitOptions,
): StepResult<V> {
  const next = withLeader(state, { value, outcome, tallies: [], phase: { kind: "listening" } });
  return {
    state: next,
    effects: [
      persist(next),
      { kind: "cancel-timer", timer: "take over" },
      ...broadcast(resourceManagers, { kind: outcome, value }),
    ],
  };
}

/** Answers a resource manager's inquiry if the outcome is known, and otherwise prepares to take over. */
export function onInquire<V>(
  state: NodeState<V>,
  from: NodeId,
  self: NodeId,
  value: V,
  options: PaxosCommitOptions,
): StepResult<V> {
  const { outcome } = state.leader;
  if (outcome !== null)
    return { state, effects: [{ kind: "send", to: from, message: { kind: outcome, value } }] };
  if (state.leader.value !== null) return unchanged(state);
  return { state: withLeader(state, { value }), effects: [takeOverTimer(self, options)] };
}

/** Phase 1a for all instances at once, because a resource manager or the previous leader is slow or down. */
export function takeOver<V>(state: NodeState<V>, self: NodeId, options: PaxosCommitOptions): StepResult<V> {
  const { leader, acceptor } = state;
  if (leader.outcome !== null || leader.value === null) return unchanged(state);
  const ballot = nextBallot(self, highestBallot(leader.highest, acceptor.mbal));
  const next = withLeader(state, {
    highest: ballot,
    phase: { kind: "asking", ballot, promises: [], reported: [] },
  });
  return {
    state: next,
    effects: [
      persist(next),
      ...broadcast(options.acceptors, { kind: "1a" as const, ballot }),
      takeOverTimer(self, options),
    ],
  };
}

/** Phase 2a: proposes each vote that may have been chosen, and "aborted" in the other instances (section 4.2). */
export function onPhase1b<V>(
  state: NodeState<V>,
  from: NodeId,
  { ballot, accepted }: Extract<Message<V>, { kind: "1b" }>,
  { acceptors, resourceManagers }: PaxosCommitOptions,
): StepResult<V> {
  const { phase, value } = state.leader;
  if (phase.kind !== "asking" || value === null || !sameBallot(phase.ballot, ballot)) return unchanged(state);
  const promises = withNode(phase.promises, from);
  if (promises === phase.promises) return unchanged(state);
  const reported = merged(phase.reported, accepted);
  if (promises.length < majoritySize(acceptors.length)) {
    return { state: withLeader(state, { phase: { ...phase, promises, reported } }), effects: [] };
  }
  const verdicts = resourceManagers.map((rm): RmVerdict => {
    const found = reported.find((report) => report.rm === rm);
    return { rm, verdict: found?.verdict ?? "aborted" };
  });
  return {
    state: withLeader(state, { phase: { kind: "listening" } }),
    effects: broadcast(acceptors, { kind: "2a" as const, ballot, value, verdicts }),
  };
}

function merged(reported: readonly Accepted[], more: readonly Accepted[]): readonly Accepted[] {
  const rest = reported.filter(
    ({ rm, ballot }) => !more.some((other) => other.rm === rm && isHigher(other.ballot, ballot)),
  );
  const newer = more.filter(
    ({ rm, ballot }) => !rest.some((other) => other.rm === rm && !isHigher(ballot, other.ballot)),
  );
  return [...rest.filter(({ rm }) => !newer.some((other) => other.rm === rm)), ...newer].sort(
    (a, b) => a.rm - b.rm,
  );
}

const isHigher = (a: Ballot | null, b: Ballot | null): boolean => a !== null && isAbove(a, b);

/**
 * Adds an acceptance to the tallies, which are sorted so that equal sets are equal as data. Returns the same array for a
 * duplicate.
 */
function addToTallies(tallies: readonly Tally[], acceptor: NodeId, vote: Accepted): readonly Tally[] {
  const index = tallies.findIndex((tally) => compareVotes(tally, vote) >= 0);
  const found = tallies[index];
  if (found === undefined || compareVotes(found, vote) !== 0) {
    return tallies.toSpliced(index === -1 ? tallies.length : index, 0, { ...vote, acceptors: [acceptor] });
  }
  const acceptors = withNode(found.acceptors, acceptor);
  return acceptors === found.acceptors ? tallies : tallies.with(index, { ...found, acceptors });
}

const compareVotes = (a: Accepted, b: Accepted): number =>
  a.rm - b.rm || compareOwn(a.ballot, b.ballot) || a.verdict.length - b.verdict.length;

function compareOwn(a: Ballot | null, b: Ballot | null): number {
  if (a === null || b === null) return Number(a !== null) - Number(b !== null);
  return compareBallots(a, b);
}

/**
 * Sets the timer after which this leader takes over. Each leader waits longer than the one listed before it, so that leaders
 * rarely compete.
 */
export function takeOverTimer<V>(self: NodeId, { leaders, patience }: PaxosCommitOptions): Act<V> {
  const waits = 2 * (1 + leaders.indexOf(self));
  return {
    kind: "set-timer",
    timer: "take over",
    after: { min: waits * patience, max: (waits + 1) * patience },
  };
}

function withLeader<V>(state: NodeState<V>, change: Partial<Leader<V>>): NodeState<V> {
  return { ...state, leader: { ...state.leader, ...change } };
}
