import {
  createCopyableRandom,
  milliseconds,
  seconds,
  type ClientRequest,
  type Duration,
  type Effect,
  type NodeId,
  type ProtocolTypes,
  type CopyableRandom,
  type Time,
  type TimerSpan,
} from "../../protocols/core/index.ts";
import type { Host } from "../sim/host.ts";
import {
  SimulatedCluster,
  type Decided,
  type Environment,
  type Incoming,
  type Sent,
  type StepTaken,
} from "../sim/index.ts";
import { CallHistory, type ClientCall } from "./history.ts";
import type { Period, Schedule } from "./schedule.ts";
import type { ModelReferee, System, Workload } from "./system.ts";

export type Message = Sent<ProtocolTypes>;

/** Why a run failed. */
export type Problem =
  | { readonly kind: "not linearizable" }
  | { readonly kind: "property"; readonly property: string; readonly problem: string }
  /** `faultsEnd` is the length that the trace had when the faults ended, or 0 if there were none. */
  | {
      readonly kind: "unanswered";
      readonly call: ClientCall;
      readonly period: Period;
      readonly faultsEnd: number;
    }
  /** The servers exceeded their limit of steps per second. */
  | { readonly kind: "message storm" }
  | { readonly kind: "storage"; readonly period: Period; readonly baseline: Size; readonly size: Size }
  | { readonly kind: "contract"; readonly error: Error };

/** The size of the largest server's state and disk as JSON, after a number of calls. */
export interface Size {
  readonly server: NodeId;
  readonly bytes: number;
  readonly calls: number;
  readonly data: { readonly state: unknown; readonly disk: unknown };
}

export interface RunOptions {
  readonly keepsTrace?: boolean;
  /** Checks linearizability only at the end, which is faster, but lets the run continue past a violation. */
  readonly checksAtEnd?: boolean;
  /** Skips the checks on what the servers return. If they break their contract, the run may do or throw anything. */
  readonly isTrusted?: boolean;
  readonly onStep?: ((step: StepTaken<ProtocolTypes>) => void) | undefined;
}

export interface RunningTimer {
  readonly node: NodeId;
  readonly name: string;
  readonly ticket: number;
  /** When it expires, on the clock of its node. */
  due: Time;
}

/** The virtual time between two steps outside of periods, which only spaces them out in diagrams. */
const pace = milliseconds(1);

/** The furthest that a clock jumps when the adversary fires a timer. */
const maxJump = seconds(60);

/**
 * The state of one run. Nodes take their steps in the simulator's {@link SimulatedCluster}, and this class is its environment: it keeps
 * every message in flight and every timer running until a round picks it.
 *
 * Outside of periods, a node's clock advances only when one of its own timers fires, as if all other nodes were paused.
 */
export class World implements Environment<ProtocolTypes> {
  readonly protocolName: string;
  readonly servers: number;
  readonly clients: readonly NodeId[];
  readonly cluster: SimulatedCluster<ProtocolTypes>;
  readonly history: CallHistory;
  clocks: Time[];
  /** The server for each client's next attempt, by node id. */
  targets: NodeId[];
  /** Messages that the current round has not dealt with yet. */
  outbox: Message[] = [];
  /** Messages that earlier rounds have left in flight, and those that servers have received, oldest first. */
  held: Message[] = [];
  delivered: Message[] = [];
  /** How often each node has written to its disk. */
  readonly writes: number[];
  /** The steps of servers. */
  steps = 0;
  random: CopyableRandom;
  /** The period in progress, if any. */
  period: Period | null = null;
  /** A crash that is waiting to strike within a step, after this many further effects or disk writes of the node. */
  plannedCrash: { readonly node: NodeId; readonly counts: "effects" | "writes"; left: number } | null = null;
  problem: Problem | null = null;
  readonly #system: System;
  #workload: Workload;
  /** The name of each call so far, from which a checkpoint rebuilds the workload. */
  #operations: readonly string[] = [];
  readonly #referee: ModelReferee | undefined;
  readonly #checksAtEnd: boolean;
  /** Whether the run comes from the model checker, where clocks stay at 0 and `choose` returns its first option. */
  readonly #isScripted: boolean;
  #timers: RunningTimer[] = [];
  #tickets = 0;

  constructor(system: System, { servers, seed, rounds }: Schedule, options: RunOptions) {
    const { names } = system;
    this.#system = system;
    this.#workload = system.workload();
    this.#referee = system.referee?.();
    this.#checksAtEnd = options.checksAtEnd ?? false;
    this.servers = servers;
    this.clients = names.map((_, node) => node).slice(servers);
    this.clocks = names.map(() => 0);
    this.writes = names.map(() => 0);
    this.targets = names.map((_, node) => node % servers);
    this.random = createCopyableRandom(seed, "rounds");
    this.#isScripted = rounds[0]?.kind === "step";
    this.history = new CallHistory(system.specification);
    const protocol = system.protocol((client) => this.targets[client]!, options.isTrusted);
    this.protocolName = protocol.name;
    this.cluster = new SimulatedCluster({
      protocol,
      names,
      clockRates: names.map(() => 0),
      properties: system.properties ?? [],
      stepInvariants: system.stepInvariants,
      keepsTrace: options.keepsTrace ?? false,
      keepsDecisions: false,
      onStep: options.onStep,
      environment: this,
      referee: this.#referee,
      choose: (choices) => (this.#isScripted ? choices[0]! : this.random.pick(choices)),
    });
  }

  /** Returns a function that takes the run back to this moment between two adversary rounds, except for its trace and counters. */
  checkpoint(): () => void {
    const parts = [...this.cluster.hosts, this.cluster.monitor, this.history].map((part) =>
      part.checkpoint(),
    );
    const [referee, allowance] = [this.#referee, this.#referee?.allowance];
    const [held, delivered, timers] = [[...this.held, ...this.outbox], [...this.delivered], [...this.timers]];
    const [clocks, targets, random] = [[...this.clocks], [...this.targets], this.random.copy()];
    const [now, operations] = [this.cluster.now, this.#operations];
    return () => {
      for (const restore of parts) restore();
      if (referee !== undefined) referee.allowance = allowance!;
      [this.held, this.delivered, this.#timers, this.outbox] = [[...held], [...delivered], [...timers], []];
      [this.clocks, this.targets, this.random] = [[...clocks], [...targets], random.copy()];
      [this.cluster.now, this.#operations, this.problem, this.plannedCrash] = [now, operations, null, null];
      this.#workload = this.#system.workload();
      for (const [index, name] of operations.entries())
        this.#workload(name, this.history.calls[index]!.client);
    };
  }

  get hasFailed(): boolean {
    return this.problem !== null;
  }

  isUp(node: NodeId): boolean {
    return this.cluster.host(node).isUp;
  }

  /** Starts all nodes for the first time. */
  startAll({ startCrashes = [] }: Schedule): void {
    for (const { node } of this.cluster.hosts) {
      const crash = startCrashes.find((one) => one.node === node);
      this.plannedCrash = crash === undefined ? null : { node, counts: "effects", left: crash.startEffects };
      if (this.hasFailed) break;
      this.cluster.start(this.#beforeStep(node));
      this.#afterStep();
    }
    this.plannedCrash = null;
  }

  /** Restarts a node unless it is up. */
  start(node: NodeId): void {
    if (this.hasFailed || this.isUp(node)) return;
    this.cluster.restart(this.#beforeStep(node));
    this.#afterStep();
  }

  crash(node: NodeId): void {
    if (!this.hasFailed && this.isUp(node) && this.#mayCrash(node, false))
      this.cluster.crash(this.cluster.host(node));
  }

  /** Delivers a message, which is lost if its receiver is down. */
  deliver(sent: Message): void {
    if (this.hasFailed) return;
    if (!this.isUp(sent.to)) return this.cluster.drop(sent, "crashed");
    if (sent.to >= this.servers && sent.node < this.servers) this.targets[sent.to] = sent.node;
    this.#handle(sent.to, { kind: "arrival", sent });
  }

  mayDuplicate(): boolean {
    return this.#referee?.allows("duplication") ?? true;
  }

  /** The messages in flight, and those that may arrive once more. */
  get deliverable(): readonly Message[] {
    return this.#referee?.allowance.faultsLeft.duplication === 0
      ? this.held
      : [...this.held, ...this.delivered];
  }

  /** The requests of a model that have not been made yet. */
  get requestsLeft(): readonly ClientRequest<ProtocolTypes>[] {
    return this.#referee?.allowance.requestsLeft ?? [];
  }

  /** The running timers of all nodes, in the order in which they were set. */
  get timers(): readonly RunningTimer[] {
    const isRunning = ({ node, name, ticket }: RunningTimer): boolean =>
      this.cluster.host(node).isSet(name, ticket);
    if (!this.#timers.every(isRunning)) this.#timers = this.#timers.filter(isRunning);
    return this.#timers;
  }

  /** The running timers of a node, starting with the one that is due first. */
  timersOf(node: NodeId): readonly RunningTimer[] {
    return this.timers.filter((timer) => timer.node === node).sort((a, b) => a.due - b.due);
  }

  fire({ node, name, ticket, due }: RunningTimer): void {
    if (this.hasFailed || !this.cluster.host(node).expireTimer(name, ticket)) return;
    if (!this.#isScripted) this.clocks[node]! += Math.min(Math.max(due - this.clocks[node]!, 0), maxJump);
    this.#handle(node, { kind: "timer", timer: name });
  }

  /** Has an idle client make a new call. Returns false if it is down or has no operation left. */
  invoke(client: NodeId, name: string): boolean {
    const request = this.hasFailed || !this.isUp(client) ? undefined : this.#workload(name, client);
    if (request === undefined) return false;
    this.#operations = [...this.#operations, name];
    this.history.invoke(client, request, this.cluster.now);
    this.#handle(client, { kind: "request", request });
    return true;
  }

  takeOutbox(): Message[] {
    const { outbox } = this;
    this.outbox = [];
    return outbox;
  }

  checkHistory(): void {
    if (this.history.check() === "violated") this.problem = { kind: "not linearizable" };
  }

  /** Checks the invariants of a model. Within a round, some messages in flight would be missing from the state. */
  checkState(): void {
    const { cluster } = this;
    if (this.hasFailed || this.#system.brokenInvariant === undefined) return;
    const property = this.#system.brokenInvariant({
      ...this.#referee!.allowance,
      nodes: cluster.hosts.map(({ node, isUp, state, disk }) => {
        const timers = this.timersOf(node).map(({ name }) => name);
        return { isUp, state, disk, timers: timers.sort() };
      }),
      inFlight: this.held.map(({ node: from, to, message }) => ({ from, to, message })),
      memories: cluster.monitor.memories,
    });
    if (property !== undefined)
      this.problem = { kind: "property", property, problem: "the invariant is false" };
  }

  #handle(node: NodeId, incoming: Incoming<ProtocolTypes>): void {
    this.cluster.handle(this.#beforeStep(node), incoming);
    this.#afterStep();
  }

  #beforeStep(node: NodeId): Host<ProtocolTypes> {
    const host = this.cluster.host(node);
    if (node < this.servers) this.steps++;
    if (this.period !== null) this.clocks[node] = this.cluster.now;
    else if (host.isUp) this.cluster.now += pace;
    if (this.#system.hasFrozenClocks !== true) host.clock = this.clocks[node]!;
    return host;
  }

  #afterStep(): void {
    const { broken } = this.cluster;
    if (broken !== null) this.problem = { kind: "property", ...broken };
    else if (!this.#checksAtEnd) this.checkHistory();
  }

  #mayCrash(node: NodeId, isWithinStep: boolean): boolean {
    return (this.#system.mayCrash?.(node, isWithinStep) ?? true) && (this.#referee?.allows("crash") ?? true);
  }

  transmit(sent: Message): void {
    this.outbox.push(sent);
    // A client tries the servers in turn.
    if (sent.node >= this.servers) this.targets[sent.node] = (sent.to + 1) % this.servers;
  }

  setTimer(host: Host<ProtocolTypes>, name: string, { min, max }: TimerSpan): Duration {
    const scale = Math.min(1, (this.period?.maxTimeout ?? Infinity) / Math.max(max, 1));
    const after = Math.round(scale * (min === max ? min : min + this.random.unit() * (max - min)));
    const ticket = this.#tickets++;
    host.setTimer(name, ticket);
    this.#timers.push({ node: host.node, name, ticket, due: this.clocks[host.node]! + after });
    return after;
  }

  onDecision({ node, decision }: Decided<ProtocolTypes>): void {
    this.history.complete(node, decision);
  }

  crashesBefore(node: NodeId, { kind }: Effect<ProtocolTypes>): boolean {
    const plan = this.plannedCrash;
    if (plan?.node === node && (plan.counts === "effects" || kind === "persist") && plan.left-- === 0) {
      if (this.#mayCrash(node, true)) return true;
    }
    if (kind === "persist") this.writes[node]!++;
    return false;
  }
}
