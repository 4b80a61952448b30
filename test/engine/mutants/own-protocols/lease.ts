import type { Model } from "../../../../src/engine/check/index.ts";
import {
  milliseconds,
  unchanged,
  type NodeId,
  type Property,
  type Protocol,
} from "../../../../src/protocols/core/index.ts";

/** A clerk lends the right to write to a store. Each lease has a number, and the store refuses an older one. */
export interface Lease {
  readonly state: {
    /** Of the clerk: the last lease, and who holds it. Of the store: the newest lease that has written. */
    readonly lease: number;
    readonly holder: NodeId | null;
    readonly waiting: readonly NodeId[];
  };
  readonly message:
    | { readonly kind: "ask" }
    | { readonly kind: "renew"; readonly lease: number }
    | { readonly kind: "grant"; readonly lease: number }
    | { readonly kind: "write"; readonly lease: number };
  readonly request: "write" | "write once more";
  readonly persisted: number;
  readonly timer: "the lease runs out";
  /** The store takes a write. */
  readonly decision: { readonly lease: number; readonly writer: NodeId };
}

export const leaseBugs = [
  "the store takes every lease",
  "the store forgets the newest lease in a crash",
  "a lease that ran out is renewed",
  "the clerk grants a lease before it writes its number to disk",
] as const;
type LeaseBug = (typeof leaseBugs)[number];

const clerk = 0;
const store = 1;

function protocol(bug: LeaseBug | null): Protocol<Lease> {
  type State = Lease["state"];
  const grant = (state: State, holder: NodeId): ReturnType<Protocol<Lease>["step"]> => {
    const lease = state.lease + 1;
    const write = { kind: "persist", value: lease } as const;
    const send = { kind: "send", to: holder, message: { kind: "grant", lease } } as const;
    const isHasty = bug === "the clerk grants a lease before it writes its number to disk";
    const after = { min: milliseconds(100), max: milliseconds(100) };
    return {
      state: { ...state, lease, holder },
      effects: [
        ...(isHasty ? [send, write] : [write, send]),
        { kind: "set-timer", timer: "the lease runs out", after },
      ],
    };
  };
  return {
    name: "a lease",
    initial: () => ({ lease: 0, holder: null, waiting: [] }),
    step(state, input) {
      switch (input.kind) {
        case "start":
          return { state: { ...state, lease: input.persisted ?? 0 }, effects: [] };
        case "request": {
          const { lease } = state;
          const isRenewal = input.request === "write once more" && lease > 0;
          const message = isRenewal ? ({ kind: "renew", lease } as const) : ({ kind: "ask" } as const);
          return { state, effects: [{ kind: "send", to: clerk, message }] };
        }
        case "timer": {
          const [next, ...waiting] = state.waiting;
          const free = { ...state, holder: null, waiting };
          return next === undefined ? { state: free, effects: [] } : grant(free, next);
        }
        case "message":
          break;
      }
      const { from, message } = input;
      switch (message.kind) {
        case "ask":
          if (state.holder === null) return grant(state, from);
          return { state: { ...state, waiting: [...state.waiting, from] }, effects: [] };
        case "renew": {
          const isCurrent = state.holder === from && state.lease === message.lease;
          if (!isCurrent && bug !== "a lease that ran out is renewed") return unchanged(state);
          return {
            state,
            effects: [{ kind: "send", to: from, message: { kind: "grant", lease: state.lease } }],
          };
        }
        case "grant": {
          const { lease } = message;
          return {
            state: { ...state, lease },
            effects: [{ kind: "send", to: store, message: { kind: "write", lease } }],
          };
        }
        case "write": {
          const { lease } = message;
          if (lease < state.lease && bug !== "the store takes every lease") return unchanged(state);
          const forgets = bug === "the store forgets the newest lease in a crash";
          return {
            state: { ...state, lease },
            effects: [
              ...(forgets ? [] : [{ kind: "persist", value: lease } as const]),
              { kind: "decide", decision: { lease, writer: from } },
            ],
          };
        }
      }
    },
  };
}

interface Written {
  readonly lease: number;
  readonly writer: NodeId | null;
}

const inOrder: Property<Lease, Written> = {
  name: "a newer holder's write is the last word",
  initial: { lease: 0, writer: null },
  watches: ["decide"],
  observe({ lease, writer }, _, event) {
    if (event.kind !== "decide") return { lease, writer };
    const { decision } = event;
    const isWrong = decision.lease < lease || (decision.lease === lease && decision.writer !== writer);
    return isWrong ? { lease: -1, writer: decision.writer } : decision;
  },
  violation: ({ lease, writer }) =>
    lease === -1 ? `node ${writer} has written, and its lease had passed to somebody else` : null,
};

export const leaseModel = (bug: LeaseBug | null): Model<Lease> => ({
  protocol: protocol(bug),
  nodes: ["clerk", "store", "Bandra", "Kurla", "Andheri"],
  requests: [
    { node: 2, request: "write" },
    { node: 2, request: "write once more" },
    { node: 3, request: "write" },
    { node: 3, request: "write once more" },
    { node: 4, request: "write" },
  ],
  requestOrder: "listed",
  properties: [inOrder],
  sometimes: [{ name: "somebody writes", event: (_, event) => event.kind === "decide" }],
  crashes: { most: 1 },
});
