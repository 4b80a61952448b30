// CASPaxos: a register that holds a list; each proposer appends its own item. BUG=1: an acceptor that has
// erased its promise on accepting compares later ballots with the promise alone.
import type { Model } from "../../../src/api/check.ts";
import { broadcast, milliseconds, unchanged, withNode } from "../../../src/api/core.ts";
import type { NodeId, Property, Protocol, Transition } from "../../../src/api/core.ts";

const BUG = process.env["BUG"] === "1";
const A = Number(process.env["ACCEPTORS"] ?? 3),
  P = Number(process.env["PROPOSERS"] ?? 2);
type Value = readonly string[];
interface Disk {
  readonly promise: number;
  readonly accepted: number;
  readonly value: Value;
  readonly round: number;
}
interface Cas {
  readonly state: Disk & {
    readonly phase: "idle" | "prepare" | "accept";
    readonly item: string | null;
    readonly replies: readonly NodeId[];
    readonly best: { readonly ballot: number; readonly value: Value };
  };
  readonly message:
    | { readonly kind: "prepare"; readonly ballot: number }
    | { readonly kind: "promise"; readonly ballot: number; readonly accepted: number; readonly value: Value }
    | { readonly kind: "accept"; readonly ballot: number; readonly value: Value }
    | { readonly kind: "accepted"; readonly ballot: number };
  readonly request: string;
  readonly persisted: Disk;
  readonly timer: "retry";
  readonly decision: Value;
}
type State = Cas["state"];
const acceptors = Array.from({ length: A }, (_, i) => i);
const disk = ({ promise, accepted, value, round }: State): Disk => ({ promise, accepted, value, round });
const ballotOf = (state: State, self: NodeId) => state.round * 10 + self;

function prepare(state: State, self: NodeId): Transition<Cas> {
  const next: State = {
    ...state,
    round: state.round + 1,
    phase: "prepare",
    replies: [],
    best: { ballot: 0, value: [] },
  };
  return {
    state: next,
    effects: [
      { kind: "persist", value: disk(next) },
      ...broadcast(acceptors, { kind: "prepare", ballot: ballotOf(next, self) } as const),
      { kind: "set-timer", timer: "retry", after: { min: milliseconds(50), max: milliseconds(100) } },
    ],
  };
}

const protocol: Protocol<Cas> = {
  name: "CASPaxos",
  initial: () => ({
    promise: 0,
    accepted: 0,
    value: [],
    round: 0,
    phase: "idle",
    item: null,
    replies: [],
    best: { ballot: 0, value: [] },
  }),
  step(state, input, { self }) {
    if (input.kind === "start") return { state: { ...state, ...input.persisted }, effects: [] };
    if (input.kind === "request") return prepare({ ...state, item: input.request }, self);
    if (input.kind === "timer") return prepare(state, self);
    const { message: m, from } = input;
    const seen = BUG ? state.promise : Math.max(state.promise, state.accepted);
    switch (m.kind) {
      case "prepare": {
        if (m.ballot <= seen) return unchanged(state);
        const next = { ...state, promise: m.ballot };
        return {
          state: next,
          effects: [
            { kind: "persist", value: disk(next) },
            {
              kind: "send",
              to: from,
              message: { kind: "promise", ballot: m.ballot, accepted: state.accepted, value: state.value },
            },
          ],
        };
      }
      case "accept": {
        if (m.ballot < seen) return unchanged(state);
        const next = { ...state, promise: 0, accepted: m.ballot, value: m.value };
        return {
          state: next,
          effects: [
            { kind: "persist", value: disk(next) },
            { kind: "send", to: from, message: { kind: "accepted", ballot: m.ballot } },
          ],
        };
      }
      case "promise": {
        if (state.phase !== "prepare" || m.ballot !== ballotOf(state, self)) return unchanged(state);
        const replies = withNode(state.replies, from);
        const best = m.accepted > state.best.ballot ? { ballot: m.accepted, value: m.value } : state.best;
        if (replies.length <= A / 2) return { state: { ...state, replies, best }, effects: [] };
        const value = best.value.includes(state.item!) ? best.value : [...best.value, state.item!];
        return {
          state: { ...state, phase: "accept", replies: [], best: { ballot: m.ballot, value } },
          effects: broadcast(acceptors, { kind: "accept", ballot: m.ballot, value } as const),
        };
      }
      case "accepted": {
        if (state.phase !== "accept" || m.ballot !== ballotOf(state, self)) return unchanged(state);
        const replies = withNode(state.replies, from);
        if (replies.length <= A / 2) return { state: { ...state, replies }, effects: [] };
        return {
          state: { ...state, phase: "idle", replies },
          effects: [
            { kind: "cancel-timer", timer: "retry" },
            { kind: "decide", decision: state.best.value },
          ],
        };
      }
    }
  },
};

const isPrefix = (a: Value, b: Value) => a.every((x, i) => b[i] === x);
const oneHistory: Property<Cas, readonly Value[]> = {
  name: "acknowledged values form a chain",
  initial: [],
  observe: (values, _, event) => (event.kind === "decide" ? [...values, event.decision] : values),
  violation(values) {
    for (const a of values)
      for (const b of values)
        if (!isPrefix(a, b) && !isPrefix(b, a))
          return `[${a.join()}] and [${b.join()}] were both acknowledged`;
    return null;
  },
};
const ROUNDS = Number(process.env["ROUNDS"] ?? 0);
export default {
  protocol,
  nodes: A + P,
  requests: Array.from({ length: P }, (_, i) => ({ node: A + i, request: "xyz"[i]! })),
  properties: [oneHistory],
  sometimes: [
    {
      name: "both items are stored",
      event: (_, event) => event.kind === "decide" && event.decision.length === 2,
    },
  ],
  network: { kind: "set" },
  crashes: { most: 1 },
  ...(ROUNDS > 0 && { within: { name: `${ROUNDS} rounds`, state: (state: State) => state.round <= ROUNDS } }),
} satisfies Model<Cas>;
