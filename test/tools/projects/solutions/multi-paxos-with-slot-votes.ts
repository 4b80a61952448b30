// Model-made. Multi-Paxos with one phase 1 for all slots and a separate vote count for each slot. Reads go through
// the log. Promises carry the acceptor's snapshot, and a follower that reports a gap is sent what it lacks. A
// leader holds at most one unapplied command per client, which bounds its storage while it is cut off.
import { majoritySize, milliseconds, nodes, type Effect, type Input, type Protocol } from "paxoslab/core";

type Operation =
  | { readonly kind: "get"; readonly key: string }
  | { readonly kind: "put" | "append"; readonly key: string; readonly value: string };
type Command = { client: number; sequence: number; operation: Operation };
/** A null command is a no-op. Server `n` owns the ballots that are congruent to `n` modulo the number of servers. */
type Proposal = { slot: number; ballot: number; command: Command | null };
type Session = { sequence: number; result: string | null };
/** The store after the first `applied` slots. */
type Machine = { applied: number; data: Record<string, string>; sessions: Record<number, Session> };
/** Invariant: `accepted` holds at most one proposal per slot, and none that the snapshot covers. */
type Disk = { promised: number; snapshot: Machine; accepted: readonly Proposal[] };

/** The ballot of a candidate or a leader is `promised`. */
type Role =
  | { kind: "follower" }
  | { kind: "candidate"; promisers: readonly number[]; reported: readonly Proposal[] }
  | { kind: "leader"; votes: readonly { slot: number; voter: number }[] };
type State = Disk & { machine: Machine; role: Role };

type PromiseMessage = { kind: "promise"; ballot: number; snapshot: Machine; accepted: readonly Proposal[] };
type Accept = {
  kind: "accept";
  ballot: number;
  proposals: Proposal[];
  chosen: number;
  snapshot: Machine | null;
};
type Accepted = { kind: "accepted"; ballot: number; slots: number[]; stuckAt: number | null };
type Message =
  | { kind: "call"; sequence: number; operation: Operation }
  | { kind: "reply"; sequence: number; result: string | null }
  | { kind: "prepare"; ballot: number }
  | PromiseMessage
  | Accept
  | Accepted;

interface Types {
  readonly state: State;
  readonly persisted: Disk;
  readonly message: Message;
  readonly timer: "election" | "heartbeat";
  readonly request: never;
  readonly decision: never;
}

const electionTimeout = { min: milliseconds(150), max: milliseconds(300) };
const heartbeatInterval = { min: milliseconds(50), max: milliseconds(50) };

const inSlot = (proposals: readonly Proposal[], slot: number) => proposals.find((each) => each.slot === slot);
const after = (proposals: readonly Proposal[], slot: number) => proposals.filter((each) => each.slot > slot);
const lastSlot = (proposals: readonly Proposal[], floor: number) =>
  Math.max(floor, ...proposals.map((each) => each.slot));
const overwrite = (proposals: readonly Proposal[], newer: readonly Proposal[]) => [
  ...proposals.filter((each) => inSlot(newer, each.slot) === undefined),
  ...newer,
];

function execute(machine: Machine, command: Command | null): Machine {
  const next = { ...machine, applied: machine.applied + 1 };
  if (command === null) return next;
  const { client, sequence, operation } = command;
  if (sequence <= (machine.sessions[client]?.sequence ?? 0)) return next;
  // The prefix keeps keys apart from the properties of `Object.prototype`.
  const key = `:${operation.key}`;
  const current = machine.data[key] ?? null;
  const result = operation.kind === "get" ? current : "ok";
  next.sessions = { ...machine.sessions, [client]: { sequence, result } };
  if (operation.kind === "put") next.data = { ...machine.data, [key]: operation.value };
  if (operation.kind === "append") next.data = { ...machine.data, [key]: (current ?? "") + operation.value };
  return next;
}

function recover(disk: Disk | null): State {
  const durable = disk ?? { promised: 0, snapshot: { applied: 0, data: {}, sessions: {} }, accepted: [] };
  return { ...durable, machine: durable.snapshot, role: { kind: "follower" } };
}

export function server({
  servers,
  snapshotEvery,
}: {
  servers: number;
  snapshotEvery: number;
}): Protocol<Types> {
  const quorum = majoritySize(servers);

  function step(state: State, input: Input<Types>, { self }: { self: number }) {
    const old = input.kind === "start" ? recover(input.persisted) : state;
    const s = { ...old };
    const effects: Effect<Types>[] = [];
    const peers = nodes(servers).filter((node) => node !== self);
    const send = (to: number, message: Message) => void effects.push({ kind: "send", to, message });
    const resetTimer = () => effects.push({ kind: "set-timer", timer: "election", after: electionTimeout });
    const unapplied = () => after(s.accepted, s.machine.applied);

    function sendAccept(to: number, proposals: Proposal[], snapshot: Machine | null = null) {
      send(to, { kind: "accept", ballot: s.promised, proposals, chosen: s.machine.applied, snapshot });
    }

    function heartbeat() {
      for (const peer of peers) sendAccept(peer, unapplied());
      effects.push({ kind: "set-timer", timer: "heartbeat", after: heartbeatInterval });
    }

    function adoptSnapshot(snapshot: Machine) {
      s.snapshot = s.machine = snapshot;
      s.accepted = after(s.accepted, snapshot.applied);
    }

    function replyIfExecuted({ client, sequence }: Command) {
      const session = s.machine.sessions[client];
      if (session?.sequence === sequence) send(client, { kind: "reply", ...session });
    }

    function applyWhile(isChosen: (proposal: Proposal) => boolean) {
      for (;;) {
        const proposal = inSlot(s.accepted, s.machine.applied + 1);
        if (proposal === undefined || !isChosen(proposal)) break;
        s.machine = execute(s.machine, proposal.command);
        if (s.role.kind === "leader" && proposal.command !== null) replyIfExecuted(proposal.command);
      }
      if (s.machine.applied - s.snapshot.applied >= snapshotEvery) adoptSnapshot(s.machine);
    }

    function onCall(command: Command) {
      if (s.role.kind !== "leader") return;
      const { client, sequence } = command;
      if (sequence <= (s.machine.sessions[client]?.sequence ?? 0)) return replyIfExecuted(command);
      if (unapplied().some((proposal) => proposal.command?.client === client)) return;
      const proposal = { slot: lastSlot(s.accepted, s.machine.applied) + 1, ballot: s.promised, command };
      s.accepted = [...s.accepted, proposal];
      for (const peer of peers) sendAccept(peer, [proposal]);
    }

    function startElection() {
      s.promised = (Math.floor(s.promised / servers) + 1) * servers + self;
      s.role = { kind: "candidate", promisers: [self], reported: s.accepted };
      for (const peer of peers) send(peer, { kind: "prepare", ballot: s.promised });
      resetTimer();
    }

    function follow() {
      s.role = { kind: "follower" };
      resetTimer();
    }

    function onPrepare(from: number, ballot: number) {
      if (ballot < s.promised) return;
      s.promised = ballot;
      follow();
      send(from, { kind: "promise", ballot, snapshot: s.snapshot, accepted: s.accepted });
    }

    function onPromise(from: number, promise: PromiseMessage) {
      if (s.role.kind !== "candidate" || promise.ballot !== s.promised) return;
      const { promisers, reported } = s.role;
      if (promisers.includes(from)) return;
      if (promise.snapshot.applied > s.machine.applied) adoptSnapshot(promise.snapshot);
      const higher = promise.accepted.filter(
        (each) => each.ballot > (inSlot(reported, each.slot)?.ballot ?? 0),
      );
      s.role = { kind: "candidate", promisers: [...promisers, from], reported: overwrite(reported, higher) };
      if (s.role.promisers.length >= quorum) becomeLeader(s.role.reported);
    }

    /** Proposes every slot after the snapshot again, with a no-op where no acceptor has reported a command. */
    function becomeLeader(reported: readonly Proposal[]) {
      const proposals: Proposal[] = [];
      for (let slot = s.snapshot.applied + 1; slot <= lastSlot(reported, 0); slot++)
        proposals.push({ slot, ballot: s.promised, command: inSlot(reported, slot)?.command ?? null });
      s.accepted = proposals;
      s.role = { kind: "leader", votes: [] };
      effects.push({ kind: "cancel-timer", timer: "election" });
      heartbeat();
    }

    function onAccept(from: number, { ballot, proposals, chosen, snapshot }: Accept) {
      if (ballot < s.promised) return;
      s.promised = ballot;
      follow();
      if (snapshot !== null && snapshot.applied > s.machine.applied) adoptSnapshot(snapshot);
      const fresh = after(proposals, s.snapshot.applied);
      if (fresh.length > 0) s.accepted = overwrite(s.accepted, fresh);
      applyWhile((proposal) => proposal.slot <= chosen && proposal.ballot === ballot);
      const stuckAt = s.machine.applied < chosen ? s.machine.applied : null;
      send(from, { kind: "accepted", ballot, slots: proposals.map((each) => each.slot), stuckAt });
    }

    function onAccepted(from: number, { ballot, slots, stuckAt }: Accepted) {
      if (s.role.kind !== "leader" || ballot !== s.promised) return;
      const others = s.role.votes.filter((vote) => vote.voter !== from || !slots.includes(vote.slot));
      const votes = [...others, ...slots.map((slot) => ({ slot, voter: from }))];
      // The leader has accepted its own proposals, which counts as one vote.
      applyWhile(({ slot }) => 1 + votes.filter((vote) => vote.slot === slot).length >= quorum);
      s.role = { kind: "leader", votes: votes.filter((vote) => vote.slot > s.machine.applied) };
      if (stuckAt !== null)
        sendAccept(from, after(s.accepted, stuckAt), stuckAt < s.snapshot.applied ? s.snapshot : null);
    }

    function onMessage(from: number, message: Message) {
      if (message.kind === "call")
        onCall({ client: from, sequence: message.sequence, operation: message.operation });
      else if (message.kind === "prepare") onPrepare(from, message.ballot);
      else if (message.kind === "promise") onPromise(from, message);
      else if (message.kind === "accept") onAccept(from, message);
      else if (message.kind === "accepted") onAccepted(from, message);
    }

    if (input.kind === "start") resetTimer();
    else if (input.kind === "message") onMessage(input.from, input.message);
    else if (input.kind === "timer" && input.timer === "election") startElection();
    else if (input.kind === "timer" && s.role.kind === "leader") heartbeat();

    const { promised, snapshot, accepted } = s;
    if (promised !== old.promised || snapshot !== old.snapshot || accepted !== old.accepted)
      effects.unshift({ kind: "persist", value: { promised, snapshot, accepted } });
    return { state: s, effects };
  }

  return { name: "Multi-Paxos with slot votes", initial: () => recover(null), step };
}
