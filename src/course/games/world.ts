import {
  nodes,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";

export type WorldEvent<V extends ProtocolTypes> = { readonly node: NodeId } & (
  | Effect<V>
  | { readonly kind: "deliver"; readonly from: NodeId; readonly message: V["message"] }
);

export interface Envelope<V extends ProtocolTypes> {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: V["message"];
}

/** Some nodes, and all that they have done. A step returns a new world, so that a search can branch anywhere. */
export class World<V extends ProtocolTypes> {
  readonly protocol: Protocol<V>;
  readonly states: readonly V["state"][];
  readonly events: readonly WorldEvent<V>[];

  constructor(protocol: Protocol<V>, states: readonly V["state"][], events: readonly WorldEvent<V>[] = []) {
    [this.protocol, this.states, this.events] = [protocol, states, events];
  }

  static of<V extends ProtocolTypes>(protocol: Protocol<V>, n: number): World<V> {
    const states = nodes(n).map((node) => protocol.initial(node));
    return new World(protocol, states);
  }

  step(node: NodeId, input: Input<V>): World<V> {
    const { state, effects } = this.protocol.step(this.states[node]!, input, { self: node, now: 0 });
    const arrival: readonly WorldEvent<V>[] =
      input.kind === "message" ? [{ kind: "deliver", node, from: input.from, message: input.message }] : [];
    const events = [...this.events, ...arrival, ...effects.map((effect) => ({ ...effect, node }))];
    return new World(this.protocol, this.states.with(node, state), events);
  }

  deliver(envelopes: readonly Envelope<V>[]): World<V> {
    return envelopes.reduce<World<V>>(
      (world, { from, to, message }) => world.step(to, { kind: "message", from, message }),
      this,
    );
  }

  /** Every message that has been sent, whether or not it has arrived. */
  get sent(): readonly Envelope<V>[] {
    return this.events.flatMap((event) =>
      event.kind === "send" ? { from: event.node, to: event.to, message: event.message } : [],
    );
  }
}
