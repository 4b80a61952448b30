import type { Model } from "../../../../src/engine/check/index.ts";
import {
  broadcast,
  nodes,
  unchanged,
  type NodeId,
  type Protocol,
} from "../../../../src/protocols/core/index.ts";
import {
  linearizability,
  register,
  type RegisterOperation,
  type RegisterResult,
} from "../../../../src/protocols/properties/index.ts";

/** A replicated register: Attiya, Bar-Noy and Dolev, *Sharing Memory Robustly in Message-Passing Systems* (1995). */
export interface RegisterVocabulary {
  readonly state: Node;
  readonly message:
    | { readonly kind: "query"; readonly call: number }
    | { readonly kind: "held"; readonly call: number; readonly copy: Copy }
    | { readonly kind: "store"; readonly call: number; readonly copy: Copy }
    | { readonly kind: "stored"; readonly call: number };
  readonly request: RegisterOperation<number>;
  readonly persisted: Copy;
  readonly timer: never;
  readonly decision: RegisterResult<number>;
}

interface Copy {
  readonly stamp: readonly [round: number, writer: NodeId];
  readonly value: number;
}

interface Node {
  readonly copy: Copy;
  readonly calls: number;
  readonly operation: RegisterOperation<number> | null;
  readonly phase: "idle" | "query" | "store";
  /** The newest copy heard of, and the servers that have answered in this phase. */
  readonly newest: Copy;
  readonly heard: readonly NodeId[];
}

export const registerBugs = [
  "a read does not write back",
  "half of the servers are a quorum",
  "a server answers before it writes to its disk",
  "stamps lack the writer",
] as const;
type RegisterBug = (typeof registerBugs)[number];

const blank: Copy = { stamp: [0, 0], value: 0 };

const isNewer = ({ stamp: a }: Copy, { stamp: b }: Copy): boolean =>
  a[0] > b[0] || (a[0] === b[0] && a[1] > b[1]);

function protocol(servers: number, bug: RegisterBug | null): Protocol<RegisterVocabulary> {
  const quorum = Math.floor(servers / 2) + (bug === "half of the servers are a quorum" ? 0 : 1);
  const everybody = nodes(servers);
  return {
    name: "an ABD register",
    initial: () => ({ copy: blank, calls: 0, operation: null, phase: "idle", newest: blank, heard: [] }),
    step(state, input, { self }) {
      if (input.kind === "start") return { state: { ...state, copy: input.persisted ?? blank }, effects: [] };
      if (input.kind === "request") {
        const call = state.calls + 1;
        return {
          state: {
            ...state,
            calls: call,
            operation: input.request,
            phase: "query",
            newest: blank,
            heard: [],
          },
          effects: broadcast(everybody, { kind: "query", call }),
        };
      }
      if (input.kind === "timer") return unchanged(state);
      const { from, message } = input;
      if (message.kind === "query") {
        const answer = { kind: "held", call: message.call, copy: state.copy } as const;
        return { state, effects: [{ kind: "send", to: from, message: answer }] };
      }
      if (message.kind === "store") {
        const answer = { kind: "send", to: from, message: { kind: "stored", call: message.call } } as const;
        if (!isNewer(message.copy, state.copy)) return { state, effects: [answer] };
        const write = { kind: "persist", value: message.copy } as const;
        const isHasty = bug === "a server answers before it writes to its disk";
        return {
          state: { ...state, copy: message.copy },
          effects: isHasty ? [answer, write] : [write, answer],
        };
      }
      const isAwaited =
        state.phase === (message.kind === "held" ? "query" : "store") && message.call === state.calls;
      if (!isAwaited || state.heard.includes(from)) return unchanged(state);
      const heard = [...state.heard, from].toSorted((a, b) => a - b);
      const newest =
        message.kind === "held" && isNewer(message.copy, state.newest) ? message.copy : state.newest;
      if (heard.length < quorum) return { state: { ...state, heard, newest }, effects: [] };
      const { operation } = state;
      const isRead = operation?.kind === "read";
      if (message.kind === "stored" || (isRead && bug === "a read does not write back")) {
        const idle = { ...state, operation: null, phase: "idle", newest: blank, heard: [] } as const;
        return { state: idle, effects: [{ kind: "decide", decision: isRead ? newest.value : "ok" }] };
      }
      const writer = bug === "stamps lack the writer" ? 0 : self;
      const copy: Copy =
        operation?.kind === "write"
          ? { stamp: [newest.stamp[0] + 1, writer], value: operation.value }
          : newest;
      return {
        state: { ...state, phase: "store", newest: copy, heard: [] },
        effects: broadcast(everybody, { kind: "store", call: state.calls, copy }),
      };
    },
  };
}

/** Two clients write, and read afterwards; the servers come first. */
export function registerModel(bug: RegisterBug | null): Model<RegisterVocabulary> {
  const servers = bug === "half of the servers are a quorum" ? 4 : 3;
  const [first, second] = [servers, servers + 1];
  return {
    protocol: protocol(servers, bug),
    nodes: [...nodes(servers).map((node) => `server ${node + 1}`), "Bandra", "Kurla"],
    requests: [
      { node: first, request: { kind: "write", value: 100 } },
      { node: first, request: { kind: "read" } },
      { node: first, request: { kind: "read" } },
      { node: second, request: { kind: "write", value: 200 } },
      { node: second, request: { kind: "read" } },
    ],
    requestOrder: "one at a time",
    properties: [
      linearizability(register(0), (client, event) => {
        if (event.kind === "request") return { kind: "invoke", client, operation: event.request };
        return event.kind === "decide" ? { kind: "return", client, result: event.decision } : null;
      }),
    ],
    sometimes: [{ name: "a call is answered", event: (_, event) => event.kind === "decide" }],
    ...(bug === "a server answers before it writes to its disk" && { crashes: { most: 1 } }),
  };
}
