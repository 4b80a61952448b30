import {
  unchanged,
  type Context,
  type Duration,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type Transition,
  type ProtocolTypes,
} from "../core/index.ts";

/** The protocol types of a protocol whose messages are batched into packets. */
export interface Packed<V extends ProtocolTypes> {
  readonly state: PackedState<V>;
  readonly message: Packet<V["message"]>;
  readonly request: V["request"];
  readonly persisted: V["persisted"];
  readonly timer: V["timer"] | typeof flushTimer;
  readonly decision: V["decision"];
}

/** Several messages to one node, in the order in which they were sent. */
export interface Packet<M> {
  readonly kind: "packet";
  readonly messages: readonly M[];
}

export interface PackedState<V extends ProtocolTypes> {
  /** The state of the wrapped protocol. */
  readonly inner: V["state"];
  /** The messages that are waiting to be sent. */
  readonly outbox: readonly Envelope<V["message"]>[];
}

/** A message with its receiver. */
export interface Envelope<M> {
  readonly to: NodeId;
  readonly message: M;
}

export interface Packing {
  /** How long a message may wait for others to share its packet. With 0, only the messages of one step are batched. */
  readonly delay: Duration;
}

/** The name of the timer that flushes the outbox. */
const flushTimer = "packets leave";

export function isPacket(message: unknown): message is Packet<unknown> {
  return (
    typeof message === "object" &&
    message !== null &&
    "kind" in message &&
    message.kind === "packet" &&
    "messages" in message &&
    Array.isArray(message.messages)
  );
}

/**
 * Wraps a protocol so that messages to the same node share a packet, which the receiver handles in one step.
 *
 * The wrapped protocol keeps all its properties, because packing looks to it like a slower network: messages are only ever
 * sent later, and a crash loses those that are still in the outbox.
 *
 * @throws RangeError unless the delay is a non-negative integer.
 */
export function packed<V extends ProtocolTypes>(
  protocol: Protocol<V>,
  packing: Packing,
): Protocol<Packed<V>> {
  const { delay } = packing;
  if (!Number.isInteger(delay) || delay < 0) {
    throw new RangeError(
      `packing.delay must be a non-negative integer number of microseconds; got ${delay}.`,
    );
  }
  return {
    name: `${protocol.name}, in packets`,
    initial: (self) => ({ inner: protocol.initial(self), outbox: [] }),
    step: (state, input, context) =>
      input.kind === "timer" && input.timer === flushTimer
        ? { state: { ...state, outbox: [] }, effects: packets<V>(state.outbox) }
        : step(protocol, state, input, context, packing),
    needs: (states) => protocol.needs?.(states.map((state) => state && state.inner)) ?? [],
  };
}

function step<V extends ProtocolTypes>(
  protocol: Protocol<V>,
  state: PackedState<V>,
  input: Input<Packed<V>>,
  context: Context,
  { delay }: Packing,
): Transition<Packed<V>> {
  let { inner } = state;
  const effects: Effect<V>[] = [];
  for (const one of unpacked<V>(input)) {
    const transition = protocol.step(inner, one, context);
    inner = transition.state;
    effects.push(...transition.effects);
  }
  if (inner === state.inner && effects.length === 0) return unchanged(state);
  const { done, own, envelopes } = splitEffects(effects, context.self);
  if (delay === 0 || envelopes.length === 0) {
    return { state: { ...state, inner }, effects: [...done, ...packets<V>([...own, ...envelopes])] };
  }
  const setTimer: Effect<Packed<V>> = {
    kind: "set-timer",
    timer: flushTimer,
    after: { min: delay, max: delay },
  };
  return {
    state: { inner, outbox: [...state.outbox, ...envelopes] },
    effects: [...done, ...packets<V>(own), ...(state.outbox.length === 0 ? [setTimer] : [])],
  };
}

function unpacked<V extends ProtocolTypes>(input: Input<Packed<V>>): readonly Input<V>[] {
  if (input.kind !== "message") return [input];
  const { from, message } = input;
  return message.messages.map((message) => ({ kind: "message", from, message }));
}

interface SplitEffects<V extends ProtocolTypes> {
  /** The effects other than messages. */
  readonly done: readonly Effect<Packed<V>>[];
  /** The node's messages to itself, which are sent without delay. */
  readonly own: readonly Envelope<V["message"]>[];
  readonly envelopes: readonly Envelope<V["message"]>[];
}

/**
 * Separates messages from the other effects, so that they are sent after the write on which they depend. Each write
 * replaces the previous one, so only the last is kept and all messages share a single disk write (group commit).
 */
function splitEffects<V extends ProtocolTypes>(effects: readonly Effect<V>[], self: NodeId): SplitEffects<V> {
  const sends = effects.filter((effect) => effect.kind === "send");
  const write = effects.findLast((effect) => effect.kind === "persist");
  const rest = effects.filter((effect) => effect.kind !== "send" && effect.kind !== "persist");
  return {
    done: write === undefined ? rest : [write, ...rest],
    own: sends.filter(({ to }) => to === self),
    envelopes: sends.filter(({ to }) => to !== self),
  };
}

/** Builds one packet per receiver, in the order of each receiver's first message. */
function packets<V extends ProtocolTypes>(
  envelopes: readonly Envelope<V["message"]>[],
): readonly { readonly kind: "send"; readonly to: NodeId; readonly message: Packet<V["message"]> }[] {
  const byReceiver = Map.groupBy(envelopes, ({ to }) => to);
  return [...byReceiver].map(([to, envelopes]) => ({
    kind: "send",
    to,
    message: { kind: "packet", messages: envelopes.map(({ message }) => message) },
  }));
}
