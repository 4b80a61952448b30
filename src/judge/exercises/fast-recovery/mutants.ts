import {
  reportersIn,
  type FastQuorums,
  type Pick as Picked,
  type Report,
} from "../../../protocols/fast-paxos/index.ts";
import type { NodeSet } from "../../../protocols/core/index.ts";
import { variationsOf, inPlaceOf } from "../../core/exercise.ts";
import type { FastRecoveryModule } from "./port.ts";

export type Votes = readonly Report<string>[];

export const reference: FastRecoveryModule = {
  mayBeChosen: (vote, reports, quorums) =>
    quorums.isFastQuorum([...vote.nodes, ...unheard(reports, quorums)].sort((a, b) => a - b)),
  pick: (reports, quorums) =>
    amongVotes(inHighest(reports), (vote) => reference.mayBeChosen(vote, reports, quorums)),
};

/** Figure 2, given the votes of the highest round: O4 matters only if they are for several values. */
export const amongVotes = (votes: Votes, satisfiesO4: (vote: Report<string>) => boolean): Picked<string> =>
  asPick(votes.length === 1 ? votes[0] : votes.find(satisfiesO4));

export function unheard(reports: Votes, { acceptors }: Pick<FastQuorums, "acceptors">): NodeSet {
  const heard = reportersIn(reports);
  return acceptors.filter((node) => !heard.includes(node));
}

/** The votes of the highest round with a vote. */
export function inHighest(reports: Votes): Votes {
  const highest = Math.max(...reports.map(({ vrnd }) => vrnd));
  return highest === 0 ? [] : reports.filter(({ vrnd }) => vrnd === highest);
}

export const asPick = (vote: Report<string> | undefined): Picked<string> =>
  vote === undefined ? { kind: "free" } : { kind: "value", value: vote.vval! };

/** Builds a solution whose `pick` uses `choose` to select among the votes of the highest round. */
export const picking = (
  choose: (votes: Votes, reports: Votes, quorums: FastQuorums) => Report<string> | undefined,
): Partial<FastRecoveryModule> => ({
  pick: (reports, quorums) => asPick(choose(inHighest(reports), reports, quorums)),
});

/** Builds a solution that uses this test in place of O4, both as `mayBeChosen` and inside `pick`. */
export const judging = (mayBeChosen: FastRecoveryModule["mayBeChosen"]): Partial<FastRecoveryModule> => ({
  mayBeChosen,
  pick: (reports, quorums) => amongVotes(inHighest(reports), (vote) => mayBeChosen(vote, reports, quorums)),
});

/** Wrong ideas about recovery, the most common ones first. */
export const mutants = variationsOf(reference, {
  "picks the first vote of the highest round": picking((votes) => votes[0]),
  "picks the last vote of the highest round": picking((votes) => votes.at(-1)),
  "picks the value with the most votes": picking(
    (votes) => votes.toSorted((a, b) => b.nodes.length - a.nodes.length)[0],
  ),
  "picks a value only if the reported votes alone are a fast quorum": picking((votes, _, quorums) =>
    votes.find(({ nodes }) => quorums.isFastQuorum(nodes)),
  ),
  "is free after every collision": picking((votes) => (votes.length === 1 ? votes[0] : undefined)),
  "applies the test to classic rounds too": picking((votes, reports, quorums) =>
    votes.find((vote) => reference.mayBeChosen(vote, reports, quorums)),
  ),
  "picks a value only if a majority of the answers reports it": picking((votes, reports) => {
    const heard = reports.flatMap(({ nodes }) => nodes).length;
    return votes.find(({ nodes }) => 2 * nodes.length > heard);
  }),
  "treats the empty string as no value": {
    pick(reports, quorums, isFast) {
      const picked = reference.pick(reports, quorums, isFast);
      return picked.kind === "value" && !picked.value ? { kind: "free" } : picked;
    },
  },
  "assumes that the acceptors are numbered from 0": judging(({ nodes }, reports, quorums) => {
    const heard = reports.flatMap((report) => report.nodes);
    const unheard = quorums.acceptors.map((_, nth) => nth).filter((node) => !heard.includes(node));
    return quorums.isFastQuorum([...nodes, ...unheard]);
  }),
  ...inPlaceOf("pick", {
    "applies the test to a fast round even if it has votes for only one value": (reports, quorums, isFast) =>
      asPick(
        inHighest(reports).find(
          (vote) => !isFast(vote.vrnd) || reference.mayBeChosen(vote, reports, quorums),
        ),
      ),
    "is always free": () => ({ kind: "free" }),
    "treats the votes of all rounds alike": (reports, quorums, isFast) => {
      const voted = reports.filter(({ vrnd }) => vrnd > 0);
      const best = voted.find((vote) => reference.mayBeChosen(vote, reports, quorums)) ?? voted[0];
      return isFast(1) ? asPick(best) : { kind: "free" };
    },
    "mixes up fast and classic rounds": (reports, quorums, isFast) =>
      asPick(
        inHighest(reports).find((vote) => isFast(vote.vrnd) || reference.mayBeChosen(vote, reports, quorums)),
      ),
    "picks the null value of acceptors that never voted": (reports, quorums, isFast) => {
      const picked = reference.pick(reports, quorums, isFast);
      return picked.kind === "free" ? asPick(reports[0]) : picked;
    },
  }),
  "ignores the acceptors that have not answered": judging(({ nodes }, _, quorums) =>
    quorums.isFastQuorum(nodes),
  ),
  "counts only the acceptors that have not answered": judging((_, reports, quorums) =>
    quorums.isFastQuorum(unheard(reports, quorums)),
  ),
  "expects votes from acceptors that have answered without a vote in that round": judging(
    (vote, reports, quorums) =>
      quorums.isFastQuorum(
        quorums.acceptors.filter(
          (node) =>
            !reports.some(
              (other) => other.vrnd === vote.vrnd && other !== vote && other.nodes.includes(node),
            ),
        ),
      ),
  ),
  "assumes that any acceptor may still vote for any value": judging((_, __, quorums) =>
    quorums.isFastQuorum(quorums.acceptors),
  ),
  "assumes that a fast quorum is three quarters of the acceptors": judging(({ nodes }, reports, quorums) => {
    const max = nodes.length + unheard(reports, quorums).length;
    return max >= Math.ceil((3 * quorums.acceptors.length) / 4);
  }),
  "uses classic quorums in the test": judging(({ nodes }, reports, quorums) =>
    quorums.isClassicQuorum([...nodes, ...unheard(reports, quorums)]),
  ),
  "adds up the votes for a value across rounds": judging((vote, reports, quorums) => {
    const alike = reports.filter(({ vval }) => vval === vote.vval).flatMap(({ nodes }) => nodes);
    return quorums.isFastQuorum([...alike, ...unheard(reports, quorums)]);
  }),
  "uses phase-1 quorums in the test": judging(({ nodes }, reports, quorums) =>
    quorums.isPhase1Quorum([...nodes, ...unheard(reports, quorums)]),
  ),
  "also requires a majority of the answers in the test": judging((vote, reports, quorums) => {
    const others = reports.filter((other) => other !== vote).flatMap(({ nodes }) => nodes);
    return vote.nodes.length > others.length && reference.mayBeChosen(vote, reports, quorums);
  }),
  ...inPlaceOf("pick", {
    "is free as soon as one acceptor has not voted": (reports, quorums, isFast) =>
      reports.some(({ vrnd }) => vrnd === 0) ? { kind: "free" } : reference.pick(reports, quorums, isFast),
    "assumes that the first report has the highest round": (reports, quorums, isFast) =>
      reference.pick(
        reports.filter(({ vrnd }) => vrnd <= reports[0]!.vrnd),
        quorums,
        isFast,
      ),
    "sorts rounds as strings, so that 10 comes before 9": (reports, quorums) => {
      const highest = reports
        .map(({ vrnd }) => String(vrnd))
        .toSorted()
        .at(-1);
      const votes = reports.filter(({ vrnd }) => vrnd > 0 && String(vrnd) === highest);
      return amongVotes(votes, (vote) => reference.mayBeChosen(vote, reports, quorums));
    },
    "ignores the votes of classic rounds": (reports, quorums, isFast) => {
      const fast = reports.filter(({ vrnd }) => isFast(vrnd));
      return amongVotes(inHighest(fast), (vote) => reference.mayBeChosen(vote, reports, quorums));
    },
  }),
});
