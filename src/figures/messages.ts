import type { MessageMeaning, NodeId, Time } from "../protocols/core/index.ts";
import type { DropReason, Trace } from "../engine/sim/index.ts";
import { kindOf } from "./words.ts";

/**
 * One transmission of a message: an arrow of the diagram.
 *
 * A duplicated message has two flights; the flight of a lost message ends with the loss.
 */
export interface Flight {
  readonly id: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: unknown;
  /** The message's kind: `prepare`. */
  readonly kind: string;
  readonly sentAt: Time;
  readonly end: FlightEnd;
}

/** What became of a message. */
export type FlightEnd =
  | { readonly kind: "delivered"; readonly at: Time; readonly duplicate: boolean }
  | { readonly kind: "dropped"; readonly at: Time; readonly why: DropReason }
  /** Still in flight when the trace ends. */
  | { readonly kind: "under way" };

/** Lists the message transmissions of a trace in the order in which they were sent. */
export function flightsOf(trace: Trace): readonly Flight[] {
  const sent = new Map<number, { readonly flight: Omit<Flight, "end">; readonly ends: FlightEnd[] }>();
  for (const event of trace.events) {
    switch (event.kind) {
      case "send": {
        const { id, node: from, to, message, at: sentAt } = event;
        sent.set(id, { flight: { id, from, to, message, kind: kindOf(message), sentAt }, ends: [] });
        break;
      }
      case "deliver": {
        const ends = sent.get(event.id)?.ends;
        const duplicate = ends?.some((end) => end.kind === "delivered") ?? false;
        ends?.push({ kind: "delivered", at: event.at, duplicate });
        break;
      }
      case "drop":
        sent.get(event.id)?.ends.push({ kind: "dropped", at: event.at, why: event.why });
        break;
      default:
    }
  }
  return [...sent.values()].flatMap(({ flight, ends }) =>
    (ends.length === 0 ? [inFlight] : ends).map((end) => ({ ...flight, end })),
  );
}

/**
 * Lists one flight for each message. If one copy of a duplicated message was delivered and another lost, the delivered
 * one is listed.
 */
export function messagesOf(trace: Trace): readonly Flight[] {
  const best = new Map<number, Flight>();
  for (const flight of flightsOf(trace)) {
    const known = best.get(flight.id);
    if (known === undefined || (known.end.kind !== "delivered" && flight.end.kind === "delivered")) {
      best.set(flight.id, flight);
    }
  }
  return [...best.values()];
}

const inFlight: FlightEnd = { kind: "under way" };

/** The time of the last event; 0 for an empty trace. */
export function endOf(trace: Trace): Time {
  return trace.events.at(-1)?.at ?? 0;
}

export const dropLabels: Readonly<Record<DropReason, string>> = {
  loss: "lost by the network",
  partition: "dropped by a partition",
  crashed: "receiver was down",
};

/**
 * How a kind of message is drawn. `phase` sets its colour, and `part` says whether it is a request ("question") or a
 * response ("answer"), which is dashed.
 */
export interface MessageRole {
  readonly phase: Phase;
  readonly part: "question" | "answer";
  /** What the legend calls such a message. By default its kind. */
  readonly name?: string;
}

/** The part of the protocol to which a message belongs, which determines its colour. */
export type Phase = NonNullable<MessageMeaning<never>["phase"]>;

/** The role of each kind of message, by its `kind`. */
export type MessageRoles = Readonly<Record<string, MessageRole>>;

/**
 * Roles for the messages of single-decree Paxos, of protocols that use the same names, and of Fast Paxos (1a to 2b).
 */
export const paxosRoles: MessageRoles = {
  prepare: { phase: "phase1", part: "question" },
  promise: { phase: "phase1", part: "answer" },
  accept: { phase: "phase2", part: "question" },
  accepted: { phase: "phase2", part: "answer" },
  nack: { phase: "refusal", part: "answer" },
  chosen: { phase: "decision", part: "question" },
  proposal: { phase: "other", part: "question" },
  read: { phase: "other", part: "question" },
  "read-slot": { phase: "other", part: "answer" },
  "1a": { phase: "phase1", part: "question" },
  "1b": { phase: "phase1", part: "answer" },
  "2a": { phase: "phase2", part: "question" },
  "2b": { phase: "phase2", part: "answer" },
  // HotStuff messages, for counterexamples from the model checker.
  generic: { phase: "phase2", part: "question", name: "block" },
  vote: { phase: "phase2", part: "answer" },
  blocks: { phase: "decision", part: "question", name: "certificate" },
};

const unknownRole: MessageRole = { phase: "other", part: "question" };

export function roleOf(kind: string, roles: MessageRoles): MessageRole {
  return roles[kind] ?? unknownRole;
}

/** Sorts message kinds in the order of the protocol's phases, with unknown kinds last. */
export function inProtocolOrder(kinds: Iterable<string>, roles: MessageRoles): readonly string[] {
  const present = new Set(kinds);
  const known = Object.keys(roles).filter((kind) => present.has(kind));
  return [...known, ...[...present].filter((kind) => !(kind in roles))];
}
