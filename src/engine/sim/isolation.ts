import {
  copyOf,
  normalised,
  formatData,
  type Context,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type Transition,
  type ProtocolTypes,
  isKnownPure,
  RunTwins,
} from "../../protocols/core/index.ts";

/** The code that one node runs. */
export type NodeCode<V extends ProtocolTypes> = Pick<Protocol<V>, "initial" | "step">;

/**
 * Returns the code for one node, wrapped to isolate its memory unless the protocol is known not to mutate data.
 * @param keepsStates also preserves the state before each step, for step invariants. This costs a copy of the whole
 *   state.
 * @param twins those of the whole run, for a protocol that is written as a class.
 */
export function isolated<V extends ProtocolTypes>(
  protocol: Protocol<V>,
  keepsStates = false,
  twins = new RunTwins(),
): NodeCode<V> {
  return isKnownPure(protocol) ? protocol : new IsolatedNode(protocol, keepsStates, twins);
}

/**
 * Gives a node private memory, like a real process. Everything that enters or leaves the node is copied, so a step that
 * mutates its state cannot alter the disk, a message in flight, or another node's state.
 */
class IsolatedNode<V extends ProtocolTypes> implements NodeCode<V> {
  readonly #protocol: Protocol<V>;
  readonly #keepsStates: boolean;
  readonly #twins: RunTwins;
  /**
   * The latest copies of the persisted value and of a sent message. The next copy shares its unchanged parts with the latest one,
   * which keeps traces and journals small.
   */
  #lastPersisted: unknown;
  #lastSent: unknown;

  constructor(protocol: Protocol<V>, keepsStates: boolean, twins: RunTwins) {
    this.#twins = twins;
    this.#keepsStates = keepsStates;
    this.#protocol = protocol;
  }

  /** Copies the initial state, because the protocol's `initial` may return the same object for every node and every restart. */
  initial(self: NodeId): V["state"] {
    return copyOf(this.#protocol.initial(self));
  }

  /** @throws RangeError if the step returns an effect of an unknown kind. */
  step(state: V["state"], input: Input<V>, context: Context): Transition<V> {
    const own = this.#keepsStates ? copyOf(state) : state;
    const transition = this.#protocol.step(own, copyOfInput(input), { twins: this.#twins, ...context });
    const effects: Effect<V>[] = [];
    let previous: Effect<V> | undefined;
    for (const effect of transition.effects) {
      effects.push(this.#copyOfEffect(effect, previous, context.self));
      previous = effect;
    }
    return { state: normalised(transition.state, state), effects };
  }

  #copyOfEffect(effect: Effect<V>, previous: Effect<V> | undefined, self: NodeId): Effect<V> {
    switch (effect?.kind) {
      case "send": {
        const isBroadcast = previous?.kind === "send" && previous.message === effect.message;
        if (!isBroadcast) this.#lastSent = copyOf(effect.message, this.#lastSent);
        return { kind: "send", to: effect.to, message: this.#lastSent };
      }
      case "persist":
        this.#lastPersisted = copyOf(effect.value, this.#lastPersisted);
        return { kind: "persist", value: this.#lastPersisted };
      case "decide":
        return { kind: "decide", decision: copyOf(effect.decision) };
      case "set-timer":
      case "cancel-timer":
        return effect;
      default:
        throw new RangeError(
          `${this.#protocol.name} returns an unknown effect at node ${self}: ${formatData(effect)}. ` +
            `The kind of an effect is "send", "persist", "set-timer", "cancel-timer" or "decide".`,
        );
    }
  }
}

function copyOfInput<V extends ProtocolTypes>(input: Input<V>): Input<V> {
  switch (input.kind) {
    case "start":
      return { kind: "start", persisted: copyOf(input.persisted) };
    case "message":
      return { kind: "message", from: input.from, message: copyOf(input.message) };
    case "request":
      return { kind: "request", request: copyOf(input.request) };
    case "timer":
      return input;
  }
}
