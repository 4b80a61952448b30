import { milliseconds, nodes, seconds, type NodeId, type Time } from "../../protocols/core/index.ts";
import { EventQueue, type Due } from "../sim/event-queue.ts";
import { serverLimits, type Period } from "./schedule.ts";
import type { Message, RunningTimer, Size, World } from "./world.ts";

const defaultLatency = { min: milliseconds(1), max: milliseconds(5) };

interface Arrival extends Due {
  readonly sent: Message;
}

/** Whether a period has faults throughout, as opposed to the crashes and partitions with which it may begin. */
const isFaulty = ({ loss = 0, duplication = 0, latency = defaultLatency, maxTimeout }: Period): boolean =>
  loss > 0 ||
  duplication > 0 ||
  maxTimeout !== undefined ||
  latency.max > Math.max(latency.min, defaultLatency.max);

/** Plays the periods of one run as a discrete-event simulation. Messages in flight carry over from one period to the next. */
export class PeriodPlayer {
  readonly #world: World;
  readonly #arrivals = new EventQueue<Arrival>();
  #order = 0;
  #cutOff: readonly NodeId[] = [];
  /** The clients from this id on get no replies. */
  #firstUnreachable = Infinity;
  #baseline: Size | null = null;
  /** The start of the current second of virtual time, and the number of steps before it. */
  #second = { since: 0, steps: 0 };
  /** Whether the previous round had faults, and the length of the trace when the latest faults ended. */
  #wasFaulty = false;
  #faultsEnd = 0;

  constructor(world: World) {
    this.#world = world;
  }

  play(period: Period): void {
    const world = this.#world;
    const { deadline, duration = 0, calls } = period;
    const { events } = world.cluster;
    const before = events.length;
    this.#begin(period);
    if (this.#wasFaulty || events.length > before) this.#faultsEnd = events.length;
    this.#wasFaulty = isFaulty(period) || period.losesOtherReplies === true;
    const start = world.cluster.now;
    for (let next = 0; !world.hasFailed;) {
      next = this.#makeCalls(period, next);
      const call = world.history.oldestOpen(this.#firstUnreachable);
      if (call === undefined && (deadline !== undefined || calls.length > 0)) break;
      const until = deadline === undefined ? start + duration : Math.max(start, call!.since) + deadline;
      if (this.#advance(period, until)) continue;
      if (deadline !== undefined)
        world.problem = { kind: "unanswered", call: call!, period, faultsEnd: this.#faultsEnd };
      break;
    }
    const end = world.cluster.now + duration;
    if (deadline !== undefined) while (!world.hasFailed && this.#advance(period, end));
    if (period.storage !== undefined && !world.hasFailed) this.#measure(period);
  }

  /** Hands the network back to the adversary. */
  stop(): void {
    const world = this.#world;
    this.#wasFaulty = true;
    if (world.period === null) return;
    world.period = null;
    world.clocks.fill(world.cluster.now);
    this.#partition([]);
    // Both copies of a duplicated message become one, because the adversary makes its own duplicates.
    const inFlight = new Set<Message>();
    while (this.#arrivals.length > 0) inFlight.add(this.#arrivals.pop()!.sent);
    for (const sent of inFlight) world.held.push(sent);
  }

  #begin(period: Period): void {
    const world = this.#world;
    const { down = [], cutOff = [], releases = false, maxTimeout = Infinity } = period;
    // All clocks jump forward to the same time, and each timer keeps the time that it has left.
    if (world.period === null) {
      const now = Math.max(world.cluster.now, ...world.clocks);
      for (const timer of world.timers) timer.due = now + Math.max(timer.due - world.clocks[timer.node]!, 0);
      world.cluster.now = now;
    }
    for (const timer of world.timers) timer.due = Math.min(timer.due, world.cluster.now + maxTimeout);
    world.period = period;
    this.#firstUnreachable =
      period.losesOtherReplies === true ? world.servers + (period.concurrency ?? 1) : Infinity;
    this.#second = { since: world.cluster.now, steps: world.steps };
    // A message from a server to itself does not use the network, so it cannot be lost.
    const isReleased = (sent: Message): boolean => releases || sent.node === sent.to;
    world.outbox = [...world.held.filter(isReleased), ...world.outbox];
    world.held = world.held.filter((sent) => !isReleased(sent));
    for (const node of down) world.crash(node);
    for (const node of nodes(world.servers)) if (!down.includes(node)) world.start(node);
    this.#partition(cutOff);
  }

  #partition(cutOff: readonly NodeId[]): void {
    const { cluster, servers, hasFailed } = this.#world;
    if (hasFailed || String(cutOff) === String(this.#cutOff)) return;
    const [at, label] = [cluster.now, "partition"];
    if (this.#cutOff.length > 0) cluster.record({ at, kind: "heal", label });
    const others = nodes(servers).filter((node) => !cutOff.includes(node));
    if (cutOff.length > 0) cluster.record({ at, kind: "partition", label, groups: [cutOff, others] });
    this.#cutOff = cutOff;
  }

  /** Gives the period's calls from index `next` on to idle clients, and returns the index of the first that is left. */
  #makeCalls(period: Period, next: number): number {
    const world = this.#world;
    const { calls, concurrency = 1, via } = period;
    for (let index = 0; index < concurrency && next < calls.length; index++) {
      const client = world.clients[index];
      if (client === undefined || world.history.isWaiting(client)) continue;
      if (period.storage === "baseline") this.#measure(period);
      if (via !== undefined) world.targets[client] = via;
      if (world.invoke(client, calls[next]!)) next++;
    }
    return next;
  }

  /** Takes the next event, unless it is due after `until`, in which case time advances to that. Returns whether there was one. */
  #advance(period: Period, until: Time): boolean {
    const world = this.#world;
    const { cluster } = world;
    if (world.outbox.length > 0) for (const sent of world.takeOutbox()) this.#send(sent, period);
    let timer: RunningTimer | undefined;
    for (const other of world.timers) if (timer === undefined || other.due < timer.due) timer = other;
    const arrivalTime = this.#arrivals.peek()?.at ?? Infinity;
    const at = Math.min(arrivalTime, timer?.due ?? Infinity);
    cluster.now = Math.max(cluster.now, Math.min(at, until));
    if (at > until) return false;
    if (at < arrivalTime) world.fire(timer!);
    else {
      const { sent } = this.#arrivals.pop()!;
      if (this.#isBlocked(sent)) cluster.drop(sent, "partition");
      else world.deliver(sent);
    }
    if (cluster.now >= this.#second.since + seconds(1))
      this.#second = { since: cluster.now, steps: world.steps };
    if (world.steps - this.#second.steps > serverLimits.stepsPerSecond)
      world.problem ??= { kind: "message storm" };
    return true;
  }

  #send(sent: Message, { latency = defaultLatency, loss = 0, duplication = 0 }: Period): void {
    const world = this.#world;
    const { cluster, random } = world;
    const arriveAfter = (delay: number): void =>
      this.#arrivals.push({ at: cluster.now + delay, order: this.#order++, sent });
    if (sent.node === sent.to) return arriveAfter(0);
    if (this.#isBlocked(sent)) return cluster.drop(sent, "partition");
    if (sent.to >= this.#firstUnreachable || random.chance(loss)) return cluster.drop(sent, "loss");
    arriveAfter(random.integer(latency.min, latency.max));
    if (random.chance(duplication) && world.mayDuplicate())
      arriveAfter(random.integer(latency.min, latency.max));
  }

  #isBlocked({ node, to }: Message): boolean {
    const { servers } = this.#world;
    return node < servers && to < servers && this.#cutOff.includes(node) !== this.#cutOff.includes(to);
  }

  #measure(period: Period): void {
    const world = this.#world;
    const sizes = world.cluster.hosts.slice(0, world.servers).map(({ node, state, disk }) => ({
      server: node,
      bytes: JSON.stringify([state, disk]).length,
      calls: world.history.calls.length,
      data: { state, disk },
    }));
    const size = sizes.reduce((a, b) => (b.bytes > a.bytes ? b : a));
    const baseline = this.#baseline;
    if (period.storage === "baseline")
      this.#baseline = { ...size, bytes: Math.max(size.bytes, baseline?.bytes ?? 0) };
    else if (baseline !== null && size.bytes > serverLimits.storageGrowth * baseline.bytes)
      world.problem = { kind: "storage", period, baseline, size };
  }
}
