// Model-made solution: Raft with pre-vote, a no-op at the start of each term, ReadIndex reads and snapshots.
// Each step modifies a structuredClone of the state, so that the protocol stays pure.
import { milliseconds, type Effect, type Protocol } from "paxoslab/core";

export type Operation =
  | { readonly kind: "get"; readonly key: string }
  | { readonly kind: "put" | "append"; readonly key: string; readonly value: string };
export type Result = string | null;
export interface Options {
  readonly servers: number;
  readonly snapshotEvery: number;
}

interface Call {
  client: number;
  sequence: number;
  operation: Operation;
}
/** An entry without a call is the no-op with which a leader starts its term. */
interface Entry {
  term: number;
  call: Call | null;
}
/** The state machine after entry `index`. `sessions` holds the sequence number of each client's last write. */
interface Machine {
  index: number;
  term: number;
  data: [string, string][];
  sessions: Record<number, number>;
}
/** Invariant: `log[0]` is the entry with index `snapshot.index + 1`. */
interface Disk {
  term: number;
  votedFor: number | null;
  snapshot: Machine;
  log: Entry[];
}
interface State {
  disk: Disk;
  machine: Machine;
  role: "follower" | "pre-candidate" | "candidate" | "leader";
  leader: number | null;
  votes: number[];
  peers: { nextIndex: number; matchIndex: number; round: number }[];
  /** Numbers the leader's broadcasts, so that a read counts only replies to messages sent after it arrived. */
  round: number;
  reads: { call: Call; index: number; round: number }[];
}
type Message =
  | { kind: "call"; sequence: number; operation: Operation }
  | { kind: "reply"; sequence: number; result: Result }
  | { kind: "forward"; call: Call }
  | { kind: "request-vote"; pre: boolean; term: number; lastIndex: number; lastTerm: number }
  | { kind: "vote"; pre: boolean; term: number; granted: boolean }
  | {
      kind: "append";
      term: number;
      round: number;
      prevIndex: number;
      prevTerm: number;
      entries: Entry[];
      commit: number;
      snapshot: Machine | null;
    }
  | { kind: "appended"; term: number; round: number; ok: boolean; index: number };
interface Types {
  readonly state: State;
  readonly persisted: Disk;
  readonly message: Message;
  readonly timer: "election" | "heartbeat" | "leader-silent";
  readonly request: never;
  readonly decision: never;
}

const emptyMachine = (): Machine => ({ index: 0, term: 0, data: [], sessions: {} });

export function server({ servers, snapshotEvery }: Options): Protocol<Types> {
  const ids = Array.from({ length: servers }, (_, id) => id);
  const majority = Math.floor(servers / 2) + 1;
  return {
    name: `Raft store with ${servers} servers`,
    initial: () => ({
      disk: { term: 0, votedFor: null, snapshot: emptyMachine(), log: [] },
      machine: emptyMachine(),
      role: "follower",
      leader: null,
      votes: [],
      peers: [],
      round: 0,
      reads: [],
    }),
    step(state, input, { self }) {
      const s = structuredClone(state);
      if (input.kind === "start" && input.persisted !== null) {
        s.disk = structuredClone(input.persisted);
        s.machine = structuredClone(s.disk.snapshot);
      }
      const d = s.disk;
      const diskBefore = JSON.stringify(d);
      const effects: Effect<Types>[] = [];
      const others = ids.filter((id) => id !== self);
      const send = (to: number, message: Message) => void effects.push({ kind: "send", to, message });
      const setTimer = (timer: Types["timer"], min: number, max: number) =>
        void effects.push({
          kind: "set-timer",
          timer,
          after: { min: milliseconds(min), max: milliseconds(max) },
        });
      const resetElectionTimer = () => setTimer("election", 150, 300);
      const lastIndex = () => d.snapshot.index + d.log.length;
      const entryAt = (index: number) => d.log[index - d.snapshot.index - 1];
      const termAt = (index: number) =>
        index === d.snapshot.index ? d.snapshot.term : (entryAt(index)?.term ?? -1);
      const reply = (call: Call, result: Result) =>
        send(call.client, { kind: "reply", sequence: call.sequence, result });

      function becomeFollower(term: number) {
        if (term > d.term) {
          d.term = term;
          d.votedFor = null;
        }
        if (s.role === "leader") resetElectionTimer();
        s.role = "follower";
        s.leader = null;
        s.votes = [];
        s.peers = [];
        s.reads = [];
      }
      function campaign(pre: boolean) {
        s.role = pre ? "pre-candidate" : "candidate";
        s.leader = null;
        s.votes = [self];
        if (!pre) {
          d.term++;
          d.votedFor = self;
        }
        for (const id of others)
          send(id, {
            kind: "request-vote",
            pre,
            term: d.term,
            lastIndex: lastIndex(),
            lastTerm: termAt(lastIndex()),
          });
        resetElectionTimer();
      }
      function becomeLeader() {
        s.role = "leader";
        s.leader = self;
        s.round = 0;
        s.peers = ids.map(() => ({ nextIndex: lastIndex() + 1, matchIndex: 0, round: 0 }));
        d.log.push({ term: d.term, call: null });
        effects.push({ kind: "cancel-timer", timer: "election" });
        broadcast();
      }
      function replicate(id: number) {
        const peer = s.peers[id]!;
        const needsSnapshot = peer.nextIndex <= d.snapshot.index;
        const prevIndex = needsSnapshot ? d.snapshot.index : peer.nextIndex - 1;
        send(id, {
          kind: "append",
          term: d.term,
          round: s.round,
          prevIndex,
          prevTerm: termAt(prevIndex),
          entries: d.log.slice(prevIndex - d.snapshot.index),
          commit: s.machine.index,
          snapshot: needsSnapshot ? d.snapshot : null,
        });
      }
      function broadcast() {
        s.round++;
        others.forEach(replicate);
        setTimer("heartbeat", 50, 50);
      }
      function commitTo(index: number) {
        const m = s.machine;
        while (m.index < index) {
          const { term, call } = entryAt(++m.index)!;
          m.term = term;
          if (call === null || call.operation.kind === "get") continue;
          if (call.sequence > (m.sessions[call.client] ?? 0)) {
            m.sessions[call.client] = call.sequence;
            const { kind, key, value } = call.operation;
            const pair = m.data.find(([k]) => k === key);
            if (pair === undefined) m.data.push([key, value]);
            else pair[1] = kind === "put" ? value : pair[1] + value;
          }
          if (s.role === "leader") reply(call, "ok");
        }
        if (m.index - d.snapshot.index >= snapshotEvery) {
          d.log = d.log.slice(m.index - d.snapshot.index);
          d.snapshot = structuredClone(m);
        }
      }
      function onCall(call: Call) {
        if (call.operation.kind === "get") {
          if (s.reads.some((r) => r.call.client === call.client && r.call.sequence >= call.sequence)) return;
          s.reads = s.reads.filter((r) => r.call.client !== call.client);
          // The last index covers the no-op, and therefore everything that earlier leaders committed.
          s.reads.push({ call, index: lastIndex(), round: s.round + 1 });
        } else {
          if (call.sequence <= (s.machine.sessions[call.client] ?? 0)) return reply(call, "ok");
          // One open entry for each client bounds the log of a leader that is cut off.
          if (d.log.slice(s.machine.index - d.snapshot.index).some((e) => e.call?.client === call.client))
            return;
          d.log.push({ term: d.term, call });
        }
        broadcast();
      }
      function serveReads() {
        s.reads = s.reads.filter(({ call, index, round }) => {
          const confirmed = 1 + others.filter((id) => s.peers[id]!.round >= round).length >= majority;
          if (!confirmed || s.machine.index < index) return true;
          reply(call, s.machine.data.find(([key]) => key === call.operation.key)?.[1] ?? null);
          return false;
        });
      }
      function onAppend(from: number, m: Extract<Message, { kind: "append" }>) {
        const answer = (ok: boolean, index: number) =>
          send(from, { kind: "appended", term: d.term, round: m.round, ok, index });
        // The rejection carries our newer term, so it must not echo a round of the older one.
        if (m.term < d.term)
          return send(from, { kind: "appended", term: d.term, round: 0, ok: false, index: s.machine.index });
        becomeFollower(m.term);
        s.leader = from;
        resetElectionTimer();
        setTimer("leader-silent", 120, 120);
        if (m.snapshot !== null && m.snapshot.index > s.machine.index) {
          d.log =
            termAt(m.snapshot.index) === m.snapshot.term
              ? d.log.slice(m.snapshot.index - d.snapshot.index)
              : [];
          d.snapshot = m.snapshot;
          s.machine = structuredClone(m.snapshot);
        }
        if (m.prevIndex >= d.snapshot.index && termAt(m.prevIndex) !== m.prevTerm)
          return answer(false, s.machine.index);
        m.entries.forEach((entry, offset) => {
          const index = m.prevIndex + 1 + offset;
          if (index <= d.snapshot.index || termAt(index) === entry.term) return;
          d.log = [...d.log.slice(0, index - d.snapshot.index - 1), entry];
        });
        const matched = m.prevIndex + m.entries.length;
        commitTo(Math.min(m.commit, matched));
        answer(true, matched);
      }
      function onMessage(from: number, m: Message) {
        if ("term" in m && m.term > d.term) becomeFollower(m.term);
        switch (m.kind) {
          case "call": {
            const call = { client: from, sequence: m.sequence, operation: m.operation };
            if (s.role === "leader") onCall(call);
            else if (s.leader !== null) send(s.leader, { kind: "forward", call });
            return;
          }
          case "reply": // Only clients receive replies.
            return;
          case "forward":
            if (s.role === "leader") onCall(m.call);
            return;
          case "request-vote": {
            const lastTerm = termAt(lastIndex());
            const upToDate = m.lastTerm > lastTerm || (m.lastTerm === lastTerm && m.lastIndex >= lastIndex());
            const free = m.pre ? s.leader === null : d.votedFor === null || d.votedFor === from;
            const granted = m.term === d.term && upToDate && free;
            if (granted && !m.pre) {
              d.votedFor = from;
              resetElectionTimer();
            }
            return send(from, { kind: "vote", pre: m.pre, term: d.term, granted });
          }
          case "vote":
            if (!m.granted || m.term !== d.term || s.role !== (m.pre ? "pre-candidate" : "candidate")) return;
            if (!s.votes.includes(from)) s.votes.push(from);
            if (s.votes.length < majority) return;
            return m.pre ? campaign(false) : becomeLeader();
          case "append":
            return onAppend(from, m);
          case "appended": {
            if (s.role !== "leader" || m.term !== d.term) return;
            const peer = s.peers[from]!;
            peer.round = Math.max(peer.round, m.round);
            if (m.ok) {
              peer.matchIndex = Math.max(peer.matchIndex, m.index);
              peer.nextIndex = peer.matchIndex + 1;
              const replicated = ids
                .map((id) => (id === self ? lastIndex() : s.peers[id]!.matchIndex))
                .sort((a, b) => b - a)[majority - 1]!;
              if (termAt(replicated) === d.term) commitTo(replicated);
            } else {
              peer.nextIndex = Math.max(peer.matchIndex, Math.min(m.index, lastIndex())) + 1;
              replicate(from);
            }
            return serveReads();
          }
        }
      }

      if (input.kind === "start") resetElectionTimer();
      else if (input.kind === "message") onMessage(input.from, structuredClone(input.message));
      else if (input.kind === "timer") {
        if (s.role === "leader") {
          if (input.timer === "heartbeat") broadcast();
        } else if (input.timer === "election") campaign(true);
        else if (input.timer === "leader-silent") s.leader = null;
      }
      // The write comes first, because the messages of this step may depend on it.
      if (JSON.stringify(d) !== diskBefore) effects.unshift({ kind: "persist", value: d });
      return { state: s, effects };
    },
  };
}
