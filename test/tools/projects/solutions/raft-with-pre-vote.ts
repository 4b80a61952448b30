// A model-made solution of the replicated store, written from the task text alone: Raft with pre-vote, pipelined batches and ReadIndex.
import { milliseconds, type Input, type ProtocolTypes } from "paxoslab/core";

type Operation = { kind: "get"; key: string } | { kind: "put" | "append"; key: string; value: string };
type Command = { client: number; sequence: number; operation: Operation };
type Machine = {
  data: Record<string, string>;
  sessions: Record<number, { sequence: number; result: string | null }>;
};

/** Each kind of message has only some of these fields. */
type Message = Record<
  "term" | "round" | "index" | "commit" | "prev" | "prevTerm" | "lastIndex" | "lastTerm" | "sequence",
  number
> & {
  kind: string;
  ok: boolean;
  operation: Operation;
  entries: State["log"];
  snapshot: State["snapshot"];
};

const emptyMachine = (): Machine => ({ data: {}, sessions: {} });
const copy = <T>(value: T): T => JSON.parse(JSON.stringify(value));
const lookup = (machine: Machine, key: string) => machine.data["$" + key] ?? null;

function execute(machine: Machine, { client, sequence, operation }: Command) {
  if (sequence <= (machine.sessions[client]?.sequence ?? 0)) return;
  const old = lookup(machine, operation.key);
  if (operation.kind === "put") machine.data["$" + operation.key] = operation.value;
  if (operation.kind === "append") machine.data["$" + operation.key] = (old ?? "") + operation.value;
  machine.sessions[client] = { sequence, result: operation.kind === "get" ? old : "ok" };
}

export function server({ servers, snapshotEvery }: { servers: number; snapshotEvery: number }) {
  const majority = Math.floor(servers / 2) + 1;
  const everyone = Array.from({ length: servers }, (_, n) => n);

  function step(before: State, input: Input<ProtocolTypes>, { self }: { self: number }) {
    const s = copy(before);
    const effects: object[] = [];
    const peers = everyone.filter((n) => n !== self);
    let dirty = false;
    const send = (to: number, message: object) =>
      void effects.push({ kind: "send", to, message: copy(message) });
    const setTimer = (timer: string, min: number, max: number) =>
      void effects.push({
        kind: "set-timer",
        timer,
        after: { min: milliseconds(min), max: milliseconds(max) },
      });
    const resetElection = () => setTimer("election", 150, 300);

    function replyIfDone({ client, sequence }: Command) {
      const session = s.machine.sessions[client];
      if (session?.sequence !== sequence) return false;
      send(client, { kind: "reply", sequence, result: session.result });
      return true;
    }

    const lastIndex = () => s.snapshot.index + s.log.length;
    const entryAt = (index: number) => s.log[index - s.snapshot.index - 1]!;
    const termAt = (index: number) => (index === s.snapshot.index ? s.snapshot.term : entryAt(index)?.term);
    const lastTerm = () => termAt(lastIndex());
    const upToDate = (m: Message) =>
      m.lastTerm > lastTerm() || (m.lastTerm === lastTerm() && m.lastIndex >= lastIndex());
    const quorum = (test: (peer: number) => boolean) => peers.filter(test).length + 1 >= majority;

    function becomeFollower(term: number) {
      if (term > s.term) {
        s.term = term;
        s.votedFor = null;
        dirty = true;
      }
      if (s.role === "leader") resetElection();
      s.role = "follower";
      s.reads = [];
    }

    function campaign(kind: string, term: number) {
      s.votes = [self];
      resetElection();
      for (const p of peers) send(p, { kind, term, lastIndex: lastIndex(), lastTerm: lastTerm() });
    }

    function becomeLeader() {
      s.role = "leader";
      s.next = everyone.map(() => lastIndex() + 1);
      s.match = everyone.map(() => 0);
      s.confirmed = everyone.map(() => 0);
      propose(null);
      setTimer("beat", 50, 50);
    }

    function propose(command: Command | null) {
      s.log.push({ term: s.term, command });
      dirty = true;
      peers.forEach(replicate);
    }

    function replicate(to: number) {
      const header = { term: s.term, round: s.round };
      const prev = s.next[to]! - 1;
      if (prev < s.snapshot.index) {
        s.next[to] = s.snapshot.index + 1;
        return send(to, { kind: "install", ...header, snapshot: s.snapshot });
      }
      const entries = s.log.slice(prev - s.snapshot.index).slice(0, maxBatch);
      s.next[to]! += entries.length;
      send(to, { kind: "append", ...header, prev, prevTerm: termAt(prev), entries, commit: s.commit });
    }

    function commitTo(index: number) {
      while (s.commit < index) {
        const { command } = entryAt(++s.commit);
        if (!command) continue;
        execute(s.machine, command);
        if (s.role === "leader") replyIfDone(command);
      }
      if (s.commit - s.snapshot.index < snapshotEvery) return;
      const snapshot = { index: s.commit, term: termAt(s.commit), machine: copy(s.machine) };
      s.log = s.log.slice(s.commit - s.snapshot.index);
      s.snapshot = snapshot;
      dirty = true;
    }

    function serveReads() {
      if (termAt(s.commit) !== s.term) return;
      s.reads = s.reads.filter((read) => {
        if (!quorum((p) => s.confirmed[p]! >= read.round)) return true;
        send(read.client, {
          kind: "reply",
          sequence: read.sequence,
          result: lookup(s.machine, read.operation.key),
        });
        return false;
      });
    }

    function onCall(command: Command) {
      if (replyIfDone(command) || s.role !== "leader") return;
      if (command.operation.kind === "get") {
        if (s.reads.some((r) => r.client === command.client && r.sequence >= command.sequence)) return;
        s.reads = s.reads.filter((r) => r.client !== command.client);
        s.round++;
        s.reads.push({ ...command, round: s.round });
        peers.forEach(replicate);
      } else if (!s.log.slice(s.commit - s.snapshot.index).some((e) => e.command?.client === command.client))
        propose(command);
    }

    function onAppend(m: Message) {
      if (m.prev < s.snapshot.index) return { ok: true, index: s.commit };
      if (termAt(m.prev) !== m.prevTerm) return { ok: false, index: s.commit };
      let index = m.prev;
      for (const entry of m.entries) {
        if (termAt(++index) === entry.term) continue;
        s.log = [...s.log.slice(0, index - s.snapshot.index - 1), entry];
        dirty = true;
      }
      commitTo(Math.min(m.commit, index));
      return { ok: true, index };
    }

    function onInstall({ snapshot }: Message) {
      if (snapshot.index > s.commit) {
        s.log =
          termAt(snapshot.index) === snapshot.term ? s.log.slice(snapshot.index - s.snapshot.index) : [];
        s.snapshot = snapshot;
        s.machine = copy(snapshot.machine);
        s.commit = snapshot.index;
        dirty = true;
      }
      return { ok: true, index: snapshot.index };
    }

    function onAck(from: number, m: Message) {
      if (s.role !== "leader" || m.term !== s.term) return;
      s.confirmed[from] = Math.max(s.confirmed[from]!, m.round);
      if (m.ok) s.match[from] = Math.max(s.match[from]!, m.index);
      s.next[from] = Math.min(
        lastIndex() + 1,
        Math.max(m.ok ? s.next[from]! : m.index + 1, s.match[from]! + 1),
      );
      for (let n = lastIndex(); n > s.commit; n--) {
        if (termAt(n) === s.term && quorum((p) => s.match[p]! >= n)) commitTo(n);
      }
      serveReads();
      const maySend = m.ok || !s.repairing.includes(from);
      if (!m.ok && maySend) s.repairing.push(from);
      if (maySend && s.next[from] <= lastIndex()) replicate(from);
    }

    function onMessage(from: number, m: Message) {
      if (m.kind === "call") return onCall({ client: from, sequence: m.sequence, operation: m.operation });
      if (m.kind === "pre-vote") {
        if (m.term <= s.term) send(from, { kind: "stale", term: s.term });
        else if (upToDate(m)) send(from, { kind: "pre-voted", term: m.term });
        return;
      }
      if (m.kind === "pre-voted") {
        if (s.role !== "pre-candidate" || m.term !== s.term + 1 || s.votes.includes(from)) return;
        if (s.votes.push(from) < majority) return;
        s.role = "candidate";
        s.votedFor = self;
        dirty = true;
        return campaign("vote", ++s.term);
      }
      if (m.term > s.term) becomeFollower(m.term);
      if (m.kind === "stale") return;
      if (m.kind === "ack") return onAck(from, m);
      if (m.kind === "voted") {
        if (s.role !== "candidate" || m.term !== s.term || s.votes.includes(from)) return;
        if (s.votes.push(from) >= majority) becomeLeader();
        return;
      }
      if (m.term < s.term) return send(from, { kind: "stale", term: s.term });
      if (m.kind === "vote") {
        if ((s.votedFor ?? from) !== from || !upToDate(m)) return;
        s.votedFor = from;
        dirty = true;
        resetElection();
        return send(from, { kind: "voted", term: s.term });
      }
      becomeFollower(m.term);
      resetElection();
      send(from, {
        kind: "ack",
        term: s.term,
        round: m.round,
        ...(m.kind === "append" ? onAppend(m) : onInstall(m)),
      });
    }

    if (input.kind === "start") {
      Object.assign(s, copy(input.persisted));
      s.machine = copy(s.snapshot.machine);
      s.commit = s.snapshot.index;
      resetElection();
    } else if (input.kind === "message") onMessage(input.from, input.message as Message);
    else if (input.kind === "timer" && input.timer === "election" && s.role !== "leader") {
      s.role = "pre-candidate";
      campaign("pre-vote", s.term + 1);
    } else if (input.kind === "timer" && input.timer === "beat" && s.role === "leader") {
      s.repairing = [];
      peers.forEach(replicate);
      setTimer("beat", 50, 50);
    }
    if (dirty)
      effects.unshift({
        kind: "persist",
        value: copy({ term: s.term, votedFor: s.votedFor, log: s.log, snapshot: s.snapshot }),
      });
    return { state: s, effects };
  }
  return { name: "Raft with pre-vote", initial, step };
}

const maxBatch = 3;
type State = ReturnType<typeof initial>;
const initial = () => ({
  term: 0,
  votedFor: null as number | null,
  log: [] as { term: number; command: Command | null }[],
  snapshot: { index: 0, term: 0, machine: emptyMachine() },
  machine: emptyMachine(),
  commit: 0,
  role: "follower",
  votes: [] as number[],
  next: [] as number[],
  match: [] as number[],
  /** Followers whose rejection has been answered since the last heartbeat. */
  repairing: [] as number[],
  round: 0,
  confirmed: [] as number[],
  reads: [] as (Command & { round: number })[],
});
