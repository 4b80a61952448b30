import {
  milliseconds,
  type Duration,
  type NodeId,
  type Protocol,
  type ScriptAction,
  type Time,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { ManualCluster, type InFlight } from "./cluster.ts";

/** The virtual time between two actions of a script. */
export const pace: Duration = milliseconds(10);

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
  readonly #cluster: ManualCluster<V>;

  /** @param clock - The time on every node's clock, which does not advance. */
  constructor(protocol: Protocol<V>, count: number, clock: Time = 0) {
    this.#cluster = new ManualCluster(protocol, count, clock);
    for (let node = 0; node < count; node++) this.#cluster.restart(node);
  }

  /** The virtual time of the latest action. */
  get now(): Time {
    return this.script.length * pace;
  }

  state(node: NodeId): V["state"] {
    return this.#cluster.states[node];
  }

  fireTimer(node: NodeId, timer: V["timer"]): void {
    this.script.push({ kind: "timer", node, timer });
    this.#cluster.step(node, { kind: "timer", timer });
  }

  request(node: NodeId, request: V["request"]): void {
    this.script.push({ kind: "request", node, request });
    this.#cluster.step(node, { kind: "request", request });
  }

  /** Also drops all messages in flight to and from the node. */
  crash(node: NodeId): void {
    this.drop(({ from, to }) => from === node || to === node);
    this.script.push({ kind: "crash", node });
  }

  restart(node: NodeId): void {
    this.script.push({ kind: "restart", node, disk: "kept" });
    this.#cluster.restart(node);
  }

  /** Drops the in-flight messages that match. */
  drop(isLost: (sent: InFlight<V["message"]>) => boolean): void {
    for (const lost of this.#cluster.inFlight.filter(isLost)) this.script.push({ kind: "drop", ...lost });
    this.#cluster.inFlight = this.#cluster.inFlight.filter((sent) => !isLost(sent));
  }

  /**
   * Delivers messages between two nodes, in both directions, until none are left or `maxMessages` have been
   * delivered.
   */
  deliverBetween(node: NodeId, peer: NodeId, maxMessages = 100): void {
    for (const sent of this.#cluster.exchange(node, peer, maxMessages))
      this.script.push({ kind: "deliver", ...sent });
  }

  /** Exchanges all pending messages between `node` and each of `peers` in turn. */
  exchange(node: NodeId, peers: readonly NodeId[]): void {
    for (const peer of peers) this.deliverBetween(node, peer);
  }

  /** A snapshot of the nodes' current states and disks. */
  get snapshot(): ClusterSnapshot<V> {
    return { states: [...this.#cluster.states], disks: [...this.#cluster.disks] };
  }
}

/** The in-memory state and the disk of each node. */
export interface ClusterSnapshot<V extends ProtocolTypes> {
  readonly states: readonly V["state"][];
  readonly disks: readonly (V["persisted"] | null)[];
}
