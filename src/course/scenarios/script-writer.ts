import {
  milliseconds,
  type Duration,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type ScriptAction,
  type Time,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";

/** The virtual time between two actions of a script. */
export const pace: Duration = milliseconds(10);

interface InFlight<V extends ProtocolTypes> {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: V["message"];
}

/**
 * Builds a script for `play` by stepping a protocol by hand. The caller says which timers fire and which
 * nodes communicate, and the writer works out the actual messages, so a script never has to spell them out.
 *
 *   const writer = new ScriptWriter(protocol, 3);
 *   writer.fireTimer(0, "election"); // node 0 sends its vote requests
 *   writer.exchange(0, [1]); // node 1 votes; the request to node 2 stays in flight
 *
 * Invariant: every message that was sent is either delivered or dropped in `script`, or still in flight.
 */
export class ScriptWriter<V extends ProtocolTypes> {
  readonly script: ScriptAction<V>[] = [];
  readonly #protocol: Protocol<V>;
  readonly #clock: Time;
  readonly #states: V["state"][];
  readonly #disks: (V["persisted"] | null)[];
  #inFlight: readonly InFlight<V>[] = [];

  /** @param clock - The time on every node's clock, which does not advance. */
  constructor(protocol: Protocol<V>, count: number, clock: Time = 0) {
    this.#protocol = protocol;
    this.#clock = clock;
    this.#states = Array.from({ length: count }, (_, node) => protocol.initial(node));
    this.#disks = this.#states.map(() => null);
    for (let node = 0; node < count; node++) this.#step(node, { kind: "start", persisted: null });
  }

  /** The virtual time of the latest action. */
  get now(): Time {
    return this.script.length * pace;
  }

  state(node: NodeId): V["state"] {
    return this.#states[node];
  }

  fireTimer(node: NodeId, timer: V["timer"]): void {
    this.script.push({ kind: "timer", node, timer });
    this.#step(node, { kind: "timer", timer });
  }

  request(node: NodeId, request: V["request"]): void {
    this.script.push({ kind: "request", node, request });
    this.#step(node, { kind: "request", request });
  }

  /** Also drops all messages in flight to and from the node. */
  crash(node: NodeId): void {
    this.drop(({ from, to }) => from === node || to === node);
    this.script.push({ kind: "crash", node });
  }

  restart(node: NodeId): void {
    this.script.push({ kind: "restart", node, disk: "kept" });
    this.#states[node] = this.#protocol.initial(node);
    this.#step(node, { kind: "start", persisted: this.#disks[node] ?? null });
  }

  /** Drops the in-flight messages that match. */
  drop(isLost: (sent: InFlight<V>) => boolean): void {
    for (const lost of this.#inFlight.filter(isLost)) this.script.push({ kind: "drop", ...lost });
    this.#inFlight = this.#inFlight.filter((sent) => !isLost(sent));
  }

  /**
   * Delivers messages between two nodes, in both directions, until none are left or `maxMessages` have been
   * delivered.
   */
  deliverBetween(node: NodeId, peer: NodeId, maxMessages = 100): void {
    const isBetween = ({ from, to }: InFlight<V>): boolean =>
      (from === node && to === peer) || (from === peer && to === node);
    for (let count = 0; count < maxMessages; count++) {
      const next = this.#inFlight.find(isBetween);
      if (next === undefined) return;
      this.#inFlight = this.#inFlight.filter((sent) => sent !== next);
      this.script.push({ kind: "deliver", ...next });
      this.#step(next.to, { kind: "message", from: next.from, message: next.message });
    }
  }

  /** Exchanges all pending messages between `node` and each of `peers` in turn. */
  exchange(node: NodeId, peers: readonly NodeId[]): void {
    for (const peer of peers) this.deliverBetween(node, peer);
  }

  /** A snapshot of the nodes' current states and disks. */
  get snapshot(): ClusterSnapshot<V> {
    return { states: [...this.#states], disks: [...this.#disks] };
  }

  #step(node: NodeId, input: Input<V>): void {
    const { state, effects } = this.#protocol.step(this.state(node), input, {
      self: node,
      now: this.#clock,
    });
    this.#states[node] = state;
    for (const effect of effects) this.#apply(node, effect);
  }

  #apply(node: NodeId, effect: Effect<V>): void {
    if (effect.kind === "persist") this.#disks[node] = effect.value;
    if (effect.kind === "send") {
      const { to, message } = effect;
      this.#inFlight = [...this.#inFlight, { from: node, to, message }];
    }
  }
}

/** The in-memory state and the disk of each node. */
export interface ClusterSnapshot<V extends ProtocolTypes> {
  readonly states: readonly V["state"][];
  readonly disks: readonly (V["persisted"] | null)[];
}
