import {
  milliseconds,
  withNode,
  type Duration,
  type NodeId,
  type NodeSet,
  type Time,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import type { Trace, TraceEvent } from "../sim/index.ts";
import type { MonitoringLens } from "./lens.ts";
import { firstBreach, withBreach, type AlarmRule, type Breaches } from "./rules.ts";
import TinyQueue from "tinyqueue";

/** An alarm of one node, and when it was raised and cleared. */
export interface Alarm extends Breaches {
  readonly rule: string;
  /** The node that noticed. */
  readonly observer: NodeId;
  readonly raisedAt: Time;
  /** Null while the alarm is active. */
  readonly clearedAt: Time | null;
  readonly why: "the rule is kept again" | "it no longer asks" | null;
}

/** A period during which a node was sending requests, and so could detect unresponsive nodes. */
export interface ObservationPeriod {
  readonly observer: NodeId;
  readonly from: Time;
  readonly to: Time | null;
}

/** The alarms that the nodes raised during a run. */
export interface AlarmReport {
  readonly within: Duration;
  /** Sorted by the time when they were raised. */
  readonly alarms: readonly Alarm[];
  /** The periods in which each node could detect unresponsive nodes. */
  readonly watches: readonly ObservationPeriod[];
}

export interface AlarmOptions {
  /**
   * The timeout after which a node that has not replied counts as unresponsive. The default is 150 ms, or three
   * Multi-Paxos heartbeats. It must be longer than the interval between requests.
   */
  readonly within?: Duration;
}

/** The alarms that the nodes of this run would have raised. */
export function alarmsOf<V extends ProtocolTypes>(
  { events }: Trace<V>,
  lens: MonitoringLens<V>,
  rules: readonly AlarmRule[],
  options: AlarmOptions = {},
): AlarmReport {
  const monitor = new AlarmMonitor(lens, rules, options);
  for (const event of events) monitor.observe(event);
  return monitor.report();
}

interface Observer {
  readonly node: NodeId;
  readonly since: Time;
  lastAsked: Time;
  /** For each node, the time of the oldest unanswered request to it. */
  readonly waiting: Map<NodeId, Time>;
  silent: NodeSet;
  /** The active alarm for each rule. */
  readonly open: (Alarm | null)[];
}

/**
 * A scheduled check of whether `node` has replied. If `node` is null, it checks whether the observer is still sending requests.
 */
interface Deadline {
  readonly at: Time;
  readonly observer: Observer;
  readonly node: NodeId | null;
}

/**
 * A timeout-based failure detector for every node that sends requests, with the alarm rules applied to its output. It
 * uses only what that node can see: its own messages and its clock.
 *
 * A node that sends no requests, such as a follower, detects nothing. A crash or pause resets a node's detector.
 */
export class AlarmMonitor<V extends ProtocolTypes> {
  readonly #lens: MonitoringLens<V>;
  readonly #rules: readonly AlarmRule[];
  readonly #within: Duration;
  readonly #observers = new Map<NodeId, Observer>();
  readonly #deadlines = new TinyQueue<Deadline>([], (a, b) => a.at - b.at);
  readonly #closed: Alarm[] = [];
  readonly #watches: ObservationPeriod[] = [];
  #now: Time = 0;

  constructor(
    lens: MonitoringLens<V>,
    rules: readonly AlarmRule[],
    { within = milliseconds(150) }: AlarmOptions = {},
  ) {
    this.#lens = lens;
    this.#rules = rules;
    this.#within = within;
  }

  readonly observe = (event: TraceEvent<V>): void => {
    const { at } = event;
    if (at > this.#now) this.#pass(at);
    if (event.kind === "send") {
      if (event.to !== event.node && this.#lens.part(event.message) === "question") {
        this.#ask(event.node, event.to, at);
      }
    } else if (event.kind === "deliver") {
      if (this.#lens.part(event.message) === "answer") this.#answer(event.node, event.from, at);
    } else if (event.kind === "crash" || event.kind === "pause") {
      const observer = this.#observers.get(event.node);
      if (observer !== undefined) this.#stop(observer, at);
    }
  };

  /**
   * All alarms so far.
   * @param until the end of the run, if that is later than the last event.
   */
  report(until: Time = this.#now): AlarmReport {
    this.#pass(until);
    const observers = [...this.#observers.values()];
    const open = observers.flatMap(({ open }) => open.filter((alarm) => alarm !== null));
    const watches = observers.map(({ node: observer, since: from }) => ({ observer, from, to: null }));
    return {
      within: this.#within,
      alarms: [...this.#closed, ...open].sort((a, b) => a.raisedAt - b.raisedAt),
      watches: [...this.#watches, ...watches].sort((a, b) => a.from - b.from),
    };
  }

  /** Processes the deadlines before this time. A reply that arrives exactly at its deadline is on time. */
  #pass(at: Time): void {
    for (;;) {
      const due = this.#deadlines.peek();
      if (due === undefined || due.at >= at) break;
      this.#deadlines.pop();
      const { observer, node } = due;
      if (this.#observers.get(observer.node) !== observer) continue;
      if (node === null) this.#checkAsking(observer, due.at);
      else if (observer.waiting.get(node) === due.at - this.#within) {
        observer.silent = withNode(observer.silent, node);
        this.#judge(observer, due.at);
      }
    }
    this.#now = at;
  }

  #ask(node: NodeId, to: NodeId, at: Time): void {
    let observer = this.#observers.get(node);
    if (observer === undefined) {
      const open = this.#rules.map(() => null);
      observer = { node, since: at, lastAsked: at, waiting: new Map(), silent: [], open };
      this.#observers.set(node, observer);
      this.#deadlines.push({ at: at + this.#within, observer, node: null });
    }
    observer.lastAsked = at;
    if (observer.waiting.has(to)) return;
    observer.waiting.set(to, at);
    this.#deadlines.push({ at: at + this.#within, observer, node: to });
  }

  #answer(node: NodeId, from: NodeId, at: Time): void {
    const observer = this.#observers.get(node);
    if (observer === undefined) return;
    observer.waiting.delete(from);
    if (!observer.silent.includes(from)) return;
    observer.silent = observer.silent.filter((other) => other !== from);
    this.#judge(observer, at);
  }

  #checkAsking(observer: Observer, at: Time): void {
    const until = observer.lastAsked + this.#within;
    if (until > at) this.#deadlines.push({ at: until, observer, node: null });
    else this.#stop(observer, at);
  }

  #judge({ node: observer, silent, open }: Observer, at: Time): void {
    const responsive = this.#lens.quorums.acceptors.filter((node) => !silent.includes(node));
    for (const [index, rule] of this.#rules.entries()) {
      const alarm = open[index] ?? null;
      const finding = rule.finding(responsive);
      if (finding !== null) {
        open[index] =
          alarm === null
            ? { ...raised, ...firstBreach(finding, at), rule: rule.name, observer, raisedAt: at }
            : withBreach(alarm, finding, at);
      } else if (alarm !== null) {
        open[index] = null;
        this.#closed.push({ ...alarm, clearedAt: at, why: "the rule is kept again" });
      }
    }
  }

  #stop(observer: Observer, at: Time): void {
    this.#observers.delete(observer.node);
    this.#watches.push({ observer: observer.node, from: observer.since, to: at });
    for (const alarm of observer.open) {
      if (alarm !== null) this.#closed.push({ ...alarm, clearedAt: at, why: "it no longer asks" });
    }
  }
}

const raised = { clearedAt: null, why: null };
