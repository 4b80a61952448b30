import { type NodeId, type ProtocolTypes, mayCrash, type Model } from "../../../protocols/core/index.ts";
import { speculate } from "../speculation.ts";
import { ModelFault, StepFault } from "../step-fault.ts";
import type { Events, Hosts } from "./hosts.ts";
import { LiveMessages } from "./live-messages.ts";
import type { Analysis } from "./saved-format.ts";
import type { Beginning, EncodedState, SearchTables } from "./search-tables.ts";
import { isOutside, isSilent, type StepResult } from "./step-result.ts";
import type { Steps } from "./steps.ts";

/** A lower bound on the crashes and requests that a node needs to reach a host. */
interface Cost {
  readonly crashes: number;
  readonly requests: number;
}

/** A work item: a host, and an event that can reach it. */
interface WorkItem {
  readonly host: number;
  readonly event: number;
  readonly cost: Cost;
}

/** The number of pairs of host and event that the analysis may try in all, as the search grows. */
export const maxAnalysedPairs = 1_000_000;
/** The number of pairs that share one time limit. */
const pairsPerPiece = 1_000;
/** Node states of this total size probably contain a list that grows forever. */
const maxStateBytes = 2 ** 27;

/**
 * A static analysis that finds the messages which can still affect their receivers.
 *
 * A message is *dead* at a host if delivering it would change nothing, either now or in any later state of that node.
 * For example, a promise for ballot 3 is dead at a proposer that has moved on to ballot 5 for good. States with and
 * without a dead message are bisimilar: every step of one is a step of the other, with the same observations, and leads
 * to states that again differ only in dead messages. The search stores the one without.
 *
 * The analysis follows each node in isolation through all messages that others could send it, each any number of times,
 * and through all timers and restarts. It counts requests and crashes, because otherwise ballots would grow forever.
 *
 * Invariant: it over-approximates. A dead message may be marked live, but a live one is never marked dead.
 */
export class LiveMessageAnalysis<V extends ProtocolTypes> {
  readonly #model: Model<V>;
  readonly #events: Events<V>;
  readonly #hosts: Hosts<V>;
  readonly #steps: Steps<V>;
  /** For each node, its reachable hosts with their costs, and the events that can occur at it. */
  readonly #reachableHosts: Map<number, Cost>[];
  readonly #possibleEvents: Set<number>[];
  /** For each host, its predecessors. */
  readonly #predecessors = new Map<number, Set<number>>();
  /** For each message, the hosts at which its delivery changes something. */
  readonly #effective = new Map<number, number[]>();
  /** Hosts at which the protocol's code failed. All messages count as live there. */
  readonly #unknown = new Set<number>();
  readonly #crashes: number;
  /** The number of requests to each node. */
  readonly #requests: readonly number[];
  readonly #isUncounted: boolean;
  readonly #work: WorkItem[] = [];
  #next = 0;
  /** The number of pairs of host and event that have been tried. */
  #pairs = 0;

  /**
   * @param starts the initial state.
   * @param isUncounted whether to repeat the `uncounted` analysis of a saved search.
   */
  constructor(
    model: Model<V>,
    { budgets, events, hosts, steps }: SearchTables<V>,
    starts: Beginning & EncodedState,
    isUncounted: boolean,
  ) {
    const { requests = [], crashes, listeners = [] } = model;
    this.#model = model;
    this.#events = events;
    this.#hosts = hosts;
    this.#steps = steps;
    this.#isUncounted = isUncounted;
    this.#crashes = crashes?.most ?? 0;
    this.#requests = starts.hosts.map((_, node) => requests.filter((one) => one.node === node).length);
    this.#reachableHosts = starts.hosts.map(() => new Map());
    this.#possibleEvents = starts.hosts.map(() => new Set());
    for (const message of starts.messages) this.#possibleEvents[events.node[message]!]!.add(message);
    for (const { node, request } of requests)
      this.#possibleEvents[node]!.add(events.id({ kind: "request", node, request }));
    for (const [node, start] of starts.hosts.entries()) {
      // Listeners send nothing, and messages to them are always kept.
      if (!listeners.includes(node)) this.#addHost(node, start, { crashes: 0, requests: 0 });
    }
    if (budgets.startCrashes(starts.budget) === undefined) return;
    for (const { crash, result } of starts.next)
      this.#addHost(crash.node, result.host, { crashes: 1, requests: 0 });
  }

  /** Continues the analysis until it has tried this many pairs in all. Returns whether it is complete. */
  advanceTo(maxPairs: number): boolean {
    const isDue = (): boolean =>
      this.#next < this.#work.length &&
      this.#hosts.states.bytes < maxStateBytes &&
      (this.#isUncounted ? this.#next : this.#pairs) < maxPairs;
    while (isDue()) {
      speculate(() => {
        // Breadth-first, so that no node gets far ahead of the others if the analysis does not terminate.
        for (const end = this.#pairs + pairsPerPiece; this.#pairs < end && isDue(); this.#next++)
          this.#follow(this.#work[this.#next]!);
      });
    }
    return this.#next === this.#work.length;
  }

  /** The result of a complete analysis. */
  liveness(): LiveMessages {
    const messages = this.#possibleEvents
      .flatMap((possibleEvents) => [...possibleEvents])
      .filter((event) => this.#events.link[event]! >= 0);
    const liveness = new LiveMessages(this.#hosts.size, this.#events.link.length);
    for (const message of messages) this.#mark(message, liveness);
    return liveness;
  }

  /** Adds a reachable host and pairs it with every known event of its node. */
  #addHost(node: NodeId, host: number, { crashes, requests }: Cost): void {
    const before = this.#reachableHosts[node]!.get(host) ?? { crashes: Infinity, requests: Infinity };
    if (before.crashes <= crashes && before.requests <= requests) return;
    const cost = {
      crashes: Math.min(before.crashes, crashes),
      requests: Math.min(before.requests, requests),
    };
    this.#reachableHosts[node]!.set(host, cost);
    const timers = this.#model.timers === "off" ? [] : this.#hosts.timers[host]!;
    for (const event of [...timers, ...this.#hosts.restarts[host]!, ...this.#possibleEvents[node]!]) {
      this.#work.push({ host, event, cost });
    }
    if (cost.crashes < this.#crashes && this.#hosts.isUp[host]! && mayCrash(this.#model, node)) {
      this.#step(node, host, this.#hosts.crashed(host), { ...cost, crashes: cost.crashes + 1 });
    }
  }

  /** Adds a possible event and pairs it with every known host of its node. */
  #addEvent(node: NodeId, event: number): void {
    this.#possibleEvents[node]!.add(event);
    for (const [host, cost] of this.#reachableHosts[node]!) this.#work.push({ host, event, cost });
  }

  #follow({ host, event, cost }: WorkItem): void {
    const { kind, node } = this.#events.value(event);
    if (this.#hosts.isUp[host] === (kind === "restart")) return;
    const { crashes } = cost;
    const requests = cost.requests + (kind === "request" && !this.#isUncounted ? 1 : 0);
    if (requests > this.#requests[node]!) return;
    if (this.#steps.cached(host, event).length === 0) this.#pairs++;
    for (const whole of this.#resultsOf(host, event)) {
      for (const result of crashes < this.#crashes ? [whole, ...whole.crashVariants] : [whole]) {
        if ((result.flags & isOutside) !== 0) continue;
        const isWitness = result.sometimesBits !== 0 && !this.#isUncounted;
        if ((result.flags & isSilent) !== 0 && !isWitness) continue;
        this.#addEffective(event, host);
        for (const message of result.sent) {
          const to = this.#events.node[message]!;
          if (!this.#possibleEvents[to]!.has(message)) this.#addEvent(to, message);
        }
        this.#step(node, host, result.host, { crashes: result === whole ? crashes : crashes + 1, requests });
      }
    }
  }

  /** Returns no results if the model's code fails, since the host may be unreachable in real runs. */
  #resultsOf(host: number, event: number): readonly StepResult[] {
    try {
      return this.#steps.of(host, event);
    } catch (error) {
      if (!(error instanceof StepFault || error instanceof ModelFault)) throw error;
      this.#unknown.add(host);
      return [];
    }
  }

  #step(node: NodeId, from: number, to: number, cost: Cost): void {
    const before = this.#predecessors.get(to);
    if (before === undefined) this.#predecessors.set(to, new Set([from]));
    else before.add(from);
    this.#addHost(node, to, cost);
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
 * The number of pairs that the analysis may try before a search starts; 0 if it does not apply. A model with predicates on states
 * gets fewer, because one look at the messages in flight wastes them all.
 */
export function firstPairs<V extends ProtocolTypes>(model: Model<V>, analysis: Analysis): number {
  if (analysis === "none" || !maySkipDeadMessages(model)) return 0;
  if (analysis === "complete") return maxAnalysedPairs;
  if (!hasStatePredicates(model)) return 30_000;
  return analysis === "uncounted" ? 0 : 5_000;
}

/**
 * Dead messages must be kept if a property could observe them, or if they block something: later messages on a FIFO link, or
 * timers that fire only when the network is quiet. Whether a predicate on states observes them shows only during the search.
 */
const maySkipDeadMessages = <V extends ProtocolTypes>(model: Model<V>): boolean =>
  model.deadMessages !== "kept" &&
  model.network?.kind !== "fifo" &&
  model.timers !== "when quiet" &&
  model.eventually === undefined &&
  (model.properties ?? []).every(({ watches }) => watches?.includes("message") === false);

const hasStatePredicates = <V extends ProtocolTypes>({
  invariants,
  constraint,
  sometimes = [],
}: Model<V>): boolean =>
  invariants !== undefined || constraint !== undefined || sometimes.some((one) => "state" in one);
