import {
  type Effect,
  type Input,
  type NodeId,
  type Vocabulary,
  unchanged,
  type Protocol,
  type Transition,
} from "../core/index.ts";

/**
 * How a faulty node behaves, in place of its protocol.
 *
 * A faulty node may do anything (Lamport, Shostak and Pease, *The Byzantine Generals Problem*, 1982). Each behaviour is
 * one example, as plain data and a pure function, so that a run can be repeated, searched and shrunk. The network
 * decides when things happen, as for correct nodes.
 */
export interface Behaviour<V extends Vocabulary, Memory = unknown> {
  readonly name: string;
  /** The node's memory at the start, and after a crash. */
  readonly initial: Memory;
  act(memory: Memory, honest: HonestStep<V>): Misdeed<V, Memory>;
}

/** What a correct node would do in this step. */
export interface HonestStep<V extends Vocabulary> {
  readonly self: NodeId;
  readonly input: Input<V>;
  readonly effects: readonly Effect<V>[];
}

export interface Misdeed<V extends Vocabulary, Memory> {
  /** The old reference if the memory has not changed. */
  readonly memory: Memory;
  readonly effects: readonly Effect<V>[];
}

/**
 * How to lie in one protocol. A liar knows the last messages that it has got and sent, the latest last. It signs its
 * lies with its own key, because it has no other.
 */
export interface Lies<M> {
  /** How many earlier messages a lie may use. */
  readonly reach: number;
  /** Another message in place of this one; null if there is no lie about it. */
  alternative(message: M, known: readonly M[], self: NodeId): M | null;
  /**
   * The message in the name of `victim`; null if the message names no author, because the network then tells who
   * has sent it.
   */
  inNameOf(message: M, victim: NodeId, self: NodeId): M | null;
  /** The message for a view, round or ballot that is higher by `by`; null if it has none. */
  inRound(message: M, by: number, self: NodeId): M | null;
}

/** Lies only about messages of these kinds. */
export function onlyAbout<M extends { readonly kind: string }>(
  kinds: readonly M["kind"][],
  lies: Lies<M>,
): Lies<M> {
  const about = (message: M): boolean => kinds.includes(message.kind);
  return {
    reach: lies.reach,
    alternative: (message, known, self) => (about(message) ? lies.alternative(message, known, self) : null),
    inNameOf: (message, victim, self) => (about(message) ? lies.inNameOf(message, victim, self) : null),
    inRound: (message, by, self) => (about(message) ? lies.inRound(message, by, self) : null),
  };
}

/** Lies only in this view, and not in the reports that precede it. */
export function onlyInView<M extends { readonly kind: string }>(view: number, lies: Lies<M>): Lies<M> {
  const isAbout = (message: M): boolean =>
    "view" in message && message.view === view && message.kind !== "view-change";
  return {
    ...lies,
    alternative: (message, known, self) => (isAbout(message) ? lies.alternative(message, known, self) : null),
  };
}

/** Which nodes misbehave, and how. */
export type Faulty<V extends Vocabulary> = Readonly<Record<NodeId, Behaviour<V>>>;

/** A faulty node runs its protocol too, to know what it is expected to do. */
interface FaultyState<V extends Vocabulary> {
  readonly inner: V["state"];
  readonly memory: unknown;
}

/**
 * Wraps a protocol so that the given nodes behave in a Byzantine way while the others run it unchanged. Despite its
 * type, the state of a faulty node is not a state of the protocol, so properties must not read it.
 */
export function withFaulty<V extends Vocabulary>(protocol: Protocol<V>, faulty: Faulty<V>): Protocol<V> {
  const named = Object.entries(faulty).map(([node, { name }]) => `node ${node} ${name}`);
  return {
    name: named.length === 0 ? protocol.name : `${protocol.name}; ${named.join(", ")}`,
    initial(self) {
      const inner = protocol.initial(self);
      const behaviour = faulty[self];
      return behaviour === undefined ? inner : { inner, memory: behaviour.initial };
    },
    step(state, input, context) {
      const behaviour = faulty[context.self];
      if (behaviour === undefined) return protocol.step(state, input, context);
      const { inner, memory } = state as FaultyState<V>;
      const honest = protocol.step(inner, input, context);
      const misdeed = behaviour.act(memory, { self: context.self, input, effects: honest.effects });
      return transition<V>(
        state as FaultyState<V>,
        { inner: honest.state, memory: misdeed.memory },
        misdeed.effects,
      );
    },
    needs: (states) =>
      protocol.needs?.(
        states.map((state, node) => (faulty[node] && state ? (state as FaultyState<V>).inner : state)),
      ) ?? [],
    ...(protocol.phrases && { phrases: protocol.phrases }),
  };
}

/** Whether a node with this state is one of the faulty. What it knows says nothing of what it will do. */
export function isFaultyState(state: unknown): boolean {
  return typeof state === "object" && state !== null && "inner" in state && "memory" in state;
}

function transition<V extends Vocabulary>(
  before: FaultyState<V>,
  after: FaultyState<V>,
  effects: Transition<V>["effects"],
): Transition<V> {
  const isSame = before.inner === after.inner && before.memory === after.memory;
  if (isSame && effects.length === 0) return unchanged<V["state"]>(before);
  return { state: isSame ? before : after, effects };
}

export interface Letter<M> {
  readonly to: NodeId;
  readonly message: M;
}

/**
 * Sends all these messages when it starts, and nothing later.
 *
 * For the model checker, which chooses whether and when each message arrives. So it covers *every* behaviour of a
 * faulty node that sends no other messages.
 */
export function sayingAll<V extends Vocabulary>(
  letters: readonly Letter<V["message"]>[],
): Behaviour<V, null> {
  return {
    name: "says anything",
    initial: null,
    act: (memory, { input }) => ({
      memory,
      effects: input.kind === "start" ? letters.map((letter) => ({ kind: "send", ...letter })) : [],
    }),
  };
}
