import type { Ballot } from "../../../src/protocols/core/index.ts";
import { reference } from "../../../src/judge/exercises/ballots/mutants.ts";
import type { BallotsModule } from "../../../src/judge/exercises/ballots/port.ts";
import type { WrongTry } from "./tries.ts";

export const tries: readonly WrongTry<BallotsModule>[] = [
  {
    name: "is higher if one of the two numbers is",
    module: {
      ...reference,
      compareBallots: (a, b) =>
        a.round > b.round || a.node > b.node ? 1 : a.round < b.round || a.node < b.node ? -1 : 0,
    },
    causes: ["orders ballots by round first, as numbers"],
  },
  {
    name: "compares strings, and parses with split",
    module: {
      ...reference,
      compareBallots: (a, b) => `${a.round}_${a.node}`.localeCompare(`${b.round}_${b.node}`),
      parseBallot(text) {
        const [round = NaN, node = NaN] = text.split("_").map(Number);
        return { round, node };
      },
    },
    causes: [
      "orders ballots by round first, as numbers",
      "orders the ballots of one round by node",
      "parses valid strings, and rejects all others",
    ],
  },
  {
    name: "raises the node instead of the round",
    module: {
      ...reference,
      nextBallot: (self, seen) =>
        seen === null ? { round: 1, node: self } : { round: seen.round, node: seen.node + 1 },
    },
    causes: ["puts the node's own id into its ballots"],
  },
  {
    name: "stays in the round if its own id is higher or equal",
    module: {
      ...reference,
      nextBallot: (self, seen) => {
        if (seen === null) return { round: 1, node: self };
        return { round: self >= seen.node ? seen.round : seen.round + 1, node: self };
      },
    },
    causes: ["picks a ballot above the one that it has seen"],
  },
  {
    name: "forgets the nodes, and stays in the round that it has seen",
    module: {
      ...reference,
      compareBallots: (a, b) => a.round - b.round,
      nextBallot: (self, seen) => ({ round: seen?.round ?? 1, node: self }),
    },
    causes: ["orders the ballots of one round by node", "picks a ballot above the one that it has seen"],
  },
  {
    name: "answers whether it is higher, with true or false",
    module: { ...reference, compareBallots: ((a: Ballot, b: Ballot) => a.round > b.round) as never },
    causes: ["orders ballots by round first, as numbers"],
  },
];
