import { boolean, literal, nullable, number, object, variant } from "valibot";
import { exerciseWithPort } from "../../core/exercise.ts";
import { allOf } from "../../core/generated.ts";
import { nodeIds } from "../../core/shapes.ts";
import { lists } from "./lists.ts";
import { mutants } from "./mutants.ts";
import { port } from "./port.ts";
import { smallestFast, threeAcceptors, verdicts } from "./sizes.ts";

/** The quorum requirement of Fast Paxos (Lamport, section 3), as relaxed by Howard, Charapko and Mortier (2021). */
export const exercise = exerciseWithPort(port, {
  harm: "two different values are chosen",
  answers: {
    smallestFast: number(),
    areSafe: boolean(),
    findGap: nullable(
      variant("kind", [
        object({ kind: literal("classic"), phase1: nodeIds, classic: nodeIds }),
        object({ kind: literal("fast"), phase1: nodeIds, first: nodeIds, second: nodeIds }),
      ]),
    ),
  },
  points: 13,
  cases: [
    {
      name: "any two fast quorums and a phase-1 quorum have a member in common",
      points: 2,
      needs: ["fast quorums are no larger than needed"],
      hint: 2,
      why: "Otherwise the replies in phase 1 can fit two different values, and the coordinator cannot tell which of them was chosen.",
      run: smallestFast("unsafe"),
    },
    {
      name: "fast quorums are no larger than needed",
      points: 1,
      needs: ["any two fast quorums"],
      hint: 2,
      why: "A fast round waits for the slowest member of its quorum. The more acceptors phase 1 asks, the fewer a fast round needs.",
      run: smallestFast("smallest"),
    },
    {
      name: "recognises unsafe sizes",
      points: 2,
      needs: ["recognises safe sizes"],
      hint: 1,
      why: "Phase 1 has to reveal whatever an earlier round has chosen, whether that round was classic or fast.",
      run: verdicts("unsafe"),
    },
    {
      name: "recognises safe sizes",
      points: 1,
      needs: ["recognises unsafe sizes"],
      hint: 1,
      why: "Only the two intersections in the contract are needed. Any further demand rules out smaller quorums that are safe.",
      run: verdicts("safe"),
    },
    {
      name: "finds a classic quorum that is disjoint from a phase-1 quorum",
      points: 1,
      needs: ["finds a fast quorum", "finds two fast quorums"],
      hint: 3,
      why: "A coordinator that asks this phase-1 quorum never hears what the classic quorum has chosen, and may propose something else.",
      run: lists("classic"),
    },
    {
      name: "finds a fast quorum that is disjoint from a phase-1 quorum",
      points: 1,
      hint: 3,
      why: "“Any two fast quorums” includes the same quorum twice. If phase 1 misses it entirely, nobody reports what it has chosen.",
      run: lists("one fast"),
    },
    {
      name: "finds two fast quorums that share no member of a phase-1 quorum",
      points: 2,
      hint: 3,
      why: "The coordinator then hears votes for the drains and for the pumps, and either value may have been chosen by a fast quorum.",
      run: lists("two fast"),
    },
    {
      name: "returns null if all quorums intersect as required",
      points: 1,
      needs: ["finds a fast quorum", "finds two fast quorums"],
      hint: 3,
      why: "A false alarm rules out a safe system. Only the two intersections in the contract are needed.",
      run: lists("no gap"),
    },
    {
      name: "three acceptors with your fast quorums choose a value, and never two",
      points: 0,
      isRun: true,
      why: "A fast round must be able to choose a value, and the classic round after it must never choose another one.",
      run: allOf(threeAcceptors(2), threeAcceptors(3)),
    },
  ],
  mutants,
});
