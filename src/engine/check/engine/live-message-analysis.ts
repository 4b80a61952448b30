import { type NodeId, type ProtocolTypes, mayCrash, type Model } from "../../../protocols/core/index.ts";
import { StepFault } from "../step-fault.ts";
import type { Events, Hosts } from "./hosts.ts";
import { LiveMessages } from "./live-messages.ts";
import type { SearchTables } from "./search-tables.ts";
import { isOutside, isSilent, type StepResult } from "./step-result.ts";
import type { Steps } from "./steps.ts";

/** A work item: a host, an event that can reach it, and the number of crashes needed to get there. */
interface WorkItem {
  readonly host: number;
  readonly event: number;
  readonly crashes: number;
}

/** Above this many work items, the analysis would cost more than it saves. */
const maxPairs = 30_000;

/**
 * A static analysis that finds the messages which can still affect their receivers.
 *
 * A message is *dead* at a host if delivering it would change nothing, either now or in any later state of that node.
 * For example, a promise for ballot 3 is dead at a proposer that has moved on to ballot 5 for good. States with and
 * without a dead message are bisimilar: every step of one is a step of the other, with the same observations, and leads
 * to states that again differ only in dead messages. The search stores the one without.
 *
 * The analysis follows each node in isolation through all messages that others could send it, each any number of times,
 * and through all timers, requests, crashes and restarts.
 *
 * Invariant: it over-approximates. A dead message may be marked live, but a live one is never marked dead.
 */
export class LiveMessageAnalysis<V extends ProtocolTypes> {
  readonly #model: Model<V>;
  readonly #events: Events<V>;
  readonly #hosts: Hosts<V>;
  readonly #steps: Steps<V>;
  /** For each node, its reachable hosts with the fewest crashes needed for each, and the events that can occur at it. */
  readonly #reachableHosts: Map<number, number>[];
  readonly #possibleEvents: Set<number>[];
  /** For each host, its predecessors. */
  readonly #predecessors = new Map<number, Set<number>>();
  /** For each message, the hosts at which its delivery changes something. */
  readonly #effective = new Map<number, number[]>();
  /** Hosts at which the protocol's code failed. All messages count as live there. */
  readonly #unknown = new Set<number>();
  readonly #crashes: number;

  constructor(model: Model<V>, { events, hosts, steps, nodes }: SearchTables<V>) {
    this.#model = model;
    this.#events = events;
    this.#hosts = hosts;
    this.#steps = steps;
    this.#reachableHosts = Array.from({ length: nodes }, () => new Map());
    this.#crashes = model.crashes?.most ?? 0;
    this.#possibleEvents = Array.from({ length: nodes }, () => new Set());
  }

  /** Runs the analysis from the initial hosts and messages. Returns null if it exceeds its work limit. */
  liveness(starts: readonly number[], inFlight: readonly number[]): LiveMessages | null {
    for (const message of inFlight) this.#possibleEvents[this.#events.node[message]!]!.add(message);
    for (const { node, request } of this.#model.requests ?? []) {
      this.#possibleEvents[node]!.add(this.#events.id({ kind: "request", node, request }));
    }
    const work: WorkItem[] = [];
    for (const [node, start] of starts.entries()) {
      // Listeners send nothing, and messages to them are always kept.
      if (this.#model.listeners?.includes(node) !== true) this.#addHost(node, start, 0, work);
    }
    // Breadth-first, so that no node gets far ahead of the others if the analysis does not terminate.
    for (let next = 0; next < work.length; next++) {
      if (next >= maxPairs) return null;
      this.#follow(work[next]!, work);
    }
    const messages = this.#possibleEvents
      .flatMap((possibleEvents) => [...possibleEvents])
      .filter((event) => this.#events.link[event]! >= 0);
    const liveness = new LiveMessages(this.#hosts.size, this.#events.link.length);
    for (const message of messages) this.#mark(message, liveness);
    return liveness;
  }

  /** Adds a reachable host and pairs it with every known event of its node. */
  #addHost(node: NodeId, host: number, crashes: number, work: WorkItem[]): void {
    const before = this.#reachableHosts[node]!.get(host);
    if (before !== undefined && before <= crashes) return;
    this.#reachableHosts[node]!.set(host, crashes);
    const timers = this.#model.timers === "off" ? [] : this.#hosts.timers[host]!;
    for (const event of [...timers, ...this.#hosts.restarts[host]!, ...this.#possibleEvents[node]!]) {
      work.push({ host, event, crashes });
    }
    if (crashes < this.#crashes && this.#hosts.isUp[host]! && mayCrash(this.#model, node)) {
      this.#step(node, host, this.#hosts.crashed(host), crashes + 1, work);
    }
  }

  /** Adds a possible event and pairs it with every known host of its node. */
  #addEvent(node: NodeId, event: number, work: WorkItem[]): void {
    this.#possibleEvents[node]!.add(event);
    for (const [host, crashes] of this.#reachableHosts[node]!) work.push({ host, event, crashes });
  }

  #follow({ host, event, crashes }: WorkItem, work: WorkItem[]): void {
    const isRestart = this.#events.isRestart(event);
    const isUp = this.#hosts.isUp[host];
    if (isUp === isRestart) return;
    const { node } = this.#hosts.value(host);
    for (const whole of this.#resultsOf(host, event)) {
      for (const result of crashes < this.#crashes ? [whole, ...whole.crashVariants] : [whole]) {
        if ((result.flags & isOutside) !== 0) continue;
        if ((result.flags & isSilent) === 0) this.#addEffective(event, host);
        for (const message of result.sent) {
          const to = this.#events.node[message]!;
          if (!this.#possibleEvents[to]!.has(message)) this.#addEvent(to, message, work);
        }
        this.#step(node, host, result.host, result === whole ? crashes : crashes + 1, work);
      }
    }
  }

  /** Returns no results if the protocol's code fails, since the host may be unreachable in real runs. */
  #resultsOf(host: number, event: number): readonly StepResult[] {
    try {
      return this.#steps.of(host, event);
    } catch (error) {
      if (!(error instanceof StepFault)) throw error;
      this.#unknown.add(host);
      return [];
    }
  }

  #step(node: NodeId, from: number, to: number, crashes: number, work: WorkItem[]): void {
    const before = this.#predecessors.get(to);
    if (before === undefined) this.#predecessors.set(to, new Set([from]));
    else before.add(from);
    this.#addHost(node, to, crashes, work);
  }

  #addEffective(event: number, host: number): void {
    const hosts = this.#effective.get(event);
    if (hosts === undefined) this.#effective.set(event, [host]);
    else hosts.push(host);
  }

  /** Marks a message as live at every host that can reach a host at which it has an effect. */
  #mark(message: number, liveness: LiveMessages): void {
    const work = [...(this.#effective.get(message) ?? []), ...this.#unknown];
    for (let host = work.pop(); host !== undefined; host = work.pop()) {
      if (liveness.isAlive(host, message)) continue;
      liveness.add(host, message);
      work.push(...(this.#predecessors.get(host) ?? []));
    }
  }
}

/**
 * Dead messages must be kept if a property or predicate could observe them, or if they block something: later messages
 * on a FIFO link, or timers that fire only when the network is quiet.
 */
export const maySkipDeadMessages = <V extends ProtocolTypes>(model: Model<V>): boolean =>
  model.deadMessages !== "kept" &&
  model.network?.kind !== "fifo" &&
  model.timers !== "when quiet" &&
  model.eventually === undefined &&
  model.invariants === undefined &&
  model.constraint === undefined &&
  (model.properties ?? []).every(({ watches }) => watches?.includes("message") === false) &&
  (model.sometimes ?? []).every((sometimes) => "event" in sometimes);
