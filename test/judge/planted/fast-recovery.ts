import { variationsOf } from "../../../src/judge/core/exercise.ts";
import {
  reference,
  judging,
  unheard,
  picking,
  inHighest,
  amongVotes,
  type Votes,
} from "../../../src/judge/exercises/fast-recovery/mutants.ts";
import type { Report } from "../../../src/protocols/fast-paxos/index.ts";
import type { FastRecoveryModule } from "../../../src/judge/exercises/fast-recovery/port.ts";

/** Figure 2 with only some of the votes of the highest round. */
const seeing = (seen: (votes: Votes) => Votes): Partial<FastRecoveryModule> => ({
  pick(reports, quorums) {
    const votes = inHighest(reports);
    return amongVotes(votes.length < 2 ? votes : seen(votes), (vote) =>
      reference.mayBeChosen(vote, reports, quorums),
    );
  },
});

export const planted = variationsOf(reference, {
  "considers only the first two values": seeing((votes) => votes.slice(0, 2)),
  "considers only the first three values": seeing((votes) => votes.slice(0, 3)),
  "keeps the acceptors that have answered in a 32-bit mask": judging(({ nodes }, reports, quorums) => {
    const heard = reports.flatMap((report) => report.nodes).reduce((mask, node) => mask | (1 << node), 0);
    const unheard = quorums.acceptors.filter((node) => (heard & (1 << node)) === 0);
    return quorums.isFastQuorum([...nodes, ...unheard]);
  }),
});

export const contrived = variationsOf(reference, {
  "picks the value with the fewest votes": picking(
    (votes) => votes.toSorted((a, b) => a.nodes.length - b.nodes.length)[0],
  ),
  "considers only the first and the last value": seeing((votes) => [votes[0]!, votes.at(-1)!]),
  "always picks a value of its own": { pick: () => ({ kind: "value", value: "roads" }) },
  "uses the votes of the lowest round": {
    pick: (reports, quorums, isFast) => {
      const voted = reports.filter(({ vrnd }) => vrnd > 0);
      const lowest = Math.min(...voted.map(({ vrnd }) => vrnd));
      const others = reports.map((report) =>
        report.vrnd === lowest ? report : { ...report, vrnd: 0, vval: null },
      );
      return reference.pick(others, quorums, isFast);
    },
  },
  "empties the list of reports": {
    pick: (reports, quorums, isFast) => {
      const picked = reference.pick(reports, quorums, isFast);
      (reports as Report<string>[]).length = 0;
      return picked;
    },
  },
  "allows for only one acceptor that has not answered": judging(({ nodes }, reports, quorums) =>
    quorums.isFastQuorum([...nodes, ...unheard(reports, quorums).slice(0, 1)]),
  ),
  "picks the value that comes first in the alphabet": picking((votes) =>
    votes.toSorted((a, b) => (a.vval! < b.vval! ? -1 : 1)).at(0),
  ),
});
