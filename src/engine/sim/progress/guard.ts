import {
  type Participation,
  type Time,
  type ProtocolTypes,
  type Scheduled,
} from "../../../protocols/core/index.ts";
import type { Pending, PendingInput } from "../event-queue.ts";
import type { Ending } from "../run.ts";
import type { SimulatedCluster, Snapshot } from "../cluster.ts";
import { explainRepetition, explainShortage, explainStepLimit } from "./explanation.ts";
import type { Explanation } from "../trace.ts";
import { findShortage, type Reachability, type Shortage } from "./reachability.ts";
import { isTooSlow, TrialRun, type TrialTimings, type Timing, type TrialStart } from "./trial-run.ts";

/** The parts of a simulation that the guard reads. */
export interface Progress<V extends ProtocolTypes> {
  readonly cluster: SimulatedCluster<V>;
  readonly names: readonly string[];
  readonly untilTime: Time;
  /** Null if the setup has no step limit. */
  readonly untilSteps: number | null;
  /** Whether there are faults that could stop all progress. */
  hasActiveFaults(): boolean;
  needs(): readonly Participation[] | null;
  /** All pending events, in any order. */
  pending(): readonly Pending<V>[];
  /** The rest of the schedule; null if it comes from a generator and `mayLookAhead` is false. */
  schedule(mayLookAhead: boolean): readonly Scheduled<V>[] | null;
  reachability(ahead: readonly Scheduled<V>["action"][]): Reachability;
  readonly latency: TrialStart<V>["latency"];
}

/** The step limit if the setup has none. */
export const defaultStepLimit = 1_000_000;

/**
 * Ends a run in which nothing more can be decided. The guard first checks after many steps without a decision, fault or request,
 * and then at doubling intervals.
 *
 * Before it ends a run, it simulates the best case in a {@link TrialRun} to confirm that nothing is decided even then.
 */
export class ProgressGuard<V extends ProtocolTypes> {
  /** The step at which to check next. */
  next: number;
  readonly #run: Progress<V>;
  readonly #first: number;
  #snapshot: Snapshot<V> | null = null;
  #explanation: Explanation | null = null;

  constructor(run: Progress<V>) {
    this.#run = run;
    this.#first = 10 * run.cluster.hosts.length;
    this.next = this.#first;
  }

  /** The state of the run when it stopped making progress; null if the whole run should be reported. */
  get snapshot(): Snapshot<V> | null {
    return this.#explanation === null ? null : this.#snapshot;
  }

  isStuck(): boolean {
    const { cluster } = this.#run;
    const since = cluster.steps - cluster.lastProgressStep;
    if (since < this.#first) {
      this.next = cluster.lastProgressStep + this.#first;
      return false;
    }
    if (this.#snapshot?.lastProgressStep !== cluster.lastProgressStep) this.#snapshot = cluster.snapshot();
    this.next = cluster.steps + since;
    this.#explanation = this.#diagnose(since);
    return this.#explanation !== null;
  }

  /** Why a run with this ending made no progress; null if it did, or if the reason is unknown. */
  explain(ended: Ending): Explanation | null {
    if (this.#explanation !== null || ended === "violation") return this.#explanation;
    const { cluster, names, untilSteps } = this.#run;
    if (ended === "step limit" && untilSteps === null) return explainStepLimit(defaultStepLimit);
    if (!this.#run.hasActiveFaults()) return null;
    const isDone = cluster.hosts.every(({ isUp, hasDecided }) => hasDecided || !isUp);
    if (ended === "quiet" && (cluster.requestCount === 0 || isDone)) return null;
    // Too few steps have passed since the last progress to conclude that the run is stuck.
    if (ended !== "quiet" && cluster.steps - cluster.lastProgressStep < cluster.hosts.length) return null;
    const rest = this.#run.schedule(false);
    if (rest === null) return null;
    const pending = this.#run.pending();
    const reachability = this.#reachability(pending, rest);
    const shortage = this.#shortage(reachability);
    const hasDecided = cluster.decisionCount > 0;
    if (ended === "quiet") {
      if (shortage !== null) return explainShortage(shortage, reachability, names, hasDecided);
      return hasDecided || reachability.absent.size === 0
        ? null
        : explainRepetition(reachability, names, { pace: null, hasDecided, isAsked: true });
    }
    if (shortage === null) return null;
    const pace = this.#trialPace(pending, rest, reachability, shortage);
    return pace === null ? null : explainShortage(shortage, reachability, names, hasDecided);
  }

  #diagnose(since: number): Explanation | null {
    const { cluster, names, untilTime, untilSteps } = this.#run;
    const isBounded = untilTime < Infinity || untilSteps !== null;
    if (since < (isBounded ? idleLimit.bounded : 0)) return null;
    if (since < this.#idleLimit(null) && !this.#run.hasActiveFaults()) return null;
    const rest = this.#run.schedule(!isBounded && since >= idleLimit.generated);
    if (rest === null || (rest.length > 0 && since < idleLimit.scheduled)) return null;
    const pending = this.#run.pending();
    const reachability = this.#reachability(pending, rest);
    const shortage = this.#shortage(reachability);
    if (shortage === null && reachability.isImproving) return null;
    if (since < this.#idleLimit(shortage)) return null;
    const pace = this.#trialPace(pending, rest, reachability, shortage);
    if (pace === null) return null;
    if (
      shortage === null &&
      reachability.absent.size === 0 &&
      cluster.hasOpenRequest &&
      pace.isRandom &&
      !isTooSlow(pace)
    )
      return null;
    const hasDecided = cluster.decisionCount > 0;
    return shortage === null
      ? explainRepetition(reachability, names, { pace, hasDecided, isAsked: cluster.hasOpenRequest })
      : explainShortage(shortage, reachability, names, hasDecided);
  }

  /** The number of steps without progress after which to end the run. It is higher if the setup has its own limit. */
  #idleLimit(shortage: Shortage | null): number {
    const { cluster, untilTime, untilSteps } = this.#run;
    const isBounded = untilTime < Infinity || untilSteps !== null;
    if (shortage !== null) return isBounded ? idleLimit.bounded : 0;
    if (!isBounded) return idleLimit.repeating + 1.5 * cluster.hosts.length ** 2;
    // A run with a time limit goes on to that limit, unless a client is waiting for a first decision.
    const awaitsFirstDecision =
      untilSteps === null && cluster.requestCount > 0 && cluster.decisionCount === 0;
    return awaitsFirstDecision ? idleLimit.firstDecision : Infinity;
  }

  #reachability(pending: readonly Pending<V>[], rest: readonly Scheduled<V>[]): Reachability {
    const due = pending.flatMap((one) => (one.kind === "fault" ? [one.fault] : []));
    return this.#run.reachability([...due, ...rest.map(({ action }) => action)]);
  }

  #shortage(reachability: Reachability): Shortage | null {
    const needs = this.#run.needs();
    const allNodes = this.#run.cluster.hosts.map(({ node }) => node);
    return needs === null ? null : findShortage(needs, allNodes, reachability);
  }

  /** The timing statistics of a trial run that decided nothing; null if any trial decided something or might have. */
  #trialPace(
    pending: readonly Pending<V>[],
    rest: readonly Scheduled<V>[],
    reachability: Reachability,
    shortage: Shortage | null,
  ): TrialTimings | null {
    const { cluster, latency } = this.#run;
    const count = cluster.hosts.length;
    const start = trialStartOf(cluster, { pending, rest, reachability, latency });
    const baseSteps = shortage === null ? 400 + 1.2 * count ** 2 : 100 + 20 * count;
    let first: TrialTimings | null = null;
    for (const timing of timingsFor(start, shortage === null)) {
      // If enough nodes are available, the protocol may just be slow (it might count to a thousand before it retries), so make
      // the first trial a long one.
      const steps = first === null && shortage === null ? Math.max(baseSteps, idleLimit.trialRun) : baseSteps;
      const pace = new TrialRun(start, timing).run(steps, Math.max(2 * steps, idleLimit.trialRun));
      if (pace === null) return null;
      first ??= pace;
      // The first trial has the longest timers. If answers come too late there, they come too late in all.
      if (isTooSlow(first)) return first;
    }
    return first;
  }
}

/** Thresholds, in steps without a decision, fault or request. */
const idleLimit = {
  /** The minimum before a run is ended while its schedule still has entries. */
  scheduled: 400,
  /** The minimum before the guard reads ahead in a generated schedule. */
  generated: 400,
  repeating: 1_000,
  bounded: 10_000,
  firstDecision: 50_000,
  /** The length of a long trial run. */
  trialRun: 20_000,
} as const;

/** Collects what a trial run starts with. */
function trialStartOf<V extends ProtocolTypes>(
  { hosts, now, monitor }: SimulatedCluster<V>,
  ahead: {
    readonly pending: readonly Pending<V>[];
    readonly rest: readonly Scheduled<V>[];
    readonly reachability: Reachability;
    readonly latency: TrialStart<V>["latency"];
  },
): TrialStart<V> {
  const { pending, rest, reachability, latency } = ahead;
  const inputs = pending
    .filter((one) => one.kind !== "fault" && one.kind !== "done")
    .toSorted((a, b) => a.at - b.at || a.order - b.order);
  return {
    hosts,
    now,
    pending: fewOnEachLink(inputs),
    requests: nextRequests(rest, 2),
    reachability,
    latency,
    monitor,
  };
}

/** Keeps only the first and last three messages of each link: a slow network may hold thousands. */
function fewOnEachLink<V extends ProtocolTypes>(
  inputs: readonly PendingInput<V>[],
): readonly PendingInput<V>[] {
  const links = Map.groupBy(inputs, (input) =>
    input.kind === "arrival" ? `${input.sent.node} ${input.sent.to}` : "",
  );
  const others = links.get("") ?? [];
  links.delete("");
  return [
    ...others,
    ...[...links.values()].flatMap((all) => (all.length <= 6 ? all : [...all.slice(0, 3), ...all.slice(-3)])),
  ];
}

/** The next requests of each node. */
function nextRequests<V extends ProtocolTypes>(
  rest: readonly Scheduled<V>[],
  max: number,
): TrialStart<V>["requests"] {
  const seen = new Map<number, number>();
  return rest.flatMap(({ action }) => {
    if (action.kind !== "request") return [];
    const count = seen.get(action.node) ?? 0;
    seen.set(action.node, count + 1);
    return count < max ? [action] : [];
  });
}

/** The timings to try. Competing proposers may need one of them to be much faster than the others. */
function timingsFor<V extends ProtocolTypes>(
  { hosts, reachability }: TrialStart<V>,
  mayBeRivals: boolean,
): readonly Timing[] {
  const fair: readonly Timing[] = [
    { favourite: null, timers: "long" },
    { favourite: null, timers: "short" },
    { favourite: null, timers: "drawn" },
  ];
  if (!mayBeRivals) return fair;
  const rivals = hosts.filter((host) => !reachability.absent.has(host.node) && host.hasTimers).slice(0, 3);
  return [
    ...fair,
    ...rivals.flatMap(({ node }): readonly Timing[] => [
      { favourite: node, timers: "short" },
      { favourite: node, timers: "long" },
    ]),
  ];
}
