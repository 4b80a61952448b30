import type { FastQuorums, Pick, Report, Round } from "paxoslab/protocols/fast-paxos";

/**
 * Observation O4: whether the value of this vote may have been chosen in its fast round, or may still be. The reports come from a
 * phase-1 quorum, and nothing is known about the other acceptors.
 */
export function mayBeChosen<V>(
  vote: Report<V>,
  _reports: readonly Report<V>[],
  quorums: FastQuorums,
): boolean {
  // TODO: the acceptors that have not answered may have voted for it too.
  return quorums.isFastQuorum(vote.nodes);
}

/** Figure 2: which value a coordinator may propose in a new round after these reports. */
export function pick<V>(
  reports: readonly Report<V>[],
  _quorums: FastQuorums,
  _isFast: (round: Round) => boolean,
): Pick<V> {
  // TODO: this is correct after a classic round. After a fast one, the highest round may have votes for several values.
  const highest = Math.max(...reports.map(({ vrnd }) => vrnd));
  const vote = reports.find(({ vrnd }) => vrnd === highest);
  return vote === undefined || highest === 0 ? { kind: "free" } : { kind: "value", value: vote.vval as V };
}

/** Your rule in the form in which lesson 08 plugs it into the protocol. */
export function recoveryRules() {
  return { pick };
}
