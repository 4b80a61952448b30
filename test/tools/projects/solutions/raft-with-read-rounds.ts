// Model-made. Raft with snapshots, in which a read bypasses the log: the leader answers it once a majority has
// echoed a round number that is newer than the read. A leader appends its no-op only when a call needs it, and
// holds at most one uncommitted write and one read per client, which bounds its storage while it is cut off.
import { majoritySize, milliseconds, nodes, type Effect, type Input, type Protocol } from "paxoslab/core";

type Operation =
  | { readonly kind: "get"; readonly key: string }
  | { readonly kind: "put" | "append"; readonly key: string; readonly value: string };
type Write = { client: number; sequence: number; kind: "put" | "append"; key: string; value: string };
type Read = { client: number; sequence: number; key: string; round: number };
type Entry = { term: number; write: Write | null };
/** The store after the entry at `index`. `sessions` holds the sequence number of each client's latest write. */
type Machine = {
  index: number;
  term: number;
  data: Record<string, string>;
  sessions: Record<number, number>;
};
type Disk = { term: number; votedFor: number | null; snapshot: Machine; log: readonly Entry[] };

interface State extends Disk {
  /** Entries are applied as soon as they are committed, so `machine.index` is also the commit index. */
  machine: Machine;
  role: "follower" | "candidate" | "leader";
  votes: readonly number[];
  nextIndex: readonly number[];
  matchIndex: readonly number[];
  round: number;
  echoed: readonly number[];
  reads: readonly Read[];
}

type Header = { term: number; round: number };
type Append = Header & {
  kind: "append";
  prevIndex: number;
  prevTerm: number;
  entries: Entry[];
  commit: number;
};
type Ack = Header & { kind: "ack"; success: boolean; index: number };
type Message =
  | { kind: "call"; sequence: number; operation: Operation }
  | { kind: "reply"; sequence: number; result: string | null }
  | { kind: "request-vote"; term: number; lastIndex: number; lastTerm: number }
  | { kind: "vote"; term: number }
  | (Header & { kind: "install"; snapshot: Machine })
  | Append
  | Ack;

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
const empty: Machine = { index: 0, term: 0, data: {}, sessions: {} };

/** Keys are stored with a prefix, so that none collides with a property of `Object.prototype`. */
const lookUp = (machine: Machine, key: string) => machine.data[`:${key}`] ?? null;

function apply(machine: Machine, { term, write }: Entry): Machine {
  const next = { ...machine, index: machine.index + 1, term };
  if (write === null || write.sequence <= (machine.sessions[write.client] ?? 0)) return next;
  const before = write.kind === "append" ? (lookUp(machine, write.key) ?? "") : "";
  const data = { ...machine.data, [`:${write.key}`]: before + write.value };
  return { ...next, data, sessions: { ...machine.sessions, [write.client]: write.sequence } };
}

function recover(disk: Disk | null): State {
  const durable = disk ?? { term: 0, votedFor: null, snapshot: empty, log: [] };
  const leadership = { votes: [], nextIndex: [], matchIndex: [], round: 0, echoed: [], reads: [] };
  return { ...durable, ...leadership, machine: durable.snapshot, role: "follower" };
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
    const lastIndex = () => s.snapshot.index + s.log.length;
    const entriesAfter = (index: number) => s.log.slice(index - s.snapshot.index);
    const termAt = (index: number) =>
      index === s.snapshot.index ? s.snapshot.term : (s.log[index - s.snapshot.index - 1]?.term ?? -1);

    /** Sends a peer what it lacks, or no entries if the message only serves to confirm the leadership. */
    function replicate(peer: number, isProbe = false) {
      const header = { term: s.term, round: s.round };
      const prevIndex = s.nextIndex[peer]! - 1;
      if (prevIndex < s.snapshot.index)
        return send(peer, { kind: "install", ...header, snapshot: s.snapshot });
      const rest = { entries: isProbe ? [] : entriesAfter(prevIndex), commit: s.machine.index };
      send(peer, { kind: "append", ...header, prevIndex, prevTerm: termAt(prevIndex), ...rest });
    }

    function heartbeat() {
      for (const peer of peers) replicate(peer);
      effects.push({ kind: "set-timer", timer: "heartbeat", after: heartbeatInterval });
    }

    function commitTo(index: number) {
      while (s.machine.index < index) {
        const entry = s.log[s.machine.index - s.snapshot.index]!;
        s.machine = apply(s.machine, entry);
        if (s.role === "leader" && entry.write !== null)
          send(entry.write.client, { kind: "reply", sequence: entry.write.sequence, result: "ok" });
      }
      if (s.machine.index - s.snapshot.index < snapshotEvery) return;
      s.log = entriesAfter(s.machine.index);
      s.snapshot = s.machine;
    }

    function propose(write: Write | null) {
      s.log = [...s.log, { term: s.term, write }];
      heartbeat();
    }

    function onCall(client: number, sequence: number, operation: Operation) {
      if (s.role !== "leader") return;
      if (operation.kind === "get") {
        if (s.reads.some((read) => read.client === client && read.sequence >= sequence)) return;
        s.round += 1;
        const others = s.reads.filter((read) => read.client !== client);
        s.reads = [...others, { client, sequence, key: operation.key, round: s.round }];
        for (const peer of peers) replicate(peer, true);
      } else if (sequence <= (s.machine.sessions[client] ?? 0)) {
        return send(client, { kind: "reply", sequence, result: "ok" });
      } else if (!entriesAfter(s.machine.index).some((entry) => entry.write?.client === client)) {
        propose({ client, sequence, ...operation });
      }
      if (termAt(lastIndex()) !== s.term) propose(null);
    }

    function onAppend(from: number, { round, prevIndex, prevTerm, entries, commit }: Append) {
      const ack = { kind: "ack", term: s.term, round } as const;
      if (prevIndex >= s.snapshot.index && termAt(prevIndex) !== prevTerm)
        return send(from, { ...ack, success: false, index: s.machine.index });
      const isNew = (entry: Entry, index: number) => index > s.snapshot.index && termAt(index) !== entry.term;
      const first = entries.findIndex((entry, offset) => isNew(entry, prevIndex + 1 + offset));
      if (first >= 0)
        s.log = [...s.log.slice(0, prevIndex + first - s.snapshot.index), ...entries.slice(first)];
      const matched = prevIndex + entries.length;
      commitTo(Math.min(commit, matched));
      send(from, { ...ack, success: true, index: matched });
    }

    function onInstall(from: number, round: number, snapshot: Machine) {
      if (snapshot.index > s.machine.index) {
        s.log = termAt(snapshot.index) === snapshot.term ? entriesAfter(snapshot.index) : [];
        s.snapshot = s.machine = snapshot;
      }
      send(from, { kind: "ack", term: s.term, round, success: true, index: snapshot.index });
    }

    function onAck(from: number, ack: Ack) {
      if (s.role !== "leader" || ack.term !== s.term) return;
      s.echoed = s.echoed.with(from, Math.max(s.echoed[from]!, ack.round));
      if (ack.success) {
        s.matchIndex = s.matchIndex.with(from, Math.max(s.matchIndex[from]!, ack.index));
        s.nextIndex = s.nextIndex.with(from, s.matchIndex[from]! + 1);
        const replicated = s.matchIndex.with(self, lastIndex()).toSorted((a, b) => b - a)[quorum - 1]!;
        if (termAt(replicated) === s.term) commitTo(replicated);
      } else {
        s.nextIndex = s.nextIndex.with(from, Math.max(s.matchIndex[from]!, ack.index) + 1);
        replicate(from);
      }
      answerReads();
    }

    function answerReads() {
      if (s.machine.term !== s.term) return;
      const confirmed = s.echoed.with(self, s.round).toSorted((a, b) => b - a)[quorum - 1]!;
      for (const { client, sequence, key, round } of s.reads)
        if (round <= confirmed) send(client, { kind: "reply", sequence, result: lookUp(s.machine, key) });
      s.reads = s.reads.filter((read) => read.round > confirmed);
    }

    function onRequestVote(from: number, theirIndex: number, theirTerm: number) {
      const ourTerm = termAt(lastIndex());
      const isUpToDate = theirTerm > ourTerm || (theirTerm === ourTerm && theirIndex >= lastIndex());
      if (!isUpToDate || (s.votedFor ?? from) !== from) return;
      s.votedFor = from;
      resetTimer();
      send(from, { kind: "vote", term: s.term });
    }

    function onVote(from: number) {
      if (s.role !== "candidate" || s.votes.includes(from)) return;
      s.votes = [...s.votes, from];
      if (s.votes.length < quorum) return;
      s.role = "leader";
      s.nextIndex = nodes(servers).map(() => lastIndex() + 1);
      s.matchIndex = nodes(servers).map(() => 0);
      s.echoed = nodes(servers).map(() => 0);
      effects.push({ kind: "cancel-timer", timer: "election" });
      heartbeat();
    }

    function startElection() {
      s.term += 1;
      s.role = "candidate";
      s.votedFor = self;
      s.votes = [self];
      const last = { lastIndex: lastIndex(), lastTerm: termAt(lastIndex()) };
      for (const peer of peers) send(peer, { kind: "request-vote", term: s.term, ...last });
      resetTimer();
    }

    function onMessage(from: number, message: Message) {
      if (message.kind === "reply") return;
      if (message.kind === "call") return onCall(from, message.sequence, message.operation);
      if (message.term > s.term) {
        if (s.role === "leader") resetTimer();
        s.term = message.term;
        s.role = "follower";
        s.votedFor = null;
        s.reads = [];
      }
      if (message.kind === "ack") return onAck(from, message);
      if (message.term < s.term) return;
      if (message.kind === "request-vote") return onRequestVote(from, message.lastIndex, message.lastTerm);
      if (message.kind === "vote") return onVote(from);
      s.role = "follower";
      resetTimer();
      if (message.kind === "append") onAppend(from, message);
      else onInstall(from, message.round, message.snapshot);
    }

    if (input.kind === "start") resetTimer();
    else if (input.kind === "message") onMessage(input.from, input.message);
    else if (input.kind === "timer" && input.timer === "election") startElection();
    else if (input.kind === "timer" && s.role === "leader") heartbeat();

    const { term, votedFor, snapshot, log } = s;
    if (term !== old.term || votedFor !== old.votedFor || snapshot !== old.snapshot || log !== old.log)
      effects.unshift({ kind: "persist", value: { term, votedFor, snapshot, log } });
    return { state: s, effects };
  }

  return { name: "Raft with read rounds", initial: () => recover(null), step };
}
