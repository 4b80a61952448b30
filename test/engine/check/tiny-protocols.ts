import * as fc from "fast-check";
import type { Effect, Observation, Protocol } from "../../../src/protocols/core/index.ts";
import type { Model } from "../../../src/engine/check/index.ts";

/**
 * Protocols so small that a plain search ({@link ./plain-search.ts}) can judge a million of them. A node has one of three moods, and a
 * table says what it does on each input.
 */
export interface Tiny {
  readonly state: number;
  readonly message: number;
  readonly request: "go";
  readonly persisted: number;
  readonly timer: "t";
  readonly decision: number;
}

export const moods = 3;
export const words = 2;
/** The inputs of a node, as columns of its table. */
export const column = { start: 0, restart: 1, message: 2, timer: 2 + words, request: 3 + words } as const;
export const columns = 4 + words;

/** What a node does on one input in one mood: see {@link effectOf}. */
export interface Entry {
  readonly mood: number;
  readonly effects: readonly number[];
}

/** Everything that a comparison needs, as numbers. */
export interface Draft {
  readonly nodes: number;
  /** By node, column and mood. */
  readonly table: readonly Entry[];
  readonly network: {
    readonly kind: "unordered" | "fifo" | "set";
    readonly loss: number;
    readonly duplication: number;
  };
  readonly crashes: {
    readonly most: number;
    readonly strikes: "within steps" | "between steps";
    readonly restart: "maybe never" | "sooner or later";
  };
  readonly timers: "any moment" | "when quiet" | "off";
  /** The nodes that are asked, each once. */
  readonly asked: readonly number[];
  /** The mood that node 0 should have; and the mood of the last node in which it is due, or -1. */
  readonly wanted: number;
  readonly due: number;
  readonly constraint: "none" | "few messages" | "the last node stays up";
  /** From how many messages in flight on they are not "few"; by default 3. */
  readonly manyMessages?: number;
  /**
   * A property whose memory is a level. By node and kind of event, the next level for each level; an event without an entry changes
   * nothing. The property is violated at {@link alarm}.
   */
  readonly monitor?: readonly Readonly<Partial<Record<EventKind, readonly number[]>>>[];
  /** After so many expiries of its timer, node 0 answers the next one by taking the wanted mood. */
  readonly patience?: number;
}

export type EventKind = Observation<Tiny>["kind"];
export const alarm = 3;

export const entryOf = ({ table }: Draft, node: number, input: number, mood: number): Entry =>
  table[(node * columns + input) * moods + mood]!;

export const effects = { setTimer: 0, cancelTimer: 1, persist: 2, decide: 3, send: 4 } as const;

const after = { min: 1, max: 1 };

/** From {@link effects.send} on, a number is a receiver and a word. */
function effectOf(code: number, mood: number): Effect<Tiny> {
  switch (code) {
    case effects.setTimer:
      return { kind: "set-timer", timer: "t", after };
    case effects.cancelTimer:
      return { kind: "cancel-timer", timer: "t" };
    case effects.persist:
      return { kind: "persist", value: mood };
    case effects.decide:
      return { kind: "decide", decision: mood };
    default: {
      const sent = code - effects.send;
      return { kind: "send", to: Math.floor(sent / words), message: sent % words };
    }
  }
}

function protocolOf(draft: Draft): Protocol<Tiny> {
  return {
    name: "tiny",
    initial: () => 0,
    step(state, input, { self }) {
      const isRestart = input.kind === "start" && input.persisted !== null;
      const place =
        input.kind === "message"
          ? column.message + input.message
          : column[isRestart ? "restart" : input.kind];
      const entry = entryOf(draft, self, place, isRestart ? input.persisted : state);
      return { state: entry.mood, effects: entry.effects.map((code) => effectOf(code, entry.mood)) };
    },
  };
}

/** The model, without a question. */
export function modelOf(draft: Draft): Model<Tiny> {
  const { nodes, network, crashes, timers, asked, constraint, manyMessages = 3 } = draft;
  const last = nodes - 1;
  return {
    protocol: protocolOf(draft),
    nodes,
    network: network.kind === "set" ? { kind: "set" } : network,
    crashes,
    timers,
    requests: asked.map((node) => ({ node, request: "go" })),
    ...(constraint === "few messages" && { constraint: ({ inFlight }) => inFlight.length < manyMessages }),
    ...(constraint === "the last node stays up" && { constraint: (state) => state.nodes[last]!.isUp }),
  };
}

const mood = fc.integer({ min: 0, max: moods - 1 });

const entry = (nodes: number, own: number): fc.Arbitrary<Entry> =>
  fc.oneof(
    // Most entries change nothing: so do most messages that come late.
    { weight: 3, arbitrary: fc.constant({ mood: own, effects: [] }) },
    { weight: 2, arbitrary: mood.map((next) => ({ mood: next, effects: [] })) },
    {
      weight: 3,
      arbitrary: fc.record({
        mood,
        effects: fc.array(fc.integer({ min: 0, max: effects.send + nodes * words - 1 }), {
          minLength: 1,
          maxLength: 2,
        }),
      }),
    },
  );

export const draft: fc.Arbitrary<Draft> = fc.integer({ min: 1, max: 3 }).chain((nodes) =>
  fc.record({
    nodes: fc.constant(nodes),
    table: fc.tuple(
      ...Array.from({ length: nodes * columns * moods }, (_, index) => entry(nodes, index % moods)),
    ),
    network: fc.record({
      kind: fc.constantFrom("unordered", "unordered", "fifo", "set"),
      loss: fc.constantFrom(0, 0, 0, 1),
      duplication: fc.constantFrom(0, 0, 0, 1),
    }),
    crashes: fc.record({
      most: fc.constantFrom(0, 0, 1),
      strikes: fc.constantFrom("within steps", "between steps"),
      restart: fc.constantFrom("maybe never", "sooner or later"),
    }),
    timers: fc.constantFrom("any moment", "any moment", "when quiet", "off"),
    asked: fc.subarray(Array.from({ length: nodes }, (_, node) => node)),
    wanted: mood,
    due: fc.integer({ min: -1, max: moods - 1 }),
    constraint: fc.constantFrom("none", "none", "none", "few messages", "the last node stays up"),
  }),
);
