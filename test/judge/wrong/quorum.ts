import { reference } from "../../../src/judge/exercises/quorum/mutants.ts";
import type { QuorumModule } from "../../../src/judge/exercises/quorum/port.ts";
import type { WrongTry } from "./tries.ts";

const majoritySize = (count: number): number => Math.ceil(count / 2);

export const tries: readonly WrongTry<QuorumModule>[] = [
  {
    name: "rounds the half up, and computes the crashes from it",
    module: { ...reference, majoritySize, crashesTolerated: (count) => count - majoritySize(count) },
    causes: ["any two majorities intersect", "the tolerated crashes leave a majority"],
  },
  {
    name: "tolerates half of the nodes",
    module: { ...reference, crashesTolerated: (count) => Math.floor(count / 2) },
    causes: ["the tolerated crashes leave a majority"],
  },
  {
    name: "lets groups meet that only fit beside each other",
    module: { ...reference, mustMeet: (first, second, count) => first + second >= count },
    causes: ["recognises sizes whose quorums can be disjoint"],
  },
  {
    name: "compares only the first quorums of both lists",
    module: {
      ...reference,
      findDisjoint: (phase1, phase2) => {
        const [first = [], second = []] = [phase1[0], phase2[0]];
        return first.some((node) => second.includes(node)) ? null : { phase1: first, phase2: second };
      },
    },
    causes: ["finds two disjoint quorums", "returns null if there is no disjoint pair"],
  },
];
