import type { NodeId } from "./nodes.ts";
import type { Phrasebook } from "./phrasebook.ts";
import type { Observation, Property } from "./property.ts";
import type { Protocol, ProtocolTypes, Script } from "./protocol.ts";
import type { StepInvariant } from "./step-invariant.ts";
import type { ClientRequest, Envelope, FaultsLeft, SystemState } from "./system-state.ts";
import type { Duration, Time } from "./time.ts";

export type { SystemState, Span, ClientRequest } from "./system-state.ts";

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
export interface Model<V extends ProtocolTypes> {
  readonly protocol: Protocol<V>;
  /** The number of nodes, or their names. All nodes are up in the initial state. */
  readonly nodes: number | readonly string[];
  /**
   * Starts the search in the state after these actions, which use up requests and faults like any others. A verdict then covers
   * only the runs that begin with them, and a counterexample includes them. It cannot be combined with `time`, `symmetry` or
   * `eventually`.
   */
  readonly startAfter?: Script<V>;
  /** The client requests. Each is submitted at most once, at any time when its node is up. */
  readonly requests?: readonly ClientRequest<V>[];
  /**
   * The order in which requests may be submitted; by default any. `listed` preserves the listed order at each node. `one at a
   * time` does so too, and also waits for the node's next decision before it submits another request there, like a client that
   * waits for its reply.
   */
  readonly requestOrder?: "any" | "listed" | "one at a time";
  /**
   * Safety properties, which are checked after every step. What each property remembers of the run is part of the global state.
   */
  readonly properties?: readonly Property<V>[];
  /**
   * Predicates that must hold in every global state, like invariants in TLA+ or `always` in Stateright. An unnamed
   * function is reported by its source text.
   */
  readonly invariants?: readonly (NamedPredicate<V> | StatePredicate<V>)[];
  /** Predicates on a node's state before and after each step, such as "no step lowers the term". A crash is not a step. */
  readonly stepInvariants?: readonly StepInvariant<V>[];
  /** Events or states that must be reachable. They guard against properties that hold only vacuously. */
  readonly sometimes?: readonly Sometimes<V>[];
  /** Liveness properties, which must be satisfied in every fair run. */
  readonly eventually?: readonly Eventually<V>[];
  /**
   * The fairness that `eventually` assumes for each action. With `strong`, the default, an action that is enabled
   * infinitely often is taken infinitely often. With `weak`, an action that stays enabled is eventually taken. With
   * `none`, it may never be taken. In a network of kind `set`, weak and strong fairness are the same for messages.
   */
  readonly fairness?: (action: FairAction<V>) => "strong" | "weak" | "none";
  /** By default, the network reorders messages but neither loses nor duplicates them. */
  readonly network?: NetworkModel;
  /**
   * When timers may fire. The default, `any moment`, covers every timeout. With `when quiet` they fire only while no
   * message is in flight, as if every timeout exceeded every delay (a synchronous network). With `off` they never fire.
   */
  readonly timers?: "any moment" | "when quiet" | "off";
  /** Bounds on clock drift and message delay. By default the system is fully asynchronous. */
  readonly time?: TimeBounds;
  /** By default, no node crashes. */
  readonly crashes?: CrashModel;
  /**
   * Passive nodes, such as learners, which send nothing, set no timers, receive no requests and never crash. The search delivers
   * their messages last: after the first such delivery, it delivers only to listeners and discards the state of the other nodes.
   * By default there are no listeners.
   *
   * This is sound because no node depends on a listener, so a listener's steps can be moved to the end of any run. Moving them
   * changes the order in which properties observe events, so each property must still detect a violation when a listener decides
   * later. Agreement, validity and "learned implies chosen" do. If the checker cannot confirm this for the model's properties, it
   * searches all orders instead.
   */
  readonly listeners?: readonly NodeId[];
  /**
   * A message is dead if it can no longer have any effect on its receiver. By default such messages are omitted from
   * states, which gives the same results with far fewer states; with `kept`, the exact search retains them.
   *
   * It always retains them if something could observe them: a FIFO network, a property that does not declare what it
   * {@link Property.watches}, a predicate that reads `inFlight`, or timers that fire `when quiet`.
   */
  readonly deadMessages?: "left out" | "kept";
  /**
   * The names of fields that hold counters: numbers that the protocol only compares and increments, such as the rounds of
   * ballots. `eventually` treats two states as equal if all their counters differ by the same offset, so that a duel with ever
   * higher ballots becomes a cycle. `within` then bounds the distance between the counters of a state.
   *
   * The checker tests on a sample of offsets that the protocol really uses these numbers in this way, and the verdict says so.
   */
  readonly counters?: readonly string[];
  /** Interchangeable nodes, for symmetry reduction. Properties must not distinguish between them. */
  readonly symmetry?: Symmetry;
  /**
   * Restricts an infinite state space to a finite part, by bounding node states and messages. By default there is no restriction.
   */
  readonly within?: Constraint<V>;
  /**
   * A predicate on the global states that the search may expand, like CONSTRAINT in TLC. A state that fails the predicate is
   * still checked, but its successors are not explored. Only a run that stays within the constraint can violate an `eventually`;
   * if a run leaves it while an `eventually` is still waiting to be satisfied, the result is "bound reached".
   */
  readonly constraint?: NamedPredicate<V> | StatePredicate<V>;
  /** The phrases with which runs are narrated; anything omitted is printed as data. No verdict depends on them. */
  readonly phrases?: Partial<Phrasebook<V>>;
}

/**
 * Adds clocks to a {@link Model}: timers expire when they are due, `context.now` advances, and message delays are
 * bounded. Time is discrete. An event happens when a timer is due, when a message can or must arrive, or a whole
 * number of ticks after that.
 */
export interface TimeBounds {
  /** The granularity of time. All durations should be multiples of it, and a smaller tick means more states. */
  readonly tick: Duration;
  /**
   * The maximum clock drift, as a fraction: with 0.1, an interval of 100 ms on a clock lasts 90 to 110 ms. The default is
   * 0. Throughout a run, either all clocks are exact, or each runs at the slowest or the fastest rate allowed.
   */
  readonly drift?: number;
  /** The bounds on message delay. By default the minimum is one microsecond and there is no maximum. */
  readonly delay?: { readonly min?: Duration; readonly max?: Duration };
  /**
   * The longest time for which a process may pause, delaying its timers and its incoming messages. By default there are no
   * pauses.
   */
  readonly pause?: Duration;
  /** The time at which a run ends. The default is 50 ticks if the protocol reads its clock; otherwise there is no limit. */
  readonly until?: Time;
}

/** How the network of a {@link Model} may reorder, lose and duplicate messages. */
export type NetworkModel =
  /**
   * Messages arrive in any order. `loss` is the number that may be lost and `duplication` the number that may be
   * delivered twice. Both default to 0 and may be `Infinity`, although no fair run repeats one message forever.
   *
   * A lost message usually looks like one that is still in flight. `loss` is needed on FIFO links, for `eventually`, for timers
   * that fire `when quiet`, for a bounded delay, and for a predicate that reads `inFlight`.
   */
  | { readonly kind: "unordered"; readonly loss?: number; readonly duplication?: number }
  /** Like `unordered`, except that each link delivers its messages in the order in which they were sent. */
  | { readonly kind: "fifo"; readonly loss?: number; readonly duplication?: number }
  /**
   * Messages stay in the network and may be delivered any number of times: this is the message *set* of Lamport's specifications,
   * which covers any reordering, duplication and loss.
   */
  | { readonly kind: "set" };

/** The crashes that a {@link Model} allows: how many, of which nodes, and whether stable storage survives them. */
export interface CrashModel {
  /** The maximum number of crashes in a run, over all nodes. */
  readonly most: number;
  /** The nodes that may crash; by default all. */
  readonly nodes?: readonly NodeId[];
  /** Whether a crashed node stays down for good, which is the crash-stop model. By default it may restart at any later time. */
  readonly permanent?: boolean;
  /** Whether a crashed node must restart, which matters only to `eventually`. By default it may stay down forever. */
  readonly restart?: "maybe never" | "sooner or later";
  /** By default the disk survives; `may be lost` lets a node also come back without it. */
  readonly disk?: "kept" | "may be lost";
  /**
   * By default a crash may fall between any two effects of a step, which exposes a message that is sent before the state
   * it relies on is persisted. That includes a node's first start. `between steps` makes steps atomic.
   */
  readonly strikes?: "within steps" | "between steps";
}

/** A predicate on the state of the whole system. The `state` of a crashed node is null. */
export type StatePredicate<V extends ProtocolTypes> = (state: SystemState<V>) => boolean;

/** An invariant, with the name under which a violation is reported. */
export interface NamedPredicate<V extends ProtocolTypes> {
  readonly name: string;
  readonly holds: StatePredicate<V>;
  /** Says what is wrong with a state that violates the invariant, for the first line of a counterexample. "node 1" becomes that node's name. */
  readonly explain?: (state: SystemState<V>) => string;
}

/**
 * A reachability check, which passes if some event or some reachable state satisfies the predicate. Events are much
 * cheaper to check. The checker never delivers a message that would change nothing, so look for what a node does
 * rather than for the arrival of a message.
 */
export type Sometimes<V extends ProtocolTypes> =
  | { readonly name: string; readonly event: (node: NodeId, event: Observation<V>) => boolean }
  | { readonly name: string; readonly state: (state: SystemState<V>) => boolean };

/**
 * A liveness property: if a state satisfies `whenever`, then that state or a later one must satisfy `holds`. A run that becomes
 * quiescent must have met this obligation by then.
 *
 * Only fair runs count, including infinite ones: a message that keeps being sent arrives, timers expire, requests are submitted,
 * and a live node takes its steps, although any of these may be delayed.
 */
export interface Eventually<V extends ProtocolTypes> {
  readonly name: string;
  readonly holds: (state: SystemState<V>) => boolean;
  /** By default every state, so that `holds` must be true infinitely often. */
  readonly whenever?: (state: SystemState<V>) => boolean;
}

/** An action to which fairness applies: a delivery, the expiry of a timer, a request or a restart. */
export type FairAction<V extends ProtocolTypes> =
  | (Envelope<V> & { readonly kind: "deliver" })
  | { readonly kind: "timer"; readonly node: NodeId; readonly timer: V["timer"] }
  | { readonly kind: "request"; readonly node: NodeId; readonly request: V["request"] }
  | { readonly kind: "restart"; readonly node: NodeId };

/**
 * Bounds the state space, for example by limiting ballot numbers. The checker skips any step that would violate a
 * constraint, and reports how many it skipped.
 */
export interface Constraint<V extends ProtocolTypes> {
  /** Describes the bound in reports, as in "ballots up to round 3". */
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
  /** Two to five nodes. They must receive the same requests (up to node ids), and either all or none of them may crash. */
  readonly nodes: readonly NodeId[];
  /**
   * The keys that hold ids of these nodes, at any depth in states, messages, requests, stable storage and the memories of
   * properties. The value of such a key is an id, a sorted set of ids, or null. Ids that are used as record keys or array
   * indices are not supported.
   */
  readonly idsUnder: readonly string[];
}

export function namesOf<V extends ProtocolTypes>({ nodes }: Model<V>): readonly string[] {
  return typeof nodes === "number" ? Array.from({ length: nodes }, (_, node) => `node ${node}`) : nodes;
}

export const invariantsOf = <V extends ProtocolTypes>({
  invariants = [],
}: Model<V>): readonly NamedPredicate<V>[] =>
  invariants.map((predicate, index) => withName(predicate, `invariant ${index + 1}`));

export const constraintOf = <V extends ProtocolTypes>({ constraint }: Model<V>): NamedPredicate<V> | null =>
  constraint === undefined ? null : withName(constraint, "constraint");

/**
 * Gives a bare predicate a name: its function name if it has one, otherwise the source text of its expression if that is short,
 * and otherwise `fallbackName`.
 */
function withName<V extends ProtocolTypes>(
  predicate: NamedPredicate<V> | StatePredicate<V>,
  fallbackName: string,
): NamedPredicate<V> {
  if (typeof predicate !== "function") return predicate;
  const hasName = predicate.name !== "" && predicate.name !== "constraint";
  const text = String(predicate)
    .replace(/^.*?=>\s*/su, "")
    .replaceAll(/\s+/g, " ")
    .replaceAll(" .", ".")
    .trim();
  const isShort = text.length <= 80 && !text.startsWith("{");
  return { name: hasName ? predicate.name : isShort ? text : fallbackName, holds: predicate };
}

/** Whether the model allows this node to crash. */
export const mayCrash = ({ crashes }: Pick<Model<ProtocolTypes>, "crashes">, node: NodeId): boolean =>
  crashes !== undefined && crashes.nodes?.includes(node) !== false;

/** The fault budget at the start of a run. */
export function faultsOf<V extends ProtocolTypes>({
  network,
  crashes,
}: Pick<Model<V>, "network" | "crashes">): FaultsLeft {
  const { loss = 0, duplication = 0 } = network === undefined || network.kind === "set" ? {} : network;
  return { crashes: crashes?.most ?? 0, loss, duplication };
}
