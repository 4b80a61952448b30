import {
  createRandom,
  type Duration,
  type Effect,
  type Input,
  type NodeId,
  type Random,
  type Time,
  type TimerSpan,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import type { Host } from "../host.ts";
import { type Latency, drawLatency, latencyBounds } from "../network.ts";
import { EventQueue, inputOf, type PendingInput } from "../event-queue.ts";
import type { PropertyMonitor } from "../property-monitor.ts";
import type { Reachability } from "./reachability.ts";

/** The state from which a trial run starts. */
export interface TrialStart<V extends ProtocolTypes> {
  readonly hosts: readonly Host<V>[];
  readonly now: Time;
  /** Messages in flight, running timers, queued requests. */
  readonly pending: readonly PendingInput<V>[];
  /** Requests that are still scheduled. */
  readonly requests: readonly { readonly node: NodeId; readonly request: V["request"] }[];
  readonly reachability: Reachability;
  readonly latency: (from: NodeId, to: NodeId) => Latency;
  readonly monitor: PropertyMonitor<V>;
}

/**
 * How a trial run picks latencies and timeouts within the setup's bounds. The `favourite` node gets the fastest
 * messages.
 */
export interface Timing {
  readonly favourite: NodeId | null;
  readonly timers: "short" | "long" | "drawn";
}

/** The timeouts of a trial run, compared with its latencies. */
export interface TrialTimings {
  /** The longest timer. */
  readonly longestWait: Duration;
  /** The fastest round trip. */
  readonly roundTrip: Duration;
  /** Whether timeouts or choices are random, so that one node may eventually get far enough ahead of the others. */
  readonly isRandom: boolean;
}

/** The number of consecutive message delays that a decision is assumed to need at most. */
const hops = 6;

/** Whether even the fastest answer comes after the longest timer. */
export function isTooSlow({ roundTrip, longestWait }: TrialTimings): boolean {
  return longestWait > 0 && roundTrip > longestWait;
}

/**
 * Simulates the best case from the current state: no avoidable loss, all recovering nodes up, and all client requests
 * submitted at once. It works on copies, so the real run is not affected.
 */
export class TrialRun<V extends ProtocolTypes> {
  readonly #start: TrialStart<V>;
  readonly #timing: Timing;
  readonly #hosts: readonly Host<V>[];
  readonly #monitor: PropertyMonitor<V>;
  readonly #queue = new EventQueue<PendingInput<V>>();
  readonly #random: Random = createRandom(1);
  #now: Time;
  #order: number;
  #hasProgressed = false;
  #longestWait: Duration = 0;
  #slowest: Duration = 0;
  #isRandom = false;
  #fastest: Duration = Infinity;
  /** The time of the last event that was pending at the start. */
  #horizon: Time;

  constructor(start: TrialStart<V>, timing: Timing) {
    this.#start = start;
    this.#timing = timing;
    this.#hosts = start.hosts.map((host) => host.copy((options) => this.#random.pick(options)));
    this.#monitor = start.monitor.copy();
    this.#now = start.now;
    this.#horizon = start.now;
    this.#order = start.pending.reduce((highest, { order }) => Math.max(highest, order), 0) + 1;
  }

  /**
   * Runs for at least `steps` steps and returns the timing statistics. Returns null if something is decided, a property
   * is violated, or the events pending at the start take more than `max` steps. Messages already in flight arrive at
   * once and do not count.
   */
  run(steps: number, max: number): TrialTimings | null {
    this.#prepare();
    for (let done = 0; done < max && !this.#hasProgressed;) {
      const next = this.#queue.pop();
      if (next === undefined) return this.#pace();
      if (next.at > this.#start.now) done++;
      if (done > steps && next.at > this.#horizon + hops * this.#slowest) return this.#pace();
      this.#now = next.at;
      this.#dispatch(next);
    }
    return null;
  }

  #pace(): TrialTimings {
    return {
      longestWait: this.#longestWait,
      roundTrip: this.#fastest < Infinity ? 2 * this.#fastest : 0,
      isRandom: this.#isRandom,
    };
  }

  #prepare(): void {
    const { hosts, pending, requests, reachability } = this.#start;
    for (const host of this.#hosts) {
      if (!host.isUp && !reachability.absent.has(host.node)) {
        host.boot();
        this.#takeStep(host, { kind: "start", persisted: host.disk });
      }
    }
    for (const next of hosts.flatMap((host) => host.pendingInputs)) this.#enqueueNow(next);
    for (const next of pending) {
      if (next.kind !== "timer") this.#enqueueNow(next);
      else if (this.#hosts[next.node]?.isSet(next.timer, next.ticket)) {
        this.#queue.push(next);
        this.#horizon = Math.max(this.#horizon, next.at);
        this.#longestWait = Math.max(this.#longestWait, next.at - this.#now);
      }
    }
    for (const { node, request } of requests) {
      this.#enqueueNow({ at: this.#now, order: 0, kind: "request", node, request });
    }
  }

  #enqueueNow(next: PendingInput<V>): void {
    this.#queue.push({ ...next, at: this.#now, order: this.#order++ });
  }

  #dispatch(next: PendingInput<V>): void {
    const { absent, connects } = this.#start.reachability;
    const node = next.kind === "arrival" ? next.sent.to : next.node;
    const host = this.#hosts[node] as Host<V>;
    if (absent.has(node) || !host.isUp) return;
    if (next.kind === "arrival" && !connects(next.sent.node, node)) return;
    if (next.kind === "timer" && !host.expireTimer(next.timer, next.ticket)) return;
    this.#takeStep(host, inputOf(next));
  }

  #takeStep(host: Host<V>, input: Input<V>): void {
    this.#monitor.observe(host.node, input);
    const transition = host.step(input, this.#now);
    this.#isRandom ||= host.chosen.length > 0;
    for (const effect of host.apply(transition)) {
      this.#monitor.observe(host.node, effect);
      this.#hasProgressed ||= effect.kind === "decide" || this.#monitor.broken !== null;
      if (this.#hasProgressed) return;
      this.#perform(host, effect);
    }
  }

  #perform(host: Host<V>, effect: Effect<V>): void {
    const { node } = host;
    switch (effect.kind) {
      case "persist":
        host.disk = effect.value;
        return;
      case "send":
        return this.#send(node, effect.to, effect.message);
      case "set-timer": {
        const { timer, after } = effect;
        const order = this.#order++;
        this.#isRandom ||= after.min < after.max;
        const wait = host.trueDuration(this.#spanFor(node, after));
        this.#longestWait = Math.max(this.#longestWait, wait);
        host.setTimer(timer, order);
        return this.#queue.push({ at: this.#now + wait, order, kind: "timer", node, timer, ticket: order });
      }
      case "cancel-timer":
        return host.cancelTimer(effect.timer);
      case "decide":
    }
  }

  #send(from: NodeId, to: NodeId, message: V["message"]): void {
    const { absent, connects } = this.#start.reachability;
    if (absent.has(to) || !connects(from, to)) return;
    const takes = from === to ? 0 : this.#travel(from, to);
    const sent = { at: this.#now, node: from, kind: "send" as const, id: 0, to, message };
    this.#queue.push({ at: this.#now + takes, order: this.#order++, kind: "arrival", sent });
  }

  /** The latency of a message, capped at 8 times the longest timer, because a still slower message would make no difference. */
  #travel(from: NodeId, to: NodeId): Duration {
    const latency = this.#latency(from, to);
    this.#fastest = Math.min(this.#fastest, latency);
    const takes = this.#longestWait === 0 ? latency : Math.min(latency, 8 * this.#longestWait);
    this.#slowest = Math.max(this.#slowest, takes);
    return takes;
  }

  #latency(from: NodeId, to: NodeId): Duration {
    const latency = this.#start.latency(from, to);
    const { favourite, timers } = this.#timing;
    if (timers === "drawn") return drawLatency(latency, this.#random);
    const { min, max } = latencyBounds(latency);
    return favourite === null || favourite === from || favourite === to ? min : max;
  }

  #spanFor(node: NodeId, { min, max }: TimerSpan): Duration {
    const { favourite, timers } = this.#timing;
    if (timers === "drawn") return this.#random.integer(min, max);
    return timers === "short" && (favourite === null || favourite === node) ? min : max;
  }
}
