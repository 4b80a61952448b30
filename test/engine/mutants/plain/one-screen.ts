// Single-decree Paxos in the fewest lines, with numbers for ballots.
import type { Model } from "../../../../src/api/check.ts";
import {
  broadcast,
  milliseconds,
  type Effect,
  type Protocol,
  type Transition,
} from "../../../../src/api/core.ts";
import { agreement } from "../../../../src/api/properties.ts";

type Proposal = { ballot: number; value: string };
type Disk = { promised: number; accepted: Proposal | null; lastTried: number };
type State = Disk & { wanted: string; phase: 0 | 1 | 2; replies: number[]; highest: Proposal | null };
type Message =
  | { kind: "prepare"; ballot: number }
  | { kind: "promise"; ballot: number; accepted: Proposal | null }
  | { kind: "accept" | "accepted"; ballot: number; value: string };
type Paxos = {
  state: State;
  message: Message;
  persisted: Disk;
  request: string;
  timer: "retry";
  decision: { value: string };
};

const acceptors = [0, 1, 2];
const quorum = 2;
const persist = ({ promised, accepted, lastTried }: State): Effect<Paxos> => ({
  kind: "persist",
  value: { promised, accepted, lastTried },
});
const send = (to: number, message: Message): Effect<Paxos> => ({ kind: "send", to, message });
const retry: Effect<Paxos> = {
  kind: "set-timer",
  timer: "retry",
  after: { min: milliseconds(50), max: milliseconds(100) },
};

// Phase 1a. Node i uses the ballots i + 3, i + 6, …, so no two proposers ever share one.
function prepare(s: State, self: number): Transition<Paxos> {
  const ballot = (s.lastTried || self) + acceptors.length;
  const state: State = { ...s, lastTried: ballot, phase: 1, replies: [], highest: null };
  return {
    state,
    effects: [persist(state), ...broadcast<Message>(acceptors, { kind: "prepare", ballot }), retry],
  };
}

function receive(s: State, from: number, m: Message): Transition<Paxos> {
  const ignore = { state: s, effects: [] };
  const replies = [...new Set([...s.replies, from])].sort((a, b) => a - b);
  switch (m.kind) {
    case "prepare": {
      // Phase 1b. Promise to ignore lower ballots, and report the last proposal accepted.
      if (m.ballot <= s.promised) return ignore;
      const state = { ...s, promised: m.ballot };
      return {
        state,
        effects: [persist(state), send(from, { kind: "promise", ballot: m.ballot, accepted: s.accepted })],
      };
    }
    case "promise": {
      // Phase 2a. Given a quorum, propose the value of the highest-numbered proposal reported, or else our own.
      if (s.phase !== 1 || m.ballot !== s.lastTried) return ignore;
      const highest = m.accepted && m.accepted.ballot > (s.highest?.ballot ?? 0) ? m.accepted : s.highest;
      if (replies.length < quorum) return { state: { ...s, replies, highest }, effects: [] };
      const accept: Message = { kind: "accept", ballot: m.ballot, value: highest ? highest.value : s.wanted };
      return { state: { ...s, phase: 2, replies: [], highest: null }, effects: broadcast(acceptors, accept) };
    }
    case "accept": {
      // Phase 2b. Accept, unless we have promised a higher ballot.
      if (m.ballot < s.promised) return ignore;
      const state = { ...s, promised: m.ballot, accepted: { ballot: m.ballot, value: m.value } };
      return { state, effects: [persist(state), send(from, { ...m, kind: "accepted" })] };
    }
    case "accepted": {
      // The proposer is also the learner: a value is chosen once a quorum has accepted it at one ballot.
      if (s.phase !== 2 || m.ballot !== s.lastTried) return ignore;
      if (replies.length < quorum) return { state: { ...s, replies }, effects: [] };
      return {
        state: { ...s, phase: 0, replies: [] },
        effects: [
          { kind: "cancel-timer", timer: "retry" },
          { kind: "decide", decision: { value: m.value } },
        ],
      };
    }
  }
}

const protocol: Protocol<Paxos> = {
  name: "Paxos",
  initial: () => ({
    promised: 0,
    accepted: null,
    lastTried: 0,
    wanted: "",
    phase: 0,
    replies: [],
    highest: null,
  }),
  step(state, input, { self }) {
    if (input.kind === "start") return { state: { ...state, ...input.persisted }, effects: [] };
    if (input.kind === "request") return prepare({ ...state, wanted: input.request }, self);
    if (input.kind === "timer") return prepare(state, self);
    return receive(state, input.from, input.message);
  },
};

export const oneScreen = {
  protocol,
  nodes: ["Bandra", "Kurla", "Andheri"],
  requests: [
    { node: 0, request: "drains" },
    { node: 2, request: "pumps" },
  ],
  properties: [agreement()],
  crashes: { most: 1 },
  timers: "off",
} satisfies Model<Paxos>;
