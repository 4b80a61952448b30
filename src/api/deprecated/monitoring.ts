import type { QuorumSystem } from "../../protocols/core/index.ts";
import {
  DurationHistogram,
  type Distribution,
  distanceFromQuorum,
  shareResponsive,
  type QuorumDistance,
} from "../../engine/monitoring/index.ts";

/** Merges the distributions of several runs, or of several parts of one. */
export function mergeDistributions(parts: Iterable<Distribution>): Distribution {
  const histogram = new DurationHistogram();
  for (const { buckets } of parts) {
    for (const { upTo, count } of buckets) histogram.record(upTo, count);
  }
  return histogram.distribution();
}

/** A comparison of the two rules for a given number of responsive nodes. */
export interface RuleRow {
  readonly responsive: number;
  readonly shareAlarms: boolean;
  readonly distance: QuorumDistance;
  /** The accuracy of the percentage rule: `cries wolf` is a false alarm, and `sleeps` is a missed one. */
  readonly share: "right" | "cries wolf" | "sleeps";
}

/**
 * Compares the percentage rule with the distance from a quorum, as the acceptors fail one by one from the last to the
 * first.
 */
export function compareRules(quorums: QuorumSystem, percent = 60): readonly RuleRow[] {
  const { acceptors } = quorums;
  const rule = shareResponsive(quorums, percent);
  return Array.from({ length: acceptors.length + 1 }, (_, silent) => {
    const responsive = acceptors.slice(0, acceptors.length - silent);
    const distance = distanceFromQuorum(responsive, quorums);
    const shareAlarms = rule.finding(responsive) !== null;
    const isAtRisk = Math.min(distance.phase1, distance.phase2) <= 0;
    const share = shareAlarms === isAtRisk ? "right" : shareAlarms ? "cries wolf" : "sleeps";
    return { responsive: responsive.length, shareAlarms, distance, share };
  });
}
