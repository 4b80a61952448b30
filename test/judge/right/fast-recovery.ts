import { variationsOf } from "../../../src/judge/core/exercise.ts";
import type { NodeSet } from "../../../src/protocols/core/index.ts";
import {
  reference,
  unheard,
  inHighest,
  asPick,
  amongVotes,
} from "../../../src/judge/exercises/fast-recovery/mutants.ts";

/** All groups among these acceptors. */
const groups = (among: NodeSet): readonly NodeSet[] =>
  among.reduce<readonly NodeSet[]>((all, node) => all.concat(all.map((group) => [...group, node])), [[]]);

/** Correct solutions that differ from the reference. */
export const variants = variationsOf(reference, {
  "picks the last vote where it is free": {
    pick: (reports, quorums, isFast) => {
      const picked = reference.pick(reports, quorums, isFast);
      return picked.kind === "free" ? asPick(inHighest(reports).at(-1)) : picked;
    },
  },
  "removes the acceptors that reported something else, in any order": {
    mayBeChosen: (vote, reports, quorums) => {
      const lost = reports.filter((other) => other !== vote).flatMap(({ nodes }) => nodes);
      return quorums.isFastQuorum(quorums.acceptors.filter((node) => !lost.includes(node)).toReversed());
    },
  },
  "goes through all quorums, as O4 is written": {
    mayBeChosen(vote, reports, quorums) {
      const heard = reports.flatMap(({ nodes }) => nodes);
      return groups(quorums.acceptors).some(
        (group) =>
          quorums.isFastQuorum(group) &&
          group.every((node) => !heard.includes(node) || vote.nodes.includes(node)),
      );
    },
  },
  "removes the acceptors with other votes, report by report": {
    mayBeChosen(vote, reports, quorums) {
      const left = new Set(quorums.acceptors);
      for (const { vrnd, vval, nodes } of reports) {
        if (vrnd === vote.vrnd && vval === vote.vval) continue;
        for (const node of nodes) left.delete(node);
      }
      return quorums.isFastQuorum([...left]);
    },
  },
  "looks first whether the votes that it sees are enough": {
    mayBeChosen: (vote, reports, quorums) =>
      quorums.isFastQuorum(vote.nodes) || reference.mayBeChosen(vote, reports, quorums),
  },
  "picks the value of an earlier round where it is free": {
    pick(reports, quorums, isFast) {
      const picked = reference.pick(reports, quorums, isFast);
      const highest = Math.max(...reports.map(({ vrnd }) => vrnd));
      const earlier = reports.filter(({ vrnd }) => vrnd < highest);
      return picked.kind === "free" && earlier.length > 0 ? asPick(inHighest(earlier)[0]) : picked;
    },
  },
  "picks the first reported value where it is free": {
    pick(reports, quorums, isFast) {
      const picked = reference.pick(reports, quorums, isFast);
      return picked.kind === "free" ? asPick(reports.find(({ vval }) => vval !== null)) : picked;
    },
  },
  "tries the values with the most votes first": {
    pick(reports, quorums) {
      const votes = inHighest(reports).toSorted((a, b) => b.nodes.length - a.nodes.length);
      return amongVotes(votes, (vote) => reference.mayBeChosen(vote, reports, quorums));
    },
  },
  "sorts the reports by their rounds, and goes down": {
    pick(reports, quorums, isFast) {
      const [first, ...others] = reports.toSorted((a, b) => b.vrnd - a.vrnd);
      if (first === undefined || first.vrnd === 0) return { kind: "free" };
      if (!isFast(first.vrnd) || others[0]?.vrnd !== first.vrnd) return { kind: "value", value: first.vval! };
      for (const vote of [first, ...others]) {
        if (vote.vrnd < first.vrnd) break;
        if (reference.mayBeChosen(vote, reports, quorums)) return { kind: "value", value: vote.vval! };
      }
      return { kind: "free" };
    },
  },
  "removes the values that fail O4, and takes what is left": {
    pick(reports, quorums, isFast) {
      const votes = inHighest(reports);
      const left = votes.filter((vote) => reference.mayBeChosen(vote, reports, quorums));
      const isClassic = votes[0] !== undefined && !isFast(votes[0].vrnd);
      return asPick(isClassic || votes.length === 1 ? votes[0] : left.at(-1));
    },
  },
  // Two values may then seem possible, but never if one of them satisfies O4: otherwise two fast quorums and this phase-1 quorum
  // would have no common acceptor.
  "treats acceptors with older votes as silent when it picks": {
    pick(reports, quorums, isFast) {
      const votes = inHighest(reports);
      return votes.length === 0 ? { kind: "free" } : reference.pick(votes, quorums, isFast);
    },
  },
  "says why it picks what it picks": {
    pick(reports, quorums, isFast) {
      const picked = reference.pick(reports, quorums, isFast);
      return { ...picked, heard: reports.length, missing: unheard(reports, quorums) };
    },
  },
  "gives a free pick no value": {
    pick(reports, quorums, isFast) {
      const picked = reference.pick(reports, quorums, isFast);
      return picked.kind === "free" ? Object.assign(picked, { value: null }) : picked;
    },
  },
});
