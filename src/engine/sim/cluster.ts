import {
  forServers,
  RunTwins,
  formatData,
  type Context,
  type Duration,
  type Effect,
  type Input,
  type NodeId,
  type Property,
  type Protocol,
  type Time,
  type TimerSpan,
  type Transition,
  type ProtocolTypes,
  type StepInvariant,
} from "../../protocols/core/index.ts";
import { Host, type Job } from "./host.ts";
import { inputOf, type Incoming, type Sent } from "./event-queue.ts";
import { isolated } from "./isolation.ts";
import { PropertyMonitor, type BrokenProperty } from "./property-monitor.ts";
import type { Decided, DropReason, InputEvent, TraceEvent } from "./trace.ts";

/**
 * A filter on steps and faults. It enforces rules that a schedule drawn in advance cannot, such as "ballots up to round
 * 3" or "a client waits for its answer". It is stateful, so each run needs a new one.
 */
export interface Referee<V extends ProtocolTypes> {
  /** Whether the node takes this step. If not, the input is ignored. */
  admits(node: NodeId, input: Input<V>, transition: Transition<V>): boolean;
  /** Whether this fault may happen now. */
  allows(fault: "crash" | "loss" | "duplication"): boolean;
  /** Whether a node that has crashed stays down. @internal */
  readonly isCrashStop?: boolean;
}

/** A record of one step: the node's previous state, its input and the resulting transition. */
export interface StepTaken<V extends ProtocolTypes> {
  readonly node: NodeId;
  readonly input: Input<V>;
  readonly context: Context;
  /** The state before the step. */
  readonly before: V["state"];
  readonly transition: Transition<V>;
  /** The index of the input event in the trace. */
  readonly event: number;
}

/** Everything outside the nodes: it decides when messages arrive, timers fire and nodes crash. */
export interface Environment<V extends ProtocolTypes> {
  /** Takes a message that a node has sent. */
  transmit(sent: Sent<V>): void;
  /** Starts a timer and returns its duration in real time. */
  setTimer(host: Host<V>, timer: V["timer"], after: TimerSpan): Duration;
  /** Called after each decision. */
  onDecision(decided: Decided<V>): void;
  /** Whether the node crashes now, before this effect. */
  crashesBefore(node: NodeId, effect: Effect<V>): boolean;
}

export interface ClusterOptions<V extends ProtocolTypes> {
  readonly protocol: Protocol<V>;
  readonly names: readonly string[];
  readonly clockRates: readonly number[];
  readonly properties: readonly Property<V>[];
  readonly stepInvariants?: readonly StepInvariant<V>[] | undefined;
  readonly keepsTrace: boolean;
  readonly keepsDecisions: boolean;
  readonly observer?: ((event: TraceEvent<V>) => void) | undefined;
  readonly onStep?: ((step: StepTaken<V>) => void) | undefined;
  readonly environment: Environment<V>;
  readonly referee?: Referee<V> | undefined;
  readonly choose?: Context["choose"];
}

/** The state of a run at one moment, so that the run can later be reported as if it had ended there. */
export interface Snapshot<V extends ProtocolTypes> {
  readonly lastProgressStep: number;
  readonly now: Time;
  readonly steps: number;
  readonly eventCount: number;
  readonly events: number;
  readonly states: readonly (V["state"] | null)[];
  readonly disks: readonly (V["persisted"] | null)[];
  readonly busy: readonly Duration[];
}

/** The nodes of a run, their steps, and the trace. The environment decides what happens to them and when. */
export class SimulatedCluster<V extends ProtocolTypes> {
  readonly hosts: readonly Host<V>[];
  readonly events: TraceEvent<V>[] = [];
  readonly decisions: Decided<V>[] = [];
  now: Time = 0;
  steps = 0;
  eventCount = 0;
  /** The step of the last decision, fault or request. Only the first 20 requests after a decision count as progress. */
  lastProgressStep = 0;
  decisionCount = 0;
  requestCount = 0;
  /** How many requests came after the last decision. */
  #requestsSinceDecision = 0;
  readonly monitor: PropertyMonitor<V>;
  readonly #options: ClusterOptions<V>;
  /** Whether events are kept or observed. If not, they are only counted. */
  readonly #isWatched: boolean;
  #nextMessage = 0;

  constructor(options: ClusterOptions<V>) {
    const { names, clockRates, choose } = options;
    const [protocol, twins] = [forServers(options.protocol, names.length), new RunTwins()];
    this.#options = options;
    const keepsStates = (options.stepInvariants?.length ?? 0) > 0;
    this.hosts = names.map(
      (_, node) => new Host(isolated(protocol, keepsStates, twins), node, clockRates[node] ?? 1, choose),
    );
    this.monitor = new PropertyMonitor(options.properties, options.stepInvariants);
    this.#isWatched = options.keepsTrace || options.observer !== undefined;
  }

  /** The first violation, which ends the run. */
  get broken(): BrokenProperty | null {
    return this.monitor.broken;
  }

  /** Whether a running node has had a request since the last decision. */
  get hasOpenRequest(): boolean {
    return this.hosts.some(({ decisionsAtLastRequest }) => decisionsAtLastRequest === this.decisionCount);
  }

  host(node: NodeId): Host<V> {
    return this.hosts[node] as Host<V>;
  }

  /** The run so far. */
  snapshot(): Snapshot<V> {
    const { lastProgressStep, now, steps, eventCount, hosts } = this;
    return {
      lastProgressStep,
      now,
      steps,
      eventCount,
      events: this.events.length,
      states: hosts.map(({ state }) => state),
      disks: hosts.map(({ disk }) => disk),
      busy: hosts.map(({ busyTime }) => busyTime),
    };
  }

  /** Starts a node that has crashed, unless the referee keeps it down. */
  restart(host: Host<V>, disk: "kept" | "lost" = "kept"): void {
    if (this.#options.referee?.isCrashStop === true) return;
    if (disk === "lost") host.disk = null;
    this.start(host);
  }

  start(host: Host<V>): void {
    host.boot();
    const input: Input<V> = { kind: "start", persisted: host.disk };
    const transition = this.#permitted(host, input);
    if (transition === "refused") return void host.crash();
    this.record({ at: this.now, node: host.node, kind: "start", persisted: host.disk });
    this.#takeStep(host, input, transition);
  }

  /**
   * Has a node handle a message, timer or request.
   * @param job the precomputed step, if a work model has delayed it until now.
   */
  handle(host: Host<V>, incoming: Incoming<V>, job?: Job<V>): void {
    const input = job?.input ?? inputOf(incoming);
    const transition = this.#permitted(host, input, job?.transition);
    if (transition === "refused") return;
    if (incoming.kind === "request") this.#noteRequest(host);
    if (this.#isWatched) {
      const event = this.#eventOf(host.node, incoming);
      this.record(job === undefined ? event : { ...event, ...job.served });
    } else this.eventCount++;
    this.#takeStep(host, input, transition);
  }

  #noteRequest(host: Host<V>): void {
    this.requestCount++;
    host.decisionsAtLastRequest = this.decisionCount;
    if (++this.#requestsSinceDecision <= 20) this.lastProgressStep = this.steps;
  }

  #eventOf(node: NodeId, incoming: Incoming<V>): InputEvent<V> {
    const at = this.now;
    switch (incoming.kind) {
      case "arrival": {
        const { id, node: from, message } = incoming.sent;
        return { at, node, kind: "deliver", id, from, message };
      }
      case "timer":
        return { at, node, kind: "timer", timer: incoming.timer };
      case "request":
        return { at, node, kind: "request", request: incoming.request };
    }
  }

  crash(host: Host<V>): void {
    const lost = host.crash();
    this.lastProgressStep = this.steps;
    this.record({ at: this.now, node: host.node, kind: "crash" });
    for (const pending of lost) {
      if (pending.kind === "arrival") this.drop(pending.sent, "crashed");
    }
  }

  drop({ id, node, to, message }: Sent<V>, why: DropReason): void {
    this.record({ at: this.now, node, kind: "drop", id, to, message, why });
  }

  record(event: TraceEvent<V>): void {
    this.eventCount++;
    if (this.#options.keepsTrace) this.events.push(event);
    this.#options.observer?.(event);
  }

  /**
   * Asks the referee whether the step may happen. Returns `refused` if not, and otherwise the transition, or undefined if it has
   * not been computed yet.
   */
  #permitted(host: Host<V>, input: Input<V>, known?: Transition<V>): Transition<V> | undefined | "refused" {
    const { referee } = this.#options;
    if (referee === undefined) return known;
    const transition = known ?? host.step(input, this.now);
    return referee.admits(host.node, input, transition) ? transition : "refused";
  }

  #takeStep(host: Host<V>, input: Input<V>, transition?: Transition<V>): void {
    this.steps++;
    this.monitor.observe(host.node, input);
    if (this.monitor.broken !== null) return;
    const { state: before, node } = host;
    const taken = transition ?? host.step(input, this.now);
    if (host.chosen.length > 0 && this.#options.keepsTrace) this.#noteChoices(host);
    const event = this.eventCount - 1;
    this.#options.onStep?.({ node, input, context: host.context, before, transition: taken, event });
    for (const effect of host.apply(taken)) {
      if (this.#options.environment.crashesBefore(host.node, effect)) return this.crash(host);
      this.monitor.observe(host.node, effect);
      this.#perform(host, effect);
      if (this.monitor.broken !== null) return;
    }
    if (input.kind !== "start") this.monitor.observeStep(node, before, taken.state);
  }

  /** Adds the results of `choose` to the step's input event, which was recorded before the step ran. */
  #noteChoices({ chosen }: Host<V>): void {
    this.events.push({ ...(this.events.pop() as InputEvent<V>), chose: chosen.map(formatData) });
  }

  #perform(host: Host<V>, effect: Effect<V>): void {
    const { node } = host;
    const at = this.now;
    switch (effect.kind) {
      case "send":
        return this.#send(node, effect.to, effect.message);
      case "persist":
        host.disk = effect.value;
        return this.record({ at, node, kind: "persist", value: effect.value });
      case "set-timer": {
        const { timer, after } = effect;
        requireSpan(this.#options.protocol.name, timer, after);
        const drawn = this.#options.environment.setTimer(host, timer, after);
        return this.record({ at, node, kind: "set-timer", timer, after: drawn });
      }
      case "cancel-timer":
        host.cancelTimer(effect.timer);
        return this.record({ at, node, kind: "cancel-timer", timer: effect.timer });
      case "decide":
        return this.#decide({ node, at, decision: effect.decision });
    }
  }

  #decide(decided: Decided<V>): void {
    this.decisionCount++;
    this.#requestsSinceDecision = 0;
    this.lastProgressStep = this.steps;
    this.host(decided.node).hasDecided = true;
    if (this.#options.keepsDecisions) this.decisions.push(decided);
    this.record({ at: decided.at, node: decided.node, kind: "decide", decision: decided.decision });
    this.#options.environment.onDecision(decided);
  }

  #send(from: NodeId, to: NodeId, message: V["message"]): void {
    if (this.hosts[to] === undefined) {
      throw new RangeError(
        `${this.#options.protocol.name} sends a message to node ${to}; the nodes are 0 to ${this.hosts.length - 1}.`,
      );
    }
    const sent: Sent<V> = { at: this.now, node: from, kind: "send", id: this.#nextMessage++, to, message };
    this.record(sent);
    // The trace ends with the event that violated a property.
    if (this.monitor.broken === null) this.#options.environment.transmit(sent);
  }
}

/** @throws RangeError if a protocol sets a timer to an invalid time. */
function requireSpan(protocol: string, timer: string, { min, max }: Partial<TimerSpan>): void {
  if (min === undefined || max === undefined)
    throw new RangeError(
      `${protocol} sets the timer ${JSON.stringify(timer)} without a range. Give it { min, max }, in microseconds.`,
    );
  if (Number.isInteger(min) && Number.isInteger(max) && 0 <= min && min <= max) return;
  throw new RangeError(
    `${protocol} sets the timer ${JSON.stringify(timer)} to run from ${min} to ${max}; ` +
      `min and max must be whole microseconds with 0 <= min <= max.`,
  );
}
