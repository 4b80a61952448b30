import type { Duration, NodeId, Time, ProtocolTypes, NetworkFault } from "../../protocols/core/index.ts";

/**
 * Every event of a simulated run, in order and as plain data. Diagrams, metrics and narration are all derived from
 * it.
 */
export interface Trace<V extends ProtocolTypes = ProtocolTypes> {
  /** The protocol's name. */
  readonly protocol: string;
  /** The seed that reproduces this trace with the same setup; null if the run followed a script. */
  readonly seed: number | null;
  /** The names of the nodes: `names[node]`. */
  readonly names: readonly string[];
  /** Why nothing more can be decided, if the run ended without progress. */
  readonly explanation?: Explanation;
  readonly events: readonly TraceEvent<V>[];
}

/**
 * One event of a trace. Each input of a node (`start`, `deliver`, `timer`, `request`) is followed directly by its
 * effects (`persist`, `send`, `set-timer`, `cancel-timer`, `decide`), all stamped with the time at which the step
 * finished. The `send`, `drop` and `deliver` events of a message share an `id`, and a duplicated message is
 * delivered twice.
 */
export type TraceEvent<V extends ProtocolTypes = ProtocolTypes> =
  | InputEvent<V>
  | EffectEvent<V>
  | FaultEvent<V>;

/** The field that every event of a trace has. */
interface At {
  /** The virtual time of the event. */
  readonly at: Time;
}

/** The time and place of an event. */
interface AtNode extends At {
  /** The node that takes the step or suffers the fault. */
  readonly node: NodeId;
}

/** The queueing and service time of an input, which reached the node at `at − work − waited`. */
export interface Served {
  /** How long the node was busy with it, until `at`. */
  readonly work: Duration;
  /** How long it waited in the queue or for a paused node. */
  readonly waited: Duration;
}

/** An input of a node. With a work model, all but `start` have `work` and `waited`. */
export type InputEvent<V extends ProtocolTypes = ProtocolTypes> = Chose &
  (
    | (AtNode & { readonly kind: "start"; readonly persisted: V["persisted"] | null })
    | (AtNode &
        Partial<Served> & {
          readonly kind: "deliver";
          readonly id: number;
          readonly from: NodeId;
          readonly message: V["message"];
        })
    | (AtNode & Partial<Served> & { readonly kind: "timer"; readonly timer: V["timer"] })
    | (AtNode & Partial<Served> & { readonly kind: "request"; readonly request: V["request"] })
  );

/** The nondeterministic choices of a step. */
interface Chose {
  /** For a step that calls `choose`, descriptions of the options that were picked. */
  readonly chose?: readonly string[];
}

/** An effect of a step. */
export type EffectEvent<V extends ProtocolTypes = ProtocolTypes> =
  | (AtNode & { readonly kind: "persist"; readonly value: V["persisted"] })
  | (AtNode & {
      readonly kind: "send";
      readonly id: number;
      readonly to: NodeId;
      readonly message: V["message"];
    })
  | (AtNode & { readonly kind: "set-timer"; readonly timer: V["timer"]; readonly after: Duration })
  | (AtNode & { readonly kind: "cancel-timer"; readonly timer: V["timer"] })
  | (AtNode & { readonly kind: "decide"; readonly decision: V["decision"] });

/** A fault of a node or the network. */
export type FaultEvent<V extends ProtocolTypes = ProtocolTypes> =
  | (AtNode & { readonly kind: "crash" })
  | (AtNode & { readonly kind: "pause" })
  | (AtNode & { readonly kind: "resume" })
  /** A message that never arrives. `node` is the sender; `at` is when it was lost. */
  | (AtNode & {
      readonly kind: "drop";
      readonly id: number;
      readonly to: NodeId;
      readonly message: V["message"];
      readonly why: DropReason;
    })
  | (At & NetworkFault);

/** Why a message was not delivered. */
export type DropReason =
  /** The network lost it. */
  | "loss"
  /** A partition or cut blocked it. */
  | "partition"
  /** The receiver was down when it arrived. */
  | "crashed";

/** Serialises a trace as JSON Lines: a header, followed by one line for each event. */
export function formatTrace(trace: Trace): string {
  const { events, ...heading } = trace;
  return [heading, ...events].map((line) => JSON.stringify(line)).join("\n") + "\n";
}

/** A pattern for a message or decision, such as `{ kind: "accepted", slot: 4 }`. Omitted fields match anything. */
export type Like = Readonly<Record<string, unknown>>;

/**
 * Lists the names of the nodes that sent a matching message, in the order of their first such message.
 *
 * @param message a `kind`, or fields that the message must have.
 * @example
 * whoSent(run.trace, "promise");
 */
export function whoSent(trace: Trace, message: string | Like): readonly string[] {
  const like = typeof message === "string" ? { kind: message } : message;
  return namesOf(trace, (event) => event.kind === "send" && isLike(event.message, like));
}

/**
 * Lists the names of the nodes that made a decision with the given fields (by default any decision), in the order of
 * their first such decision.
 */
export function whoDecided(trace: Trace, decision: Like = {}): readonly string[] {
  return namesOf(trace, (event) => event.kind === "decide" && isLike(event.decision, decision));
}

/** Lists the names of the nodes that crashed, in the order of their first crash. */
export function whoCrashed(trace: Trace): readonly string[] {
  return namesOf(trace, ({ kind }) => kind === "crash");
}

/**
 * Returns the time of the first matching decision in milliseconds, or undefined if there is none.
 *
 * @param name considers only the decisions of this node.
 */
export function decidedAt(trace: Trace, name?: string, decision: Like = {}): number | undefined {
  const first = trace.events.find(
    (event) =>
      event.kind === "decide" &&
      isLike(event.decision, decision) &&
      (name === undefined || trace.names[event.node] === name),
  );
  return first && first.at / 1_000;
}

function namesOf({ events, names }: Trace, isMeant: (event: TraceEvent) => boolean): readonly string[] {
  const found = new Set<NodeId>();
  for (const event of events) if ("node" in event && isMeant(event)) found.add(event.node);
  return [...found].map((node) => names[node] ?? `node ${node}`);
}

export function isLike(data: unknown, like: unknown): boolean {
  if (typeof like !== "object" || like === null) return data === like;
  if (typeof data !== "object" || data === null) return false;
  return Object.entries(like).every(([key, value]) => isLike((data as Like)[key], value));
}

/** The reason why a run can decide nothing more. */
export interface Explanation {
  /** For example, "Nothing can be decided: 2 of 5 nodes are alive, but 3 are needed." */
  readonly text: string;
  readonly cause: Cause;
  /** The nodes that are still up and able to communicate. */
  readonly left: readonly NodeId[];
  /** How many nodes are needed, if only their number matters. */
  readonly needed: number | null;
}

/** The kinds of reason that the simulator gives when a run makes no progress. */
export type Cause =
  /** Too few nodes are alive, or paused nodes never resume. */
  | "nodes"
  /** Partitions and cuts that never heal, or links that lose every message. */
  | "network"
  /** Messages take longer than the timers allow. */
  | "latency"
  /** Nodes repeat the same steps and always fail. */
  | "repetition"
  /** No requests are left. */
  | "idle"
  /** The run reached `untilSteps`. */
  | "step limit";

/** A decision, with the node that made it and its virtual time. */
export interface Decided<V extends ProtocolTypes> {
  readonly node: NodeId;
  readonly at: Time;
  readonly decision: V["decision"];
}
