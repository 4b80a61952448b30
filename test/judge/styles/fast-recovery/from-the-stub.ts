// A model-made solution that changes only the unfinished part of the stub.
import { sameData } from "paxoslab/core";
import type { FastQuorums, Pick, Report, Round } from "paxoslab/protocols/fast-paxos";

/**
 * Whether the value of this vote may have been chosen in its fast round, or may still be. The reports come from a phase 1 quorum,
 * and nothing is known about the other acceptors.
 */
export function mayBeChosen<V>(
  vote: Report<V>,
  reports: readonly Report<V>[],
  quorums: FastQuorums,
): boolean {
  const against = reports
    .filter((r) => r.vrnd !== vote.vrnd || !sameData(r.vval, vote.vval))
    .flatMap((r) => r.nodes);
  return quorums.isFastQuorum(quorums.acceptors.filter((a) => !against.includes(a)));
}

/** The value-selection rule. A report has the round `vrnd`, the value `vval`, and the `nodes` whose last vote that is. */
export function pick<V>(
  reports: readonly Report<V>[],
  quorums: FastQuorums,
  _isFast: (round: Round) => boolean,
): Pick<V> {
  const highest = Math.max(...reports.map(({ vrnd }) => vrnd));
  const top = reports.filter(({ vrnd }) => vrnd === highest);
  const vote = top.every((r) => sameData(r.vval, top[0]!.vval))
    ? top[0]
    : top.find((r) => mayBeChosen(r, reports, quorums));
  return vote === undefined || highest === 0 ? { kind: "free" } : { kind: "value", value: vote.vval as V };
}

// The rest of this file is complete.

/** Your rule in the form in which lesson 08 plugs it into the protocol. */
export function recoveryRules() {
  return { pick };
}
