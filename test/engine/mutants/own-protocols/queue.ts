import type { Model } from "../../../../src/engine/check/index.ts";
import {
  milliseconds,
  unchanged,
  type Effect,
  type NodeId,
  type Property,
  type Protocol,
} from "../../../../src/protocols/core/index.ts";

/** A queue that lends an item first, and lets go of it when the worker confirms. */
export interface TwoPhaseQueue {
  readonly state: Desk;
  readonly message:
    | { readonly kind: "take" }
    | { readonly kind: "lent"; readonly item: string; readonly ticket: number }
    | { readonly kind: "confirm"; readonly item: string; readonly ticket: number }
    | { readonly kind: "confirmed"; readonly item: string };
  readonly request: "take an item";
  readonly persisted: Desk;
  readonly timer: string;
  /** The worker has done the item, once and for all. */
  readonly decision: { readonly item: string };
}

interface Desk {
  readonly waiting: readonly string[];
  readonly lent: readonly { readonly item: string; readonly ticket: number }[];
  readonly done: readonly string[];
  readonly tickets: number;
}

export const queueBugs = [
  "a late confirmation counts",
  "an item that nobody confirms is lost",
  "the number of tickets is not on the disk",
] as const;
type QueueBug = (typeof queueBugs)[number];

const queue = 0;
const items = ["roads", "drains", "schools"];
const after = { min: milliseconds(100), max: milliseconds(100) };

function protocol(bug: QueueBug | null): Protocol<TwoPhaseQueue> {
  const saved = (state: Desk): Effect<TwoPhaseQueue> => ({
    kind: "persist",
    value: bug === "the number of tickets is not on the disk" ? { ...state, tickets: 0 } : state,
  });
  return {
    name: "a two-phase queue",
    initial: () => ({ waiting: items, lent: [], done: [], tickets: 0 }),
    step(state, input) {
      switch (input.kind) {
        case "start": {
          if (input.persisted === null) return unchanged(state);
          // What was lent before the crash goes back into the queue.
          const { lent, waiting, ...rest } = input.persisted;
          return {
            state: { ...rest, waiting: [...lent.map(({ item }) => item), ...waiting], lent: [] },
            effects: [],
          };
        }
        case "request":
          return { state, effects: [{ kind: "send", to: queue, message: { kind: "take" } }] };
        case "timer": {
          const overdue = state.lent.find(({ ticket }) => input.timer === `ticket ${ticket}`);
          if (overdue === undefined) return unchanged(state);
          const back = bug === "an item that nobody confirms is lost" ? [] : [overdue.item];
          const next = {
            ...state,
            lent: state.lent.filter((other) => other !== overdue),
            waiting: [...state.waiting, ...back],
          };
          return { state: next, effects: [saved(next)] };
        }
        case "message":
          break;
      }
      const { from, message } = input;
      switch (message.kind) {
        case "take": {
          const [item, ...waiting] = state.waiting;
          if (item === undefined) return unchanged(state);
          const ticket = state.tickets + 1;
          const next = { ...state, waiting, lent: [...state.lent, { item, ticket }], tickets: ticket };
          return {
            state: next,
            effects: [
              saved(next),
              { kind: "set-timer", timer: `ticket ${ticket}`, after },
              { kind: "send", to: from, message: { kind: "lent", item, ticket } },
            ],
          };
        }
        case "lent":
          return { state, effects: [{ kind: "send", to: queue, message: { ...message, kind: "confirm" } }] };
        case "confirm": {
          const { item, ticket } = message;
          const isLent = state.lent.some((other) => other.ticket === ticket);
          if (!isLent && bug !== "a late confirmation counts") return unchanged(state);
          const lent = state.lent.find((other) => other.ticket === ticket);
          const next = {
            ...state,
            lent: state.lent.filter((other) => other !== lent),
            done: [...state.done, lent?.item ?? item].toSorted(),
          };
          return {
            state: next,
            effects: [saved(next), { kind: "send", to: from, message: { kind: "confirmed", item } }],
          };
        }
        case "confirmed":
          return { state, effects: [{ kind: "decide", decision: { item: message.item } }] };
      }
    },
  };
}

interface Work {
  readonly item: string;
  readonly worker: NodeId;
}

const doneOnce: Property<TwoPhaseQueue, readonly Work[]> = {
  name: "an item is done once",
  initial: [],
  watches: ["decide"],
  observe(work, worker, event) {
    if (event.kind !== "decide") return work;
    return [...work, { item: event.decision.item, worker }].toSorted((a, b) => (a.item < b.item ? -1 : 1));
  },
  violation(work) {
    const twice = work.find(({ item }, index) => work[index + 1]?.item === item);
    return twice === undefined ? null : `two workers have done the ${twice.item}`;
  },
};

export const queueModel = (bug: QueueBug | null): Model<TwoPhaseQueue> => ({
  protocol: protocol(bug),
  nodes: ["queue", "Bandra", "Kurla", "Andheri"],
  requests: [1, 2, 3, 1, 2].map((node) => ({ node, request: "take an item" })),
  properties: [doneOnce],
  sometimes: [{ name: "an item is done", event: (_, event) => event.kind === "decide" }],
  eventually: [
    {
      name: "every item is done, lent or in the queue",
      holds: ({ nodes }) => {
        const desk = nodes[queue]!.state;
        return desk === null || desk.waiting.length + desk.lent.length + desk.done.length === items.length;
      },
    },
  ],
  crashes: { most: 1, strikes: "between steps" },
});
