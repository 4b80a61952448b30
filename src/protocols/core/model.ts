import type { NodeId } from "./nodes.ts";
import type { Phrasebook } from "./phrasebook.ts";
import type { Observation, Property } from "./property.ts";
import type { Protocol, Vocabulary } from "./protocol.ts";
import type { StepInvariant } from "./step-invariant.ts";
import type { ClientRequest, Envelope, FaultsLeft, SystemState } from "./system-state.ts";
import type { Duration, Time } from "./time.ts";

export type { StepInvariant } from "./step-invariant.ts";
export type { SystemState, Span, Envelope, FaultsLeft, ClientRequest } from "./system-state.ts";

/**
 * The input of the model checker: a protocol, the requests and faults that may occur, and the properties to check. A
 * verdict covers every order of events that the model allows, and nothing beyond that.
 *
 * Without `time`, `context.now` is always 0, so logic that reads the clock is not covered. Timers are covered,
 * because a running timer may expire at any moment.
 *
 * @example
 * const model: Model<SingleDecree<string>> = {
 *   protocol: singleDecree({ quorums: majority(nodes(3)) }),
 *   nodes: 3,
 *   requests: [{ node: 0, request: { kind: "propose", value: "A" } }],
 *   properties: [agreement()],
 *   crashes: { most: 1 },
 *   timers: "off",
 * };
 */
export interface Model<V extends Vocabulary> {
  readonly protocol: Protocol<V>;
  /** How many nodes, or their names. All of them are up when the exploration begins. */
  readonly nodes: number | readonly string[];
  /** Each is submitted at most once, at any time when its node is up. */
  readonly requests?: readonly ClientRequest<V>[];
  /**
   * By default in any order. `listed` keeps the listed order at each node. `one at a time` does too, and submits the
   * next request only after the node's next decision, like a client that waits for its answer.
   */
  readonly requestOrder?: "any" | "listed" | "one at a time";
  /** What must hold after every step. Their memories are part of the state. */
  readonly properties?: readonly Property<V>[];
  /**
   * What must be true of every state, over all nodes at once: the invariants of TLA+, and what Stateright calls `always`. A
   * function alone is called by its own text.
   */
  readonly invariants?: readonly (NamedPredicate<V> | StatePredicate<V>)[];
  /** What must be true of a node's states before and after each step, such as "no step lowers the term". A crash is not a step. */
  readonly stepInvariants?: readonly StepInvariant<V>[];
  /** What must be seen at least once. Without it, the other properties may hold vacuously. */
  readonly sometimes?: readonly Sometimes<V>[];
  /** What must happen, sooner or later, in every fair run. */
  readonly eventually?: readonly Eventually<V>[];
  /**
   * How fair runs are to single actions, for `eventually`. By default `strong`: what can happen again and again does so again and
   * again. `weak`: what can happen all the time from some moment on happens. `none`: it may never happen. In a network of kind `set`,
   * `weak` messages are as `strong` ones.
   */
  readonly fairness?: (action: FairAction<V>) => "strong" | "weak" | "none";
  /** By default unordered, with neither loss nor duplication. */
  readonly network?: NetworkModel;
  /**
   * When timers ring. By default at `any moment`, which covers every duration. `when quiet`: only when no message is under
   * way, as if all timeouts were longer than all delays (a synchronous network). `off`: never.
   */
  readonly timers?: "any moment" | "when quiet" | "off";
  /** How exact clocks are and how long messages take. By default, anything may take any time. */
  readonly time?: TimeBounds;
  /** By default none. */
  readonly crashes?: CrashModel;
  /**
   * Nodes that only listen, such as learners: they send nothing, set no timers, get no requests and do not crash. The
   * search delivers their messages last: after the first one, only messages to listeners are delivered, and the other
   * nodes are forgotten.
   *
   * This is sound because no node depends on a listener: its steps can be moved to the end of any run. Only the order
   * of observations changes, so a violation must not disappear if a listener decides later. That is true of agreement,
   * validity and "learned implies chosen". If the checker cannot confirm it, it searches all orders instead. By default there are no listeners.
   */
  readonly listeners?: readonly NodeId[];
  /**
   * Dead messages, which can change nothing at their receiver, are left out of states by default. This gives far fewer
   * states and the same results (see engine/live-message-analysis.ts). `kept` leaves them in.
   *
   * They are always kept where something might see them: on a fifo network, with a property that does not say what it
   * {@link Property.watches}, with a predicate over states, or with timers that ring `when quiet`.
   */
  readonly deadMessages?: "left out" | "kept";
  /**
   * The keys of numbers that are only compared with each other and counted up, such as the rounds of ballots. `eventually`
   * then takes states as equal if all these numbers differ by the same amount: a duel with ever higher ballots is a circle,
   * and `within` bounds how far they are apart. The checker tests this at a sample of heights, and the verdict says so.
   */
  readonly counters?: readonly string[];
  /** Interchangeable nodes; by default none. Properties must not tell them apart. */
  readonly symmetry?: Symmetry;
  /** The part of an infinite state space to explore. By default all of it. */
  readonly within?: Constraint<V>;
  /**
   * The states from which a run may go on, over all nodes at once: CONSTRAINT of TLC. The states just outside are still looked at.
   * Only a run that stays inside can violate an `eventually`; one that leaves while it waits makes the result "bound reached".
   */
  readonly constraint?: NamedPredicate<V> | StatePredicate<V>;
  /** How people say what happens in the protocol; what is left out is told as data. No verdict depends on it. */
  readonly phrases?: Partial<Phrasebook<V>>;
}

/**
 * Adds clocks to a {@link Model}: timers expire when they are due, `context.now` advances, and message delays are
 * bounded. Time is discrete. An event happens when a timer is due, when a message can or must arrive, or a whole
 * number of ticks after that.
 */
export interface TimeBounds {
  /** The step of time. All lengths of time should be multiples of it; the smaller it is, the more states there are. */
  readonly tick: Duration;
  /**
   * The clock drift: by which part of the time a clock may go wrong. With 0.1, what takes 100 ms by a clock takes 90 to 110 ms.
   * By default 0. In a run, either all clocks are right, or each is as slow or as fast as this allows, from beginning to end.
   */
  readonly drift?: number;
  /** How long a message takes: by default a microsecond at least, and no time is the longest. */
  readonly delay?: { readonly min?: Duration; readonly max?: Duration };
  /** How long a process may stand still: its timers ring late by up to this, and messages wait. By default not at all. */
  readonly pause?: Duration;
  /**
   * When a run ends. By default, a run of a protocol that looks at its clock ends after 50 ticks, and any other goes on for ever.
   */
  readonly until?: Time;
}

/** How the network of a {@link Model} may reorder, lose and duplicate messages. */
export type NetworkModel =
  /**
   * Messages arrive in any order. `loss` is how many the network may lose, `duplication` how many it may deliver twice;
   * 0 by default, `Infinity` is allowed. Even then, no fair run repeats one message for ever.
   *
   * Only `eventually` needs loss. For all other properties, a lost message is the same as one that is still in flight.
   */
  | { readonly kind: "unordered"; readonly loss?: number; readonly duplication?: number }
  /** As before, but what one node sends to another arrives in the order in which it was sent. */
  | { readonly kind: "fifo"; readonly loss?: number; readonly duplication?: number }
  /**
   * Messages stay in the network and may be delivered any number of times: the message *set* of Lamport's
   * specifications, which covers any reordering, duplication and loss.
   */
  | { readonly kind: "set" };

/** The crashes that a {@link Model} allows: how many, of which nodes, and whether stable storage survives them. */
export interface CrashModel {
  /** The most crashes in a run, over all nodes. A crashed node may restart at any later time. */
  readonly most: number;
  /** The nodes that may crash; by default all. */
  readonly nodes?: readonly NodeId[];
  /** Whether every crashed node restarts; only `eventually` can tell. By default it may stay down for ever. */
  readonly restart?: "maybe never" | "sooner or later";
  /** By default the disk survives; `may be lost` lets a node also come back without it. */
  readonly disk?: "kept" | "may be lost";
  /**
   * Where crashes may happen: also between any two effects of a step (the default), so that a message may leave before
   * its reason is on disk; or only between steps.
   */
  readonly strikes?: "within steps" | "between steps";
}

/** A predicate on the state of the whole system. The `state` of a crashed node is null. */
export type StatePredicate<V extends Vocabulary> = (state: SystemState<V>) => boolean;

/** An invariant, with the name under which a violation is reported. */
export interface NamedPredicate<V extends Vocabulary> {
  readonly name: string;
  readonly holds: StatePredicate<V>;
}

/**
 * A reachability check, which passes if some event or some reachable state satisfies the predicate. Events are much
 * cheaper to check. The checker never delivers a message that would change nothing, so look for what a node does
 * rather than for the arrival of a message.
 */
export type Sometimes<V extends Vocabulary> =
  | { readonly name: string; readonly event: (node: NodeId, event: Observation<V>) => boolean }
  | { readonly name: string; readonly state: (state: SystemState<V>) => boolean };

/**
 * A liveness property: every state that satisfies `whenever` is followed by one that satisfies `holds`, or satisfies
 * it itself. A run that becomes quiescent must have met this obligation by then.
 *
 * Only fair runs count, including infinite ones: a message that keeps being sent arrives, timers expire, requests
 * are submitted, and a live node takes its steps, although any of these may be delayed.
 */
export interface Eventually<V extends Vocabulary> {
  readonly name: string;
  readonly holds: (state: SystemState<V>) => boolean;
  /** By default in every state: what should happen does so again and again, or stays. */
  readonly whenever?: (state: SystemState<V>) => boolean;
}

/** What a fair run does: a message arrives, a timer rings, a request is made, a node restarts. */
export type FairAction<V extends Vocabulary> =
  | (Envelope<V> & { readonly kind: "deliver" })
  | { readonly kind: "timer"; readonly node: NodeId; readonly timer: V["timer"] }
  | { readonly kind: "request"; readonly node: NodeId; readonly request: V["request"] }
  | { readonly kind: "restart"; readonly node: NodeId };

/**
 * Bounds the state space, for example by limiting ballot numbers. The checker skips any step that would violate a
 * constraint, and reports how many it skipped.
 */
export interface Constraint<V extends Vocabulary> {
  /** For reports: "ballots up to round 3". */
  readonly name: string;
  readonly state?: (state: V["state"], node: NodeId) => boolean;
  readonly message?: (message: V["message"], from: NodeId, to: NodeId) => boolean;
}

/**
 * Declares nodes interchangeable: permuting their ids in a state permutes its successors in the same way. The
 * checker then stores one state for all permutations, which saves up to a factor of 6 with three nodes and 120 with
 * five.
 */
export interface Symmetry {
  /** Two to five nodes. Each gets the same requests, but for the ids in them, and either all may crash or none. */
  readonly nodes: readonly NodeId[];
  /**
   * The keys under which ids of these nodes stand: in states, messages, requests and disks, at any depth, and in what
   * the properties remember. Under each is one id, a sorted set of ids, or null. Ids as the keys of a record or as
   * positions in a list are not supported.
   */
  readonly idsUnder: readonly string[];
}

export function namesOf<V extends Vocabulary>({ nodes }: Model<V>): readonly string[] {
  return typeof nodes === "number" ? Array.from({ length: nodes }, (_, node) => `node ${node}`) : nodes;
}

export const invariantsOf = <V extends Vocabulary>({
  invariants = [],
}: Model<V>): readonly NamedPredicate<V>[] =>
  invariants.map((one, index) => named(one, `invariant ${index + 1}`));

export const constraintOf = <V extends Vocabulary>({ constraint }: Model<V>): NamedPredicate<V> | null =>
  constraint === undefined ? null : named(constraint, "constraint");

/** A function without a name is called by the expression that it returns, if that is short. */
function named<V extends Vocabulary>(
  one: NamedPredicate<V> | StatePredicate<V>,
  otherwise: string,
): NamedPredicate<V> {
  if (typeof one !== "function") return one;
  const hasName = one.name !== "" && one.name !== "constraint";
  const text = String(one)
    .replace(/^.*?=>\s*/su, "")
    .replaceAll(/\s+/g, " ")
    .replaceAll(" .", ".")
    .trim();
  const isShort = text.length <= 80 && !text.startsWith("{");
  return { name: hasName ? one.name : isShort ? text : otherwise, holds: one };
}

/** Whether this node is one of those that may crash. */
export const mayCrash = ({ crashes }: Pick<Model<Vocabulary>, "crashes">, node: NodeId): boolean =>
  crashes !== undefined && crashes.nodes?.includes(node) !== false;

/** The faults that a run of the model may have. */
export function faultsOf<V extends Vocabulary>({
  network,
  crashes,
}: Pick<Model<V>, "network" | "crashes">): FaultsLeft {
  const { loss = 0, duplication = 0 } = network === undefined || network.kind === "set" ? {} : network;
  return { crashes: crashes?.most ?? 0, loss, duplication };
}
