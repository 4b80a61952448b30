import type { FastQuorums, Pick, Report, Round } from "paxoslab/protocols/fast-paxos";

/**
 * Observation O4. In the best case for the value, every acceptor that has not answered voted for it. An acceptor that has answered
 * with anything else is lost to it, because it has promised not to vote in that round any more.
 */
export function mayBeChosen<V>(
  vote: Report<V>,
  reports: readonly Report<V>[],
  quorums: FastQuorums,
): boolean {
  const heard = reports.flatMap(({ nodes }) => nodes);
  const unheard = quorums.acceptors.filter((node) => !heard.includes(node));
  return quorums.isFastQuorum([...vote.nodes, ...unheard]);
}

/**
 * Figure 2. Only the votes of the highest round k matter: if a value may have been chosen before k, they are all for that value.
 * This is why a single value is picked even if it fails O4. Several values mean that the coordinator of k was free, so nothing was
 * chosen earlier. At most one of them satisfies O4, because two fast quorums and this phase-1 quorum share an acceptor.
 */
export function pick<V>(
  reports: readonly Report<V>[],
  quorums: FastQuorums,
  _isFast: (round: Round) => boolean,
): Pick<V> {
  const highest = Math.max(...reports.map(({ vrnd }) => vrnd));
  if (highest === 0) return { kind: "free" };
  const votes = reports.filter(({ vrnd }) => vrnd === highest);
  const picked = votes.length === 1 ? votes[0] : votes.find((vote) => mayBeChosen(vote, reports, quorums));
  return picked === undefined ? { kind: "free" } : { kind: "value", value: picked.vval as V };
}

/** The rule in the form in which lesson 08 plugs it into the protocol. */
export function recoveryRules() {
  return { pick };
}
