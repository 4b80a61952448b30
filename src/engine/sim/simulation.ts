import {
  forServers,
  isClass,
  withLiveInstances,
  normalised,
  plainState,
  createRandom,
  sameData,
  type Duration,
  type Effect,
  type Input,
  type NodeId,
  type Random,
  type Time,
  type TimerSpan,
  type ProtocolTypes,
  type CrashBefore,
  type MessageFault,
  type NetworkFault,
  type NodeFault,
} from "../../protocols/core/index.ts";
import { Agenda } from "./agenda.ts";
import { SimulatedCluster, type Environment, type Referee } from "./cluster.ts";
import {
  allOf,
  type Arrival,
  type ClientRequest,
  type Pending,
  type Queue,
  type Sent,
  type WorkDone,
} from "./event-queue.ts";
import type { Host } from "./host.ts";
import { reliableNetwork } from "./network.ts";
import { ProgressGuard, defaultStepLimit, type Progress } from "./progress/guard.ts";
import { computeReachability } from "./progress/reachability.ts";
import { RequestQueues } from "./request-queues.ts";
import { report, type Ending, type Run } from "./run.ts";
import { namesOf, readsEveryState, validateAction, type Setup } from "./setup.ts";
import { asPending, CountedRules, scheduleOrder, ScheduleReader } from "./schedule-reader.ts";
import type { Decided } from "./trace.ts";
import { Partitions, Transport } from "./transport.ts";
import { InputProcessor } from "./work.ts";

/**
 * Calls `advance` until it returns true, which means that the run has ended. Pauses do not affect the run. `runningStep` is for
 * a driver that has had to terminate `advance`.
 */
export type Driver = (
  advance: (shouldPause?: () => boolean) => boolean,
  runningStep: () =>
    | { readonly node: NodeId; readonly state: unknown; readonly input: Input<ProtocolTypes> }
    | undefined,
) => void;

/**
 * A discrete-event simulation: the environment that draws latencies, losses and timeouts from the seed.
 *
 * Invariant: events are processed in order of time, with ties broken by scheduling order, and all randomness comes from
 * the seed. The same setup therefore always produces the same trace.
 */
export class Simulation<V extends ProtocolTypes> implements Environment<V> {
  readonly #setup: Setup<V>;
  readonly #names: readonly string[];
  readonly #cluster: SimulatedCluster<V>;
  readonly #eventQueue: Queue<Pending<V>>;
  readonly #partitions = new Partitions();
  readonly #waitingRequests = new RequestQueues<V>();
  readonly #transport: Transport;
  readonly #timerRandom: Random;
  readonly #crashRules: CountedRules<CrashBefore<V>, Effect<V>>;
  readonly #messageFaults: CountedRules<MessageFault<V>, Sent<V>>;
  readonly #scheduleReader: ScheduleReader<V>;
  readonly #agenda: Agenda<V>;
  readonly #processor: InputProcessor<V>;
  readonly #guard: ProgressGuard<V>;
  #order = 0;
  #hasStarted = false;
  #ended: Ending | null = null;

  constructor(setup: Setup<V>, queue: Queue<Pending<V>>) {
    const random = createRandom(setup.seed);
    let choices: Random | undefined;
    this.#setup = setup;
    this.#eventQueue = queue;
    this.#names = namesOf(setup.nodes);
    const { network = reliableNetwork } = setup;
    this.#transport = new Transport(network, this.#partitions, this.#names.length, random.fork());
    this.#timerRandom = random.fork();
    this.#crashRules = new CountedRules(
      setup.crashBefore,
      (rule, node, effect) => rule.node === node && rule.effect(effect),
    );
    this.#messageFaults = new CountedRules(
      setup.messageFaults,
      (fault, from, { to, message }) =>
        fault.from === from && fault.to === to && sameData(normalised(fault.message), message),
    );
    const isLive = isClass(setup.protocol) && !readsEveryState(setup);
    this.#cluster = new SimulatedCluster({
      protocol: isLive ? withLiveInstances(forServers(setup.protocol, this.#names.length)) : setup.protocol,
      names: this.#names,
      clockRates: setup.clockRates ?? [],
      properties: setup.properties ?? [],
      stepInvariants: setup.stepInvariants,
      keepsTrace: setup.trace !== "off",
      keepsDecisions: setup.decisions !== "off",
      observer: setup.observer,
      onStep: setup.onStep,
      environment: this,
      referee: setup.referee,
      choose: (options) => (choices ??= createRandom(setup.seed, "choices")).pick(options),
    });
    this.#scheduleReader = new ScheduleReader(setup.schedule ?? [], this.#names.length);
    this.#agenda = setup.agenda ?? new Agenda();
    this.#processor = new InputProcessor(this.#cluster, setup.work, (host, at) =>
      this.#scheduleCompletion(host, at),
    );
    this.#guard = new ProgressGuard(this.#progress());
  }

  run(drive: Driver = (advance) => void advance()): Run<V> {
    drive(
      (shouldPause) => this.#advance(shouldPause),
      () => {
        const host = this.#cluster.hosts.find(({ runningInput }) => runningInput !== null);
        return host && { node: host.node, state: plainState(host.state), input: host.runningInput! };
      },
    );
    const ended = this.#ended!;
    const { protocol, seed, observer } = this.#setup;
    const explanation = this.#guard.explain(ended);
    const heading = { protocol: protocol.name, seed, names: this.#names, ended, explanation };
    // An observer has already seen the whole run, so with one, do not cut the report back to the point where progress stopped.
    return report(this.#cluster, heading, (observer ? null : this.#guard.snapshot) ?? undefined);
  }

  #advance(shouldPause?: () => boolean): boolean {
    if (!this.#hasStarted) {
      this.#hasStarted = true;
      this.#scheduleNext();
      for (const host of this.#cluster.hosts) {
        if (this.#cluster.broken === null) this.#cluster.start(host);
      }
    }
    this.#ended = this.#loop(shouldPause);
    return this.#ended !== null;
  }

  /** What the guard needs to tell whether more can be decided. */
  #progress(): Progress<V> {
    const { protocol, untilTime = Infinity, untilSteps = null, repairedBy = Infinity } = this.#setup;
    const cluster = this.#cluster;
    return {
      cluster,
      names: this.#names,
      untilTime,
      untilSteps: untilSteps === Infinity ? null : untilSteps,
      hasActiveFaults: () =>
        this.#partitions.areActive ||
        cluster.hosts.some(({ isUp, isPaused }) => !isUp || isPaused) ||
        this.#transport.mayLoseAll,
      needs: () => protocol.needs?.(cluster.hosts.map(({ state }) => plainState(state))) ?? null,
      pending: () => allOf(this.#eventQueue),
      schedule: (mayLookAhead) =>
        (this.#agenda.nextAt < Infinity ? null : this.#scheduleReader.rest(mayLookAhead)) ??
        (cluster.now > repairedBy ? [] : null),
      reachability: (ahead) => {
        const faults = ahead.filter((action) => action.kind !== "request");
        const span = { now: cluster.now, until: untilTime };
        return computeReachability(cluster.hosts, this.#partitions, this.#transport, faults, span);
      },
      latency: (from, to) => this.#transport.latency(from, to, cluster.now),
    };
  }

  /** @returns null after a pause. */
  #loop(shouldPause?: () => boolean): Ending | null {
    const { untilTime = Infinity, untilSteps = defaultStepLimit, untilIdle = Infinity } = this.#setup;
    const cluster = this.#cluster;
    for (;;) {
      if (shouldPause?.() === true) return null;
      if (cluster.broken !== null) return "violation";
      if (cluster.steps >= untilSteps) return "step limit";
      if (cluster.steps - cluster.lastProgressStep >= untilIdle && this.#scheduleReader.isOver)
        return "step limit";
      if (cluster.steps >= this.#guard.next && this.#guard.isStuck()) return "no progress";
      if (this.#waitingRequests.submitNext(this.#processor, cluster.now)) continue;
      const next = this.#eventQueue.pop();
      const { nextAt: momentAt, until } = this.#agenda;
      const [at, limit] = [Math.min(next?.at ?? Infinity, momentAt), Math.min(untilTime, until)];
      if (at === Infinity) return "quiet";
      cluster.now = Math.min(at, limit);
      if (at > limit) return "time limit";
      if (next === undefined || at === momentAt) {
        if (next !== undefined) this.#eventQueue.push(next);
        this.#takeMoment();
        continue;
      }
      this.#dispatch(next);
      // Read the next entry only now, because a generated entry may depend on what has just happened.
      if (next.order === scheduleOrder) this.#scheduleNext();
    }
  }

  #takeMoment(): void {
    const cluster = this.#cluster;
    for (const action of this.#agenda.takeNext()) {
      const scheduled = { at: cluster.now, action };
      validateAction(scheduled, this.#names.length);
      if (cluster.broken === null) this.#dispatch(asPending(scheduled, scheduleOrder));
    }
  }

  #scheduleNext(): void {
    const next = this.#scheduleReader.next();
    if (next !== null) this.#eventQueue.push(next);
  }

  #dispatch(pending: Pending<V>): void {
    switch (pending.kind) {
      case "arrival":
        return this.#arrive(pending);
      case "timer":
        return this.#processor.receive(this.#cluster.host(pending.node), pending);
      case "request":
        return this.#request(pending);
      case "done":
        return this.#processor.finish(this.#cluster.host(pending.node), pending);
      case "fault":
        return this.#applyFault(pending.fault);
    }
  }

  #arrive(arrival: Arrival<V>): void {
    const { node: from, to } = arrival.sent;
    if (from !== to && this.#partitions.isBlocked(from, to))
      return this.#cluster.drop(arrival.sent, "partition");
    const host = this.#cluster.host(to);
    if (!host.isUp) return this.#cluster.drop(arrival.sent, "crashed");
    this.#processor.receive(host, arrival);
  }

  /** A request to a crashed node is lost, unless it has a `waitsFor`. */
  #request(request: ClientRequest<V>): void {
    const host = this.#cluster.host(request.node);
    if (request.waitsFor !== undefined) this.#waitingRequests.add(host, request);
    else if (host.isUp) this.#processor.receive(host, request);
  }

  #applyFault(fault: NodeFault | NetworkFault): void {
    const cluster = this.#cluster;
    cluster.lastProgressStep = cluster.steps;
    switch (fault.kind) {
      case "crash": {
        const host = cluster.host(fault.node);
        if (host.isUp && this.#allows("crash")) cluster.crash(host);
        return;
      }
      case "restart": {
        const host = cluster.host(fault.node);
        if (!host.isUp) cluster.restart(host, fault.disk);
        return;
      }
      case "pause":
        return this.#processor.pause(cluster.host(fault.node));
      case "resume":
        return this.#processor.resume(cluster.host(fault.node));
      case "partition":
      case "cut":
      case "heal":
        this.#partitions.apply(fault);
        return cluster.record({ at: cluster.now, ...fault });
    }
  }

  transmit(sent: Sent<V>): void {
    const { node: from, to } = sent;
    const obstacle = this.#transport.dropReason(from, to, sent.at);
    if (obstacle !== null && this.#allows("loss")) return this.#cluster.drop(sent, obstacle);
    const fault = this.#messageFaults.trigger(from, sent);
    this.#scheduleArrival(sent, fault);
    if (this.#transport.duplicates(from, to, sent.at) && this.#allows("duplication"))
      this.#scheduleArrival(sent, fault);
    if (fault !== undefined && fault.delay === undefined) this.#cluster.drop(sent, "loss");
  }

  #scheduleArrival(sent: Sent<V>, fault: MessageFault<V> | undefined): void {
    // Draw a latency even for a lost message, so that the latencies of all other messages are unchanged.
    const arrivalTime = this.#transport.arrivalTime(sent.node, sent.to, this.#cluster.now);
    if (fault !== undefined && fault.delay === undefined) return;
    const at = arrivalTime + (fault?.delay ?? 0);
    this.#eventQueue.push({ at, order: this.#order++, kind: "arrival", sent });
  }

  #scheduleCompletion({ node }: Host<V>, at: Time): WorkDone {
    const due: WorkDone = { at, order: this.#order++, kind: "done", node };
    this.#eventQueue.push(due);
    return due;
  }

  setTimer(host: Host<V>, timer: V["timer"], { min, max }: TimerSpan): Duration {
    const drawn = host.trueDuration(this.#timerRandom.integer(min, max));
    const { node } = host;
    const ticket = this.#order++;
    host.setTimer(timer, ticket);
    const at = this.#cluster.now + drawn;
    this.#eventQueue.push({ at, order: ticket, kind: "timer", node, timer, ticket });
    return drawn;
  }

  onDecision(decided: Decided<V>): void {
    this.#waitingRequests.onDecision(decided.node);
    const { clients } = this.#setup;
    if (clients === undefined) return;
    for (const scheduled of clients(decided)) {
      validateAction(scheduled, this.#names.length);
      if (scheduled.at < decided.at) {
        throw new RangeError(
          `setup.clients responds to a decision at ${decided.at} with an action at ${scheduled.at}, which is in the past.`,
        );
      }
      this.#eventQueue.push(asPending(scheduled, this.#order++));
    }
  }

  crashesBefore(node: NodeId, effect: Effect<V>): boolean {
    return this.#crashRules.trigger(node, effect) !== undefined && this.#allows("crash");
  }

  #allows(fault: Parameters<Referee<V>["allows"]>[0]): boolean {
    return this.#setup.referee?.allows(fault) ?? true;
  }
}
