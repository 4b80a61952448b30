import { array, boolean, nullable, number, object } from "valibot";
import { exerciseWithPort } from "../../core/exercise.ts";
import { allOf } from "../../core/generated.ts";
import { nodeIds } from "../../core/shapes.ts";
import { fourAcceptors, gaps, grids, outages, tolerance } from "./lists.ts";
import { mutants } from "./mutants.ts";
import { port, type Sizes } from "./port.ts";
import { smallestPhase2, targets, threeAcceptors, verdicts } from "./sizes.ts";

const inQuorums = { none: "It is findDisjoint of the exercise “Quorums”, which has a hint." };

/** Simple quorums and grid quorums (Howard, Malkhi and Spiegelman, *Flexible Paxos*, 2016). */
export const exercise = exerciseWithPort(port, {
  harm: "two different values are chosen",
  answers: {
    areSafe: boolean(),
    smallestPhase2: number(),
    findGap: nullable(object({ phase1: nodeIds, phase2: nodeIds })),
    grid: object({ phase1: array(nodeIds), phase2: array(nodeIds) }),
    isAvailable: boolean(),
    tolerates: number(),
    cheapest: nullable(object({ phase1: number(), phase2: number() })),
  },
  points: 20,
  cases: [
    {
      name: "recognises unsafe sizes",
      points: 2,
      needs: ["recognises safe sizes, whether"],
      hint: 1,
      why: "A new leader that asks one of these quorums never hears what the other has chosen, and may propose something else.",
      run: verdicts("unsafe"),
    },
    {
      name: "recognises safe sizes, whether or not they are majorities",
      points: 1,
      needs: ["recognises unsafe sizes"],
      hint: 1,
      why: "Only quorums of different phases have to intersect: among 227 acceptors, 28 are enough in phase 2 if phase 1 asks 200.",
      run: verdicts("safe"),
    },
    {
      name: "computes the smallest safe phase-2 quorum",
      points: 2,
      hint: 1,
      why: "With one acceptor too few, two values can be chosen. With one too many, every command waits for a reply that it does not need.",
      run: smallestPhase2("smallest"),
    },
    {
      name: "finds a phase-1 and a phase-2 quorum that are disjoint",
      points: 2,
      hint: inQuorums,
      why: "One disjoint pair is enough to break Paxos, because a leader that asks one quorum never hears what the other has chosen.",
      run: gaps("gap"),
    },
    {
      name: "returns null if each phase-1 quorum intersects each phase-2 quorum",
      points: 1,
      needs: ["finds a phase-1 and a phase-2"],
      hint: inQuorums,
      why: "A false alarm rules out a safe system. All that Paxos needs is that each phase-1 quorum intersects each phase-2 quorum.",
      run: gaps("no gap"),
    },
    {
      name: "builds the quorums of a grid from its rows and columns",
      points: 1,
      hint: 2,
      why: "A grid is safe because each row crosses each column, so all nodes must agree on where each acceptor is in it.",
      run: grids("grid"),
    },
    {
      name: "tells whether a quorum is still available",
      points: 2,
      hint: 2,
      why: "A phase needs a reply from every member of one quorum, and it does not matter what has happened to the others.",
      run: outages("goes on"),
    },
    {
      name: "computes how many crashes are tolerated in the worst case",
      points: 2,
      hint: 2,
      why: "Nobody gets to pick which acceptors crash, so the smallest set that blocks all quorums determines what you can guarantee.",
      run: tolerance("tolerates"),
    },
    {
      name: "finds the sizes with the smallest phase 2, and then the smallest phase 1",
      points: 2,
      hint: 3,
      why: "Every command waits for phase 2, so it should be as small as safety allows, while phase 1 must still succeed with `takeover` acceptors down.",
      run: targets("feasible"),
    },
    {
      name: "returns null if no sizes reach the target",
      points: 1,
      needs: ["finds the sizes with the smallest"],
      hint: 3,
      why: "If you promise more fault tolerance than safe quorums can give, the users find out during the worst outage.",
      run: targets("infeasible"),
    },
    {
      name: "three acceptors with your sizes choose a value, and never two",
      points: 0,
      isRun: true,
      why: "Whatever the size of phase 1, Paxos must be able to choose a value, and must never choose a second one.",
      run: allOf(threeAcceptors(1), threeAcceptors(3)),
    },
    {
      name: "four acceptors in your grid choose a value, and never two",
      points: 0,
      isRun: true,
      why: "In a grid, two of the four acceptors are enough for each phase, although they are not a majority.",
      run: fourAcceptors,
    },
  ],
  mutants,
  lessonFunctions: {
    cheapest: {
      parameters: 3,
      build: (cheapest: (count: number, steady: number, takeover: number) => Sizes | null) => ({
        cheapest: (count, { steady, takeover }) => cheapest(count, steady, takeover),
      }),
    },
  },
});
