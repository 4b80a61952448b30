import type { FastQuorums, Pick, Report, Round } from "paxoslab/protocols/fast-paxos";

/**
 * Whether the value of this vote may have been chosen in its fast round, or may still be. The reports come from a phase 1 quorum,
 * and nothing is known about the other acceptors.
 */
export function mayBeChosen<V>(
  vote: Report<V>,
  _reports: readonly Report<V>[],
  quorums: FastQuorums,
): boolean {
  // TODO: This considers only the votes that the coordinator has seen.
  return quorums.isFastQuorum(vote.nodes);
}

/** The value-selection rule. A report has the round `vrnd`, the value `vval`, and the `nodes` whose last vote that is. */
export function pick<V>(
  reports: readonly Report<V>[],
  _quorums: FastQuorums,
  _isFast: (round: Round) => boolean,
): Pick<V> {
  // TODO: This is the rule of classic Paxos, which assumes that a round has only one value.
  const highest = Math.max(...reports.map(({ vrnd }) => vrnd));
  const vote = reports.find(({ vrnd }) => vrnd === highest);
  return vote === undefined || highest === 0 ? { kind: "free" } : { kind: "value", value: vote.vval as V };
}

// The rest of this file is complete.

/** Your rule in the form in which lesson 08 plugs it into the protocol. */
export function recoveryRules() {
  return { pick };
}
