import {
  subsetsOfSize,
  type NodeId,
  type NodeSet,
  type QuorumSystem,
  type Time,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import type { Trace, TraceEvent } from "../sim/index.ts";
import { Partitions } from "../sim/transport.ts";

/** A condition on the set of responsive nodes under which to raise an alarm. */
export interface AlarmRule {
  readonly name: string;
  /** Describes the problem if only these nodes, including the observer, are responsive; null if there is none. */
  finding(responsive: NodeSet): RuleBreach | null;
}

/** What an alarm rule reports while its condition holds. */
export interface RuleBreach {
  /** `error` means that no progress is possible. */
  readonly severity: "warn" | "error";
  readonly words: string;
}

/**
 * The rule of thumb that raises an alarm when fewer than `percent` of the nodes respond. It ignores quorums. With the
 * default of 60%, it stays silent at 3 of 5 nodes, where one more failure stops progress, and fires at 136 of 227,
 * where 22 more may fail.
 */
export function shareResponsive({ acceptors }: QuorumSystem, percent = 60): AlarmRule {
  const total = acceptors.length;
  return {
    name: `fewer than ${percent} % answer`,
    finding(responsive) {
      const answering = acceptors.filter((node) => responsive.includes(node)).length;
      if (answering * 100 >= total * percent) return null;
      return { severity: "warn", words: `only ${answering} of ${total} nodes answer` };
    },
  };
}

export interface DistanceOptions {
  /** The distance at or below which the alarm is raised. The default is 0, where the next failure stops progress. */
  readonly atMost?: number;
  /**
   * The quorums to consider; by default those of both phases. Phase-2 quorums alone determine whether the current
   * leader can continue.
   */
  readonly phases?: "both" | "phase 2";
}

/** The rule that raises an alarm when the responsive nodes are close to losing a quorum. */
export function quorumDistance(
  quorums: QuorumSystem,
  { atMost = 0, phases = "both" }: DistanceOptions = {},
): AlarmRule {
  const total = quorums.acceptors.length;
  return {
    name: phases === "both" ? "distance from quorum" : "distance from phase-2 quorum",
    finding(responsive) {
      const distance = distanceFromQuorum(responsive, quorums);
      const min = phases === "both" ? Math.min(distance.phase1, distance.phase2) : distance.phase2;
      if (min > atMost) return null;
      return {
        severity: min < 0 ? "error" : "warn",
        words: `${responsive.length} of ${total} nodes answer: ${describeDistance(distance, min)}`,
      };
    },
  };
}

function describeDistance(distance: QuorumDistance, min: number): string {
  if (min > 0) return `${min} more may fail`;
  if (min === 0) return "one more failure would lose the quorum";
  const phase = distance.phase2 < 0 ? (distance.phase1 < 0 ? "" : "phase-2 ") : "phase-1 ";
  return `no ${phase}quorum, ${-min} must recover`;
}

/**
 * The remaining fault tolerance of each phase: how many more responsive nodes, chosen adversarially, may fail with a
 * quorum still left. If there is no quorum now, it is minus the smallest number of nodes that must recover.
 *
 * Without a phase-2 quorum nothing can be decided. Without a phase-1 quorum the current leader can continue, but no
 * successor can be elected.
 */
export interface QuorumDistance {
  readonly phase1: number;
  readonly phase2: number;
}

/** The largest number of acceptors whose subsets are enumerated. */
const maxAcceptors = 16;

/**
 * Computes the exact distance, by subtraction for size-based quorums and otherwise by enumerating subsets.
 * @throws RangeError if there are more than 16 acceptors and the quorums are not size-based.
 */
export function distanceFromQuorum(responsive: NodeSet, quorums: QuorumSystem): QuorumDistance {
  const { acceptors, sizes, name } = quorums;
  const answering = acceptors.filter((node) => responsive.includes(node));
  if (sizes !== undefined) {
    return { phase1: answering.length - sizes.phase1, phase2: answering.length - sizes.phase2 };
  }
  if (acceptors.length > maxAcceptors) {
    throw new RangeError(
      `The distance from a quorum can be computed only for size-based quorums or for at most ${maxAcceptors} acceptors; ` +
        `"${name}" has ${acceptors.length} acceptors.`,
    );
  }
  const silent = acceptors.filter((node) => !responsive.includes(node));
  const distance = (isQuorum: (members: NodeSet) => boolean): number =>
    isQuorum(answering) ? spare(answering, isQuorum) : -missing(answering, silent, isQuorum);
  return {
    phase1: distance((members) => quorums.isPhase1Quorum(members)),
    phase2: distance((members) => quorums.isPhase2Quorum(members)),
  };
}

/** One less than the smallest number of failures that leaves no quorum. */
function spare(answering: NodeSet, isQuorum: (members: NodeSet) => boolean): number {
  for (let lost = 1; lost <= answering.length; lost++) {
    for (const rest of subsetsOfSize(answering, answering.length - lost))
      if (!isQuorum(rest)) return lost - 1;
  }
  return answering.length;
}

/** The smallest number of recoveries that restores a quorum. */
function missing(answering: NodeSet, silent: NodeSet, isQuorum: (members: NodeSet) => boolean): number {
  for (let back = 1; back < silent.length; back++) {
    for (const returned of subsetsOfSize(silent, back)) {
      if (isQuorum([...answering, ...returned].sort((a, b) => a - b))) return back;
    }
  }
  return silent.length;
}

/**
 * The ground truth for an alarm: a period in which a rule was violated for a node, computed from the faults in the
 * trace.
 */
export interface ActualBreach extends Breaches {
  readonly observer: NodeId;
  readonly from: Time;
  /** Null if it lasted to the end. */
  readonly to: Time | null;
}

/**
 * Finds the periods in which the set of nodes that an observer could actually reach violated the rule. Observers that
 * are down or paused are ignored.
 * @param observers the nodes to consider; by default all.
 */
export function actualBreaches<V extends ProtocolTypes>(
  { events, names }: Trace<V>,
  rule: AlarmRule,
  observers: readonly NodeId[] = names.map((_, node) => node),
): readonly ActualBreach[] {
  const world = new Reachability(names.length);
  const open = new Map<NodeId, ActualBreach>();
  const breaches: ActualBreach[] = [];
  for (const event of events) {
    if (!world.apply(event)) continue;
    const { at } = event;
    for (const observer of observers) {
      const finding = world.isAwake(observer) ? rule.finding(world.reachedFrom(observer)) : null;
      const breach = open.get(observer);
      if (finding !== null) {
        const begins = { observer, from: at, to: null, ...firstBreach(finding, at) };
        open.set(observer, breach === undefined ? begins : withBreach(breach, finding, at));
      } else if (breach !== undefined) {
        open.delete(observer);
        breaches.push({ ...breach, to: at });
      }
    }
  }
  const lasting = breaches.concat([...open.values()]).filter(({ from, to }) => from !== to);
  return lasting.sort((a, b) => a.from - b.from || a.observer - b.observer);
}

/** Which nodes can communicate. */
class Reachability {
  readonly #down = new Set<NodeId>();
  readonly #paused = new Set<NodeId>();
  readonly #partitions = new Partitions();
  readonly #allNodes: readonly NodeId[];

  constructor(nodes: number) {
    this.#allNodes = Array.from({ length: nodes }, (_, node) => node);
  }

  /** Applies an event and returns whether reachability may have changed. */
  apply<V extends ProtocolTypes>(event: TraceEvent<V>): boolean {
    switch (event.kind) {
      case "start":
        return this.#down.delete(event.node);
      case "crash":
        this.#down.add(event.node);
        this.#paused.delete(event.node);
        return true;
      case "pause":
        this.#paused.add(event.node);
        return true;
      case "resume":
        return this.#paused.delete(event.node);
      case "partition":
      case "cut":
      case "heal":
        this.#partitions.apply(event);
        return true;
      default:
        return false;
    }
  }

  isAwake(node: NodeId): boolean {
    return !this.#down.has(node) && !this.#paused.has(node);
  }

  reachedFrom(observer: NodeId): NodeSet {
    const partitions = this.#partitions;
    return this.#allNodes.filter(
      (node) =>
        node === observer ||
        (this.isAwake(node) &&
          !partitions.isBlocked(observer, node) &&
          !partitions.isBlocked(node, observer)),
    );
  }
}

/** A breach with the time at which it was detected. */
export interface TimedBreach extends RuleBreach {
  readonly at: Time;
}

/** The history of a breach: a finding for its start and for each later change, and the worst severity among them. */
export interface Breaches {
  readonly findings: readonly TimedBreach[];
  readonly worst: RuleBreach["severity"];
}

export function firstBreach(finding: RuleBreach, at: Time): Breaches {
  return { findings: [{ ...finding, at }], worst: finding.severity };
}

/** Adds a breach if it differs from the last one. */
export function withBreach<F extends Breaches>(known: F, finding: RuleBreach, at: Time): F {
  if (known.findings.at(-1)?.words === finding.words) return known;
  const worst = known.worst === "error" ? "error" : finding.severity;
  return { ...known, worst, findings: [...known.findings, { ...finding, at }] };
}
