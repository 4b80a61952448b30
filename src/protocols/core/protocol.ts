import type { Participation } from "./quorum.ts";
import type { NodeId } from "./nodes.ts";
import type { Phrasebook } from "./phrasebook.ts";
import type { Duration, Time } from "./time.ts";
import type { ProtocolTypes } from "./vocabulary.ts";

export type { ProtocolTypes } from "./vocabulary.ts";

/**
 * A distributed protocol as a pure state machine, of which every node runs one copy. The same code runs in the
 * simulator, the model checker and a real cluster, so `step` must be deterministic and must not modify its
 * arguments.
 *
 * @example
 * type Counter = { state: number; message: never; request: "add"; persisted: never; timer: never; decision: number };
 * const counter: Protocol<Counter> = {
 *   name: "Counter",
 *   initial: () => 0,
 *   step: (state, input) =>
 *     input.kind === "request" ? { state: state + 1, effects: [{ kind: "decide", decision: state + 1 }] } : unchanged(state),
 * };
 */
export interface Protocol<V extends ProtocolTypes> {
  readonly name: string;
  /** The state of a node that has not started yet. */
  initial(self: NodeId): V["state"];
  /** Handles one input, and returns the node's next state and effects. To ignore the input, return {@link unchanged}. */
  step(state: V["state"], input: Input<V>, context: Context): Transition<V>;
  /**
   * The quorums that progress requires, given each node's state (null if it is down). The simulator uses them to explain
   * why a run has stalled.
   */
  needs?(states: readonly (V["state"] | null)[]): readonly Participation[];
  /** The phrases for narrated runs. They are typed with `never` so that they do not constrain the variance of `V`. */
  readonly phrases?: Partial<Phrasebook<never>>;
}

/**
 * An event that a node handles in one step: its start (with whatever it has persisted), a message, an expired timer
 * or a client request.
 */
export type Input<V extends ProtocolTypes> =
  /** The process starts, either for the first time (`persisted` is null) or after a crash, with its stable storage. */
  | { readonly kind: "start"; readonly persisted: V["persisted"] | null }
  | { readonly kind: "message"; readonly from: NodeId; readonly message: V["message"] }
  | { readonly kind: "timer"; readonly timer: V["timer"] }
  | { readonly kind: "request"; readonly request: V["request"] };

/**
 * An action that a step asks the environment to perform. Effects happen in order and a crash may fall between two of
 * them, so put a `persist` before any `send` that relies on it.
 */
export type Effect<V extends ProtocolTypes> =
  /** Atomically replaces the contents of the node's stable storage. */
  | { readonly kind: "persist"; readonly value: V["persisted"] }
  | { readonly kind: "send"; readonly to: NodeId; readonly message: V["message"] }
  /** Starts a timer, or restarts it if it is already running. */
  | { readonly kind: "set-timer"; readonly timer: V["timer"]; readonly after: TimerSpan }
  | { readonly kind: "cancel-timer"; readonly timer: V["timer"] }
  | { readonly kind: "decide"; readonly decision: V["decision"] };

/**
 * The duration of a timer, which the simulator or cluster draws uniformly from `min` to `max`. The draw affects only
 * when the timer expires, so the model checker covers every draw by letting it expire at any moment.
 */
export interface TimerSpan {
  readonly min: Duration;
  readonly max: Duration;
}

/** What a step knows besides its state and input: the id of its node and the time on that node's clock. */
export interface Context {
  readonly self: NodeId;
  /** The node's own clock, which may run slow or fast. */
  readonly now: Time;
  /** Resolves the calls of {@link choose}. The simulator, model checker or cluster supplies it. */
  readonly choose?: Chooser | undefined;
  /** Supplied by a host that takes the step of a class in its own way, such as beside an instance that is never copied. @internal */
  readonly twins?: Twins | undefined;
}

/** Takes a step of a class in place of its pure `step`, unless it returns nothing. Only twins know the type of `program`. @internal */
export interface Twins {
  step(
    program: never,
    state: never,
    input: Input<ProtocolTypes>,
    context: Context,
  ): Transition<ProtocolTypes> | undefined;
}

/** Under this key, a class offers the context of its current step. A named member could collide with one of a subclass. */
export const currentContext: unique symbol = Symbol("context");

/** Returns one element of a non-empty list of options. */
export type Chooser = <T>(options: readonly T[]) => T;

/**
 * Makes a nondeterministic choice inside a step. The model checker tries every option, the simulator draws one from
 * its seed, and a real cluster picks one at random.
 *
 * @param step the context that `step` received or, in a class that extends `Process`, `this`.
 */
export function choose<const T>(
  step: Context | { readonly [currentContext]: Context },
  options: readonly T[],
): T {
  const context =
    (step as { readonly [currentContext]?: Context } | undefined)?.[currentContext] ?? (step as Context);
  if (typeof context?.choose !== "function")
    throw new TypeError(
      "Call `choose(this, options)` in a class, or `choose(context, options)` with the unmodified context that `step` received",
    );
  if (!Array.isArray(options) || options.length === 0)
    throw new RangeError("`choose` needs an array with at least one option");
  return context.choose<T>(options);
}

/** The result of a step: the node's next state, and the effects to perform in order. */
export interface Transition<V extends ProtocolTypes> {
  readonly state: V["state"];
  readonly effects: readonly Effect<V>[];
}

/** A transition that keeps the state and has no effects, which is how a node ignores an input. */
export function unchanged<S>(state: S): { readonly state: S; readonly effects: readonly [] } {
  return { state, effects: noEffects };
}

const noEffects: readonly [] = [];

/**
 * Returns one `send` effect for each node in `to`. A node receives its own broadcast only if it is listed.
 *
 * @example
 * const effects = broadcast(nodes(3), { kind: "prepare", ballot: 1 });
 */
export function broadcast<M>(
  to: readonly NodeId[],
  message: M,
): readonly { readonly kind: "send"; readonly to: NodeId; readonly message: M }[] {
  return to.map((node) => ({ kind: "send", to: node, message }));
}

/** The result of one part of a step. */
export interface StepResult<State, Action> {
  readonly state: State;
  readonly effects: readonly Action[];
}

/** Runs the next handler on the state that the previous one produced, and concatenates their effects. */
export function andThen<State, Action>(
  { state, effects }: StepResult<State, Action>,
  next: (state: State) => StepResult<State, Action>,
): StepResult<State, Action> {
  const after = next(state);
  if (after.effects.length === 0) return { state: after.state, effects };
  return {
    state: after.state,
    effects: effects.length === 0 ? after.effects : [...effects, ...after.effects],
  };
}

/** Appends effects to a result. */
export function and<State, Action>(
  { state, effects }: StepResult<State, Action>,
  more: readonly Action[],
): StepResult<State, Action> {
  return { state, effects: [...effects, ...more] };
}

/** A protocol whose effects are each replaced by any number of others. `change` also gets the node, and its state after the step. */
export const withEffects = <V extends ProtocolTypes>(
  protocol: Protocol<V>,
  change: (effect: Effect<V>, self: NodeId, state: V["state"]) => readonly Effect<V>[],
): Protocol<V> => ({
  ...protocol,
  step(before, input, context) {
    const { state, effects } = protocol.step(before, input, context);
    return { state, effects: effects.flatMap((effect) => change(effect, context.self, state)) };
  },
});

/**
 * One event of a scripted run, such as a delivery or a crash. A list of actions determines a run completely, so the model
 * checker reports counterexamples in this form and the simulator replays them.
 *
 * All nodes start, in the order of their ids, before the first action.
 */
export type ScriptAction<V extends ProtocolTypes> = Moment & Happening<V>;

/** The time of an action, which is omitted if only the order matters. */
interface Moment {
  readonly at?: Time;
  /** The reading of the node's own clock. By default it equals `at`. */
  readonly clock?: Time;
}

/** The delivery, timeout, request or fault in one action of a script. */
type Happening<V extends ProtocolTypes> =
  | (InFlight<V> & Interruptible & { readonly kind: "deliver" })
  /** The message is delivered, and a copy of it stays in flight. */
  | (InFlight<V> & Interruptible & { readonly kind: "duplicate" })
  | (InFlight<V> & { readonly kind: "drop" })
  | (Interruptible & { readonly kind: "timer"; readonly node: NodeId; readonly timer: V["timer"] })
  | (Interruptible & { readonly kind: "request"; readonly node: NodeId; readonly request: V["request"] })
  | {
      readonly kind: "crash";
      readonly node: NodeId;
      /** Makes the node crash during its first start, after this many effects. Such crashes come first in a script, in the order of their nodes. */
      readonly startEffects?: number;
    }
  | (Interruptible & {
      readonly kind: "restart";
      readonly node: NodeId;
      /** Whether the node's stable storage has survived the crash. */
      readonly disk: "kept" | "lost";
    });

/** A run written as a sequence of actions, which `play` replays. */
export type Script<V extends ProtocolTypes> = readonly ScriptAction<V>[];

/** A message in flight. Equal messages are interchangeable, unless links are FIFO. */
interface InFlight<V extends ProtocolTypes> {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: V["message"];
}

/** The options of an action that makes a node take a step. */
interface Interruptible {
  /** Makes the node crash during this step, after it has performed this many effects. */
  readonly crashAfter?: number;
  /** Selects the outcome of a step that calls {@link choose}. The default, 0, takes the first option of every choice. */
  readonly outcome?: number;
}
