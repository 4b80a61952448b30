import {
  type Effect,
  type Input,
  type NodeId,
  type ProtocolTypes,
  unchanged,
  type Protocol,
  type Transition,
} from "../core/index.ts";

/**
 * The behaviour of a Byzantine node, which rewrites the effects of its protocol.
 *
 * A faulty node may do anything (Lamport, Shostak and Pease, *The Byzantine Generals Problem*, 1982), and each behaviour
 * is one example. It consists of plain data and a pure function, so that runs can be replayed, searched and shrunk.
 * Timing remains under the control of the network, as it is for correct nodes.
 */
export interface Behaviour<V extends ProtocolTypes, Memory = unknown> {
  readonly name: string;
  /** The behaviour's memory at the start and after a crash. */
  readonly initial: Memory;
  act(memory: Memory, honest: HonestStep<V>): FaultyStep<V, Memory>;
}

/** What a correct node would do in this step. */
export interface HonestStep<V extends ProtocolTypes> {
  readonly self: NodeId;
  readonly input: Input<V>;
  readonly effects: readonly Effect<V>[];
}

/** What a faulty node does in a step instead. */
export interface FaultyStep<V extends ProtocolTypes, Memory> {
  /** The same reference as before if the memory has not changed. */
  readonly memory: Memory;
  readonly effects: readonly Effect<V>[];
}

/** The behaviour of each faulty node. */
export type Faulty<V extends ProtocolTypes> = Readonly<Record<NodeId, Behaviour<V>>>;

/** A faulty node also runs the real protocol, to find out what it is expected to do. */
interface FaultyState<V extends ProtocolTypes> {
  readonly inner: V["state"];
  readonly memory: unknown;
}

/**
 * Wraps a protocol so that the given nodes behave in a Byzantine way while the others run it unchanged. Despite its
 * type, the state of a faulty node is not a state of the protocol, so properties must not read it.
 */
export function withFaulty<V extends ProtocolTypes>(protocol: Protocol<V>, faulty: Faulty<V>): Protocol<V> {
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

/** Whether this is the wrapped state of a faulty node. Its inner protocol state does not show what the node really does. */
export function isFaultyState(state: unknown): boolean {
  return typeof state === "object" && state !== null && "inner" in state && "memory" in state;
}

function transition<V extends ProtocolTypes>(
  before: FaultyState<V>,
  after: FaultyState<V>,
  effects: Transition<V>["effects"],
): Transition<V> {
  const isSame = before.inner === after.inner && before.memory === after.memory;
  if (isSame && effects.length === 0) return unchanged<V["state"]>(before);
  return { state: isSame ? before : after, effects };
}

/** A message with its receiver. */
export interface Envelope<M> {
  readonly to: NodeId;
  readonly message: M;
}

/**
 * Sends all these messages at the start, and nothing afterwards.
 *
 * The model checker chooses whether and when each one arrives, so this one behaviour covers *every* behaviour of a faulty node
 * that sends no other messages.
 */
export function sayingAll<V extends ProtocolTypes>(
  envelopes: readonly Envelope<V["message"]>[],
): Behaviour<V, null> {
  return {
    name: "says anything",
    initial: null,
    act: (memory, { input }) => ({
      memory,
      effects: input.kind === "start" ? envelopes.map((envelope) => ({ kind: "send", ...envelope })) : [],
    }),
  };
}
