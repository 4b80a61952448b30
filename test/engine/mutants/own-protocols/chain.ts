import type { Model } from "../../../../src/engine/check/index.ts";
import { unchanged, type Effect, type NodeId, type Protocol } from "../../../../src/protocols/core/index.ts";
import {
  linearizability,
  register,
  type RegisterOperation,
  type RegisterResult,
} from "../../../../src/protocols/properties/index.ts";

/** Van Renesse and Schneider, *Chain Replication* (2004): the head takes writes, the tail answers. No server fails. */
export interface Chain {
  readonly state: {
    readonly value: number;
    /** How many updates the value contains. */
    readonly updates: number;
    /** Updates that came too early. */
    readonly early: readonly Update[];
    /** Of a client: the number of its call, and whether it waits for the answer. */
    readonly call: number;
    readonly isWaiting: boolean;
    /** Of the head: the calls that it has numbered. */
    readonly seen: readonly string[];
  };
  readonly message:
    | Update
    | { readonly kind: "read"; readonly call: number }
    | { readonly kind: "answer"; readonly call: number; readonly result: RegisterResult<number> };
  readonly request: RegisterOperation<number>;
  readonly persisted: never;
  readonly timer: never;
  readonly decision: RegisterResult<number>;
}

interface Update {
  readonly kind: "update";
  /** Null on its way to the head, which numbers it. */
  readonly number: number | null;
  readonly value: number;
  readonly client: NodeId;
  readonly call: number;
}

export const chainBugs = [
  "the tail confirms an update that came too early",
  "an update that comes twice is applied twice",
  "the middle answers reads",
] as const;
type ChainBug = (typeof chainBugs)[number];

const [head, middle, tail] = [0, 1, 2];

function protocol(bug: ChainBug | null): Protocol<Chain> {
  type State = Chain["state"];
  const confirm = ({ client: to, call }: Update): Effect<Chain> => ({
    kind: "send",
    to,
    message: { kind: "answer", call, result: "ok" },
  });
  const passOn = (self: NodeId, update: Update): readonly Effect<Chain>[] => [
    self === tail ? confirm(update) : { kind: "send", to: self + 1, message: update },
  ];
  const apply = (state: State, self: NodeId, update: Update): ReturnType<Protocol<Chain>["step"]> => {
    const updates = Math.max(state.updates, update.number!);
    const next = { ...state, value: update.value, updates };
    const effects = passOn(self, update);
    const due = next.early.find(({ number }) => number === updates + 1);
    if (due === undefined) return { state: next, effects };
    const rest = apply({ ...next, early: next.early.filter((other) => other !== due) }, self, due);
    return { state: rest.state, effects: [...effects, ...rest.effects] };
  };
  return {
    name: "chain replication",
    initial: () => ({ value: 0, updates: 0, early: [], call: 0, isWaiting: false, seen: [] }),
    step(state, input, { self }) {
      if (input.kind === "request") {
        const { request } = input;
        const call = state.call + 1;
        const next = { ...state, call, isWaiting: true };
        if (request.kind === "write") {
          const update: Update = { kind: "update", number: null, value: request.value, client: self, call };
          return { state: next, effects: [{ kind: "send", to: head, message: update }] };
        }
        const to = bug === "the middle answers reads" && self % 2 === 0 ? middle : tail;
        return { state: next, effects: [{ kind: "send", to, message: { kind: "read", call } }] };
      }
      if (input.kind !== "message") return unchanged(state);
      const { from, message } = input;
      if (message.kind === "answer") {
        if (!state.isWaiting || message.call !== state.call) return unchanged(state);
        const next = { ...state, isWaiting: false };
        return { state: next, effects: [{ kind: "decide", decision: message.result }] };
      }
      if (message.kind === "read") {
        const answer = { kind: "answer", call: message.call, result: state.value } as const;
        return { state, effects: [{ kind: "send", to: from, message: answer }] };
      }
      if (message.number === null) {
        // The head knows an update that comes twice by the client's call.
        const key = `${message.client} ${message.call}`;
        if (state.seen.includes(key)) return unchanged(state);
        const seen = [...state.seen, key].toSorted();
        return apply({ ...state, seen }, self, { ...message, number: state.updates + 1 });
      }
      if (message.number <= state.updates) {
        const isRepeated = bug === "an update that comes twice is applied twice";
        return isRepeated ? { state: { ...state, value: message.value }, effects: [] } : unchanged(state);
      }
      if (message.number === state.updates + 1) return apply(state, self, message);
      if (state.early.some(({ number }) => number === message.number)) return unchanged(state);
      const early = [...state.early, message].toSorted((a, b) => a.number! - b.number!);
      const isHasty = bug === "the tail confirms an update that came too early" && self === tail;
      return { state: { ...state, early }, effects: isHasty ? [confirm(message)] : [] };
    },
  };
}

/** Three clients. A message may come twice if the bug is about that. */
export const chainModel = (bug: ChainBug | null): Model<Chain> => ({
  protocol: protocol(bug),
  nodes: ["head", "middle", "tail", "Bandra", "Kurla", "Andheri"],
  requests: [
    { node: 3, request: { kind: "write", value: 100 } },
    { node: 3, request: { kind: "write", value: 200 } },
    { node: 3, request: { kind: "read" } },
    { node: 4, request: { kind: "write", value: 300 } },
    { node: 4, request: { kind: "read" } },
    { node: 4, request: { kind: "read" } },
    { node: 5, request: { kind: "read" } },
    { node: 5, request: { kind: "read" } },
  ],
  requestOrder: "one at a time",
  properties: [
    linearizability(register(0), (client, event) => {
      if (event.kind === "request") return { kind: "invoke", client, operation: event.request };
      return event.kind === "decide" ? { kind: "return", client, result: event.decision } : null;
    }),
  ],
  sometimes: [{ name: "a call is answered", event: (_, event) => event.kind === "decide" }],
  ...(bug === "an update that comes twice is applied twice" && {
    network: { kind: "unordered", duplication: 1 },
  }),
});
