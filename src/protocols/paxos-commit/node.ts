import {
  broadcast,
  isAbove,
  majoritySize,
  needsAny,
  needsMajority,
  unchanged,
  type Ballot,
  type Input,
  type NodeId,
  type Protocol,
} from "../core/index.ts";
import { markPure } from "../core/purity.ts";
import { begin, onInquire, onPhase1b, onPhase2b, takeOver, takeOverTimer } from "./leader.ts";
import {
  type Accepted,
  type Act,
  type PersistentState,
  type Message,
  type NodeState,
  type Outcome,
  type PaxosCommit,
  type PaxosCommitOptions,
  type ResourceManager,
  type StepResult,
  type Verdict,
  persist,
} from "./vocabulary.ts";
import { paxosCommitPhrases } from "./phrases.ts";

/**
 * Paxos Commit, an atomic commit protocol that does not block when a minority of the acceptors crashes, even if that
 * includes the leader. The option `bundled` reduces the number of messages.
 *
 * Source: Gray and Lamport, *Consensus on Transaction Commit*, ACM TODS 31(1), 2006.
 */
export function paxosCommit<V>(options: PaxosCommitOptions): Protocol<PaxosCommit<V>> {
  return markPure({
    name: "Paxos Commit",
    phrases: paxosCommitPhrases,
    initial: () => initialState,
    step: (state, input, { self }) => step(state, input, self, options),
    needs: () => [needsAny(1, options.leaders, "leader"), needsMajority(options.acceptors)],
  });
}

const initialState: NodeState<never> = {
  rm: { kind: "working" },
  acceptor: { mbal: null, accepted: [] },
  leader: { value: null, highest: null, phase: { kind: "listening" }, tallies: [], outcome: null },
};

function step<V>(
  state: NodeState<V>,
  input: Input<PaxosCommit<V>>,
  self: NodeId,
  options: PaxosCommitOptions,
): StepResult<V> {
  switch (input.kind) {
    case "start":
      return input.persisted === null ? unchanged(state) : recover(state, input.persisted, self, options);
    case "request":
      return options.leaders.includes(self)
        ? begin(state, self, input.request.value, options)
        : unchanged(state);
    case "timer":
      return input.timer === "inquire" ? inquire(state, options) : takeOver(state, self, options);
    case "message":
      return onMessage(state, input.from, self, input.message, options);
  }
}

function onMessage<V>(
  state: NodeState<V>,
  from: NodeId,
  self: NodeId,
  message: Message<V>,
  options: PaxosCommitOptions,
): StepResult<V> {
  switch (message.kind) {
    case "prepare":
      return onPrepare(state, self, message.value, options);
    case "1a":
      return onPhase1a(state, from, message.ballot);
    case "1b":
      return onPhase1b(state, from, message, options);
    case "2a":
      return onPhase2a(state, message, options);
    case "2b":
      return onPhase2b(state, from, self, message, options);
    case "inquire":
      return onInquire(state, from, self, message.value, options);
    case "commit":
    case "abort":
      return onOutcome(state, self, message.kind, message.value, options);
  }
}

/**
 * Recovers from a crash. A prepared resource manager resumes waiting for the outcome, and a leader has lost its tallies.
 */
function recover<V>(
  fresh: NodeState<V>,
  { rm, acceptor, highest, outcome }: PersistentState<V>,
  self: NodeId,
  options: PaxosCommitOptions,
): StepResult<V> {
  const { leader } = fresh;
  const state: NodeState<V> = { rm, acceptor, leader: { ...leader, highest, ...outcome } };
  const effects: Act<V>[] = [];
  if (rm.kind === "prepared") effects.push(waitForOutcome(options));
  if (options.leaders.includes(self) && outcome === null && rm.kind === "prepared") {
    effects.push(takeOverTimer(self, options));
    return { state: { ...state, leader: { ...state.leader, value: rm.value } }, effects };
  }
  return { state, effects };
}

/** Phase 1b, for all instances at once. */
function onPhase1a<V>(state: NodeState<V>, from: NodeId, ballot: Ballot): StepResult<V> {
  const { mbal, accepted } = state.acceptor;
  if (mbal !== null && isAbove(mbal, ballot)) return unchanged(state);
  const promised: NodeState<V> = { ...state, acceptor: { mbal: ballot, accepted } };
  return {
    state: promised,
    effects: [persist(promised), { kind: "send", to: from, message: { kind: "1b", ballot, accepted } }],
  };
}

/** Phase 2b: accepts the votes unless it has promised a higher ballot, and informs the leaders. */
function onPhase2a<V>(
  state: NodeState<V>,
  { ballot, value, verdicts }: Extract<Message<V>, { kind: "2a" }>,
  options: PaxosCommitOptions,
): StepResult<V> {
  const { mbal, accepted } = state.acceptor;
  if (mbal !== null && (ballot === null || isAbove(mbal, ballot))) return unchanged(state);
  const newlyAccepted = verdicts.map((verdict): Accepted => ({ ...verdict, ballot }));
  const others = accepted.filter(({ rm }) => !verdicts.some((verdict) => verdict.rm === rm));
  const next: NodeState<V> = {
    ...state,
    acceptor: { mbal: ballot, accepted: [...others, ...newlyAccepted].sort((a, b) => a.rm - b.rm) },
  };
  const isVote = ballot === null;
  const reports =
    isVote && options.bundled === true
      ? bundle(next.acceptor.accepted, value, options)
      : broadcast(options.leaders, { kind: "2b" as const, ballot, value, verdicts });
  return { state: next, effects: [persist(next), ...reports] };
}

/** Bundles all accepted votes into one message to the first leader, once they determine the outcome. */
function bundle<V>(
  accepted: readonly Accepted[],
  value: V,
  { resourceManagers, leaders }: PaxosCommitOptions,
): readonly Act<V>[] {
  const isSettled =
    accepted.length === resourceManagers.length || accepted.some(({ verdict }) => verdict === "aborted");
  if (!isSettled) return [];
  const verdicts = accepted.map(({ rm, verdict }) => ({ rm, verdict }));
  return broadcast(leaders.slice(0, 1), { kind: "2b" as const, ballot: null, value, verdicts });
}

/**
 * A resource manager votes by proposing "prepared" or "aborted" in its own instance. No other node may propose in the
 * null ballot, so it can skip phase 1 (section 4.2).
 */
function onPrepare<V>(
  state: NodeState<V>,
  self: NodeId,
  value: V,
  options: PaxosCommitOptions,
): StepResult<V> {
  const { resourceManagers, acceptors, unwilling = [], bundled = false } = options;
  if (!resourceManagers.includes(self) || state.rm.kind === "ended") return unchanged(state);
  const verdict: Verdict = unwilling.includes(self) ? "aborted" : "prepared";
  const asked = bundled ? acceptors.slice(0, majoritySize(acceptors.length)) : acceptors;
  const ballot: Act<V>[] = [
    ...broadcast(asked, { kind: "2a" as const, ballot: null, value, verdicts: [{ rm: self, verdict }] }),
  ];
  // Resend the vote, which may have been lost.
  if (state.rm.kind === "prepared") return { state, effects: ballot };
  const rm: ResourceManager<V> =
    verdict === "prepared" ? { kind: "prepared", value } : { kind: "ended", outcome: "abort" };
  const next: NodeState<V> = { ...state, rm };
  const after: readonly Act<V>[] =
    verdict === "prepared"
      ? [waitForOutcome(options)]
      : [{ kind: "decide", decision: { outcome: "abort", value } }];
  return { state: next, effects: [persist(next), ...ballot, ...after] };
}

function onOutcome<V>(
  state: NodeState<V>,
  self: NodeId,
  outcome: Outcome,
  value: V,
  { resourceManagers }: PaxosCommitOptions,
): StepResult<V> {
  if (!resourceManagers.includes(self) || state.rm.kind === "ended") return unchanged(state);
  const next: NodeState<V> = { ...state, rm: { kind: "ended", outcome } };
  return {
    state: next,
    effects: [
      persist(next),
      { kind: "cancel-timer", timer: "inquire" },
      { kind: "decide", decision: { outcome, value } },
    ],
  };
}

/** A prepared resource manager must wait for the outcome, so it asks the leaders, any of which can determine it. */
function inquire<V>(state: NodeState<V>, options: PaxosCommitOptions): StepResult<V> {
  if (state.rm.kind !== "prepared") return unchanged(state);
  const question = { kind: "inquire" as const, value: state.rm.value };
  return { state, effects: [...broadcast(options.leaders, question), waitForOutcome(options)] };
}

function waitForOutcome<V>({ patience }: PaxosCommitOptions): Act<V> {
  return { kind: "set-timer", timer: "inquire", after: { min: patience, max: patience } };
}
