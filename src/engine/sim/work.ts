import type { Duration, Effect, NodeId, Time, ProtocolTypes } from "../../protocols/core/index.ts";
import { inputOf, type Handled, type PendingInput, type WorkDone } from "./event-queue.ts";
import type { Host, Job } from "./host.ts";
import type { SimulatedCluster } from "./cluster.ts";

/**
 * Computes how long a step keeps its node busy, in real time rather than on the node's clock. A node handles one
 * input at a time and queues the rest. Effects happen when the step finishes, so an earlier crash loses the whole
 * step. A start takes no time, because the schedule determines how long a node is down.
 */
export type WorkModel<V extends ProtocolTypes> = (
  input: Handled<V>,
  effects: readonly Effect<V>[],
) => Duration;

/** What the parts of a step cost. Fractions of a microsecond are fine: only their sum is rounded. */
export interface Costs<V extends ProtocolTypes> {
  /** Handling a message, request or timer. */
  readonly handle: Duration;
  /** Each message sent. */
  readonly send: Duration;
  /** Each write to disk; an fsync takes some 100 µs on a good drive and 10 ms on a rotating one. */
  readonly persist: Duration;
  /** The additional cost of receiving or sending each byte of a message. */
  readonly perByte?: { readonly cost: Duration; readonly sizeOf: (message: V["message"]) => number };
}

/**
 * Creates a {@link WorkModel} in which a step takes the sum of the costs of handling its input, sending its messages
 * and writing to storage.
 */
export function costs<V extends ProtocolTypes>({ handle, send, persist, perByte }: Costs<V>): WorkModel<V> {
  const bytes = (message: V["message"]): Duration =>
    perByte === undefined ? 0 : perByte.cost * perByte.sizeOf(message);
  const price = (effect: Effect<V>): Duration => {
    if (effect.kind === "send") return send + bytes(effect.message);
    return effect.kind === "persist" ? persist : 0;
  };
  return (input, effects) => {
    let sum = handle + (input.kind === "message" ? bytes(input.message) : 0);
    for (const effect of effects) sum += price(effect);
    return Math.round(sum);
  };
}

/** @throws RangeError if a work model returns an invalid duration. */
function validateWork(work: Duration, node: NodeId): void {
  if (Number.isInteger(work) && work >= 0) return;
  throw new RangeError(
    `setup.work returned ${work} for a step of node ${node}; it must return a non-negative whole number of microseconds.`,
  );
}

/**
 * Gives nodes their inputs: at once if a node is idle, otherwise one after the other.
 *
 * Without a work model steps take no time, so inputs wait only while a node is paused.
 */
export class InputProcessor<V extends ProtocolTypes> {
  readonly #cluster: SimulatedCluster<V>;
  readonly #work: WorkModel<V> | undefined;
  readonly #scheduleCompletion: (host: Host<V>, at: Time) => WorkDone;

  /** @param scheduleCompletion - arranges a call of `finish` at that time. */
  constructor(
    cluster: SimulatedCluster<V>,
    work: WorkModel<V> | undefined,
    scheduleCompletion: (host: Host<V>, at: Time) => WorkDone,
  ) {
    this.#cluster = cluster;
    this.#work = work;
    this.#scheduleCompletion = scheduleCompletion;
  }

  receive(host: Host<V>, pending: PendingInput<V>): void {
    if (host.isBusy) host.enqueue(pending);
    else this.#process(host, pending);
  }

  /** Ends the work on a step: its effects happen, and the queued inputs follow. */
  finish(host: Host<V>, due: WorkDone): void {
    const { job } = host;
    if (job === null || job.due !== due) return; // The node has crashed or been paused.
    host.job = null;
    host.busyTime += job.served.work;
    this.#cluster.handle(host, job.pending, job);
    this.#processQueue(host);
  }

  pause(host: Host<V>): void {
    if (!host.isUp || host.isPaused) return;
    const { now } = this.#cluster;
    host.isPaused = true;
    if (host.job !== null)
      host.job = { ...host.job, due: null, left: host.job.left - (now - host.job.since) };
    this.#cluster.record({ at: now, node: host.node, kind: "pause" });
  }

  /** Resumes a paused node: it continues its step, then handles the queued inputs in order. */
  resume(host: Host<V>): void {
    if (!host.isPaused) return;
    const { now } = this.#cluster;
    host.isPaused = false;
    this.#cluster.record({ at: now, node: host.node, kind: "resume" });
    const { job } = host;
    if (job === null) return this.#processQueue(host);
    const pausedFor = now - job.pending.at - job.served.waited - (job.served.work - job.left);
    const served = { ...job.served, waited: job.served.waited + pausedFor };
    host.job = { ...job, served, since: now, due: this.#scheduleCompletion(host, now + job.left) };
  }

  /** Queued messages have already arrived, so partitions do not affect them. */
  #processQueue(host: Host<V>): void {
    while (!host.isBusy && this.#cluster.broken === null) {
      const next = host.dequeue();
      if (next === undefined) return;
      this.#process(host, next);
    }
  }

  /** Handles an input. A queued timer may have been cancelled since it expired. */
  #process(host: Host<V>, pending: PendingInput<V>): void {
    if (pending.kind === "timer" && !host.expireTimer(pending.timer, pending.ticket)) return;
    if (this.#work === undefined) this.#cluster.handle(host, pending);
    else this.#startWork(host, pending, this.#work);
  }

  #startWork(host: Host<V>, pending: PendingInput<V>, model: WorkModel<V>): void {
    const { now } = this.#cluster;
    const input = inputOf(pending);
    const transition = host.step(input, now);
    const work = model(input, transition.effects);
    validateWork(work, host.node);
    const served = { work, waited: now - pending.at };
    const job: Job<V> = { pending, input, transition, served, left: work, since: now, due: null };
    if (work === 0) this.#cluster.handle(host, pending, job);
    else host.job = { ...job, due: this.#scheduleCompletion(host, now + work) };
  }
}
