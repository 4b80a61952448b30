import type { NodeId, Random, Time, NetworkFault } from "../../protocols/core/index.ts";
import { drawLatency, validateLink, type Latency, type Link, type Network } from "./network.ts";
import type { DropReason } from "./trace.ts";

/** From this moment to the end of the run. */
interface TimeRange {
  readonly now: Time;
  readonly until: Time;
}

/** Decides which messages arrive and when, from the network settings, the active partitions and the seed. */
export class Transport {
  readonly #network: Network;
  readonly #random: Random;
  readonly #partitions: Partitions;
  readonly #nodeCount: number;
  readonly #links = new Map<number, Link>();
  #hasTotalLossLink = false;
  readonly #lastArrival = new Map<number, Time>();

  constructor(network: Network, partitions: Partitions, nodeCount: number, random: Random) {
    this.#network = network;
    this.#partitions = partitions;
    this.#nodeCount = nodeCount;
    this.#random = random;
  }

  /** Why a message sent now is dropped at once; null if it is not. */
  dropReason(from: NodeId, to: NodeId, now: Time): DropReason | null {
    if (from === to) return null; // A message to itself does not use the network.
    if (this.#partitions.isBlocked(from, to)) return "partition";
    return this.#random.chance(this.#link(from, to, now).loss) ? "loss" : null;
  }

  /** Whether a message is delivered twice. */
  duplicates(from: NodeId, to: NodeId, now: Time): boolean {
    return from !== to && this.#random.chance(this.#link(from, to, now).duplication);
  }

  /** When a message sent now arrives. */
  arrivalTime(from: NodeId, to: NodeId, now: Time): Time {
    if (from === to) return now;
    const link = this.#link(from, to, now);
    const arrival = now + drawLatency(link.latency, this.#random);
    if (link.ordering === "any") return arrival;
    const pair = from * this.#nodeCount + to;
    const inOrder = Math.max(arrival, this.#lastArrival.get(pair) ?? 0);
    this.#lastArrival.set(pair, inOrder);
    return inOrder;
  }

  /** Whether some link in use loses every message, now or during a later period. */
  get mayLoseAll(): boolean {
    const { loss, spells = [] } = this.#network;
    return loss >= 1 || this.#hasTotalLossLink || spells.some(({ link }) => (link.loss ?? 0) >= 1);
  }

  /** Whether a link loses every message from now on. */
  losesAll(from: NodeId, to: NodeId, span: TimeRange): boolean {
    return this.#changes(span).every((at) => this.#link(from, to, at).loss >= 1);
  }

  /** Whether the link settings change before the run ends. */
  willChange(span: TimeRange): boolean {
    return this.#changes(span).length > 1;
  }

  latency(from: NodeId, to: NodeId, now: Time): Latency {
    return this.#link(from, to, now).latency;
  }

  /** Now, and the later times at which links change. */
  #changes({ now, until }: TimeRange): readonly Time[] {
    const edges = (this.#network.spells ?? []).flatMap(({ from, to }) => [from, to]);
    return [now, ...edges.filter((at) => now < at && at <= until && at < Infinity)];
  }

  #link(from: NodeId, to: NodeId, now: Time): Link {
    const base = this.#baseLink(from, to);
    const spell = this.#network.spells?.find((spell) => spell.from <= now && now < spell.to);
    return spell === undefined ? base : { ...base, ...spell.link };
  }

  #baseLink(from: NodeId, to: NodeId): Link {
    const { link } = this.#network;
    if (link === undefined) return this.#network;
    const pair = from * this.#nodeCount + to;
    let known = this.#links.get(pair);
    if (known === undefined) {
      const special = link(from, to);
      if (special) validateLink(special);
      known = special === undefined ? this.#network : { ...this.#network, ...special };
      this.#hasTotalLossLink ||= known.loss >= 1;
      this.#links.set(pair, known);
    }
    return known;
  }
}

/** The partitions and cuts in force, each until its label is healed. */
export class Partitions {
  readonly #blocks = new Map<string, (from: NodeId, to: NodeId) => boolean>();

  apply(fault: NetworkFault): void {
    switch (fault.kind) {
      case "heal":
        this.#blocks.delete(fault.label);
        return;
      case "partition": {
        const groupOf = new Map(fault.groups.flatMap((group, index) => group.map((node) => [node, index])));
        this.#blocks.set(fault.label, (from, to) => {
          const [a, b] = [groupOf.get(from), groupOf.get(to)];
          return a !== undefined && b !== undefined && a !== b;
        });
        return;
      }
      case "cut": {
        const [froms, tos] = [new Set(fault.from), new Set(fault.to)];
        this.#blocks.set(fault.label, (from, to) => froms.has(from) && tos.has(to));
      }
    }
  }

  get areActive(): boolean {
    return this.#blocks.size > 0;
  }

  isBlocked(from: NodeId, to: NodeId): boolean {
    return this.#blocks.size > 0 && this.labelBetween(from, to) !== null;
  }

  /** The label of the partition or cut between the two nodes; null if there is none. */
  labelBetween(from: NodeId, to: NodeId): string | null {
    for (const [label, blocks] of this.#blocks) if (blocks(from, to)) return label;
    return null;
  }

  /** A copy without the partitions and cuts of these labels. */
  without(labels: ReadonlySet<string>): Partitions {
    const rest = new Partitions();
    for (const [label, blocks] of this.#blocks) if (!labels.has(label)) rest.#blocks.set(label, blocks);
    return rest;
  }
}
