import type { Input, NodeId, Protocol, ProtocolTypes, Time } from "../../protocols/core/index.ts";

export interface InFlight<Message> {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
}

/** Nodes that are stepped by hand. It has neither the simulator's timers nor its trace, so thousands of runs are cheap. */
export class ManualCluster<V extends ProtocolTypes> {
  readonly #protocol: Protocol<V>;
  readonly #clock: Time;
  states: V["state"][];
  disks: (V["persisted"] | null)[];
  inFlight: InFlight<V["message"]>[] = [];

  /** @param clock - The time on every node's clock, which does not advance. */
  constructor(protocol: Protocol<V>, count: number, clock: Time = 0) {
    this.#protocol = protocol;
    this.#clock = clock;
    this.states = Array.from({ length: count }, (_, node) => protocol.initial(node));
    this.disks = this.states.map(() => null);
  }

  copy(): ManualCluster<V> {
    const copy = new ManualCluster(this.#protocol, this.states.length, this.#clock);
    copy.disks = [...this.disks];
    copy.states = [...this.states];
    copy.inFlight = [...this.inFlight];
    return copy;
  }

  step(self: NodeId, input: Input<V>): void {
    const { state, effects } = this.#protocol.step(this.states[self], input, { self, now: this.#clock });
    this.states[self] = state;
    for (const effect of effects) {
      if (effect.kind === "send") this.inFlight.push({ from: self, to: effect.to, message: effect.message });
      if (effect.kind === "persist") this.disks[self] = effect.value;
    }
  }

  restart(node: NodeId): void {
    this.states[node] = this.#protocol.initial(node);
    this.step(node, { kind: "start", persisted: this.disks[node] ?? null });
  }

  deliver(sent: InFlight<V["message"]>): void {
    this.inFlight.splice(this.inFlight.indexOf(sent), 1);
    this.step(sent.to, { kind: "message", from: sent.from, message: sent.message });
  }

  /** Delivers up to `max` of the messages between two nodes, replies included, and returns them in order. */
  exchange(a: NodeId, b: NodeId, max: number): readonly InFlight<V["message"]>[] {
    const delivered: InFlight<V["message"]>[] = [];
    while (delivered.length < max) {
      const next = this.inFlight.find(({ from, to }) => (from === a && to === b) || (from === b && to === a));
      if (next === undefined) break;
      this.deliver(next);
      delivered.push(next);
    }
    return delivered;
  }
}
