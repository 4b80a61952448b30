import { nullable, number, string } from "valibot";
import { exerciseWithPort, exportedAs } from "../../core/exercise.ts";
import { nodeIds } from "../../core/shapes.ts";
import { splits, stalls } from "./lists.ts";
import { mutants, splitSchema } from "./mutants.ts";
import { port } from "./port.ts";
import { quorumSizes, tolerance, witnesses } from "./sizes.ts";
import { belief, support, vote } from "./votes.ts";

const inContract = { none: "The contract says all that is needed." };

/** Dissemination quorum systems (Malkhi and Reiter, *Byzantine Quorum Systems*, 1998). */
export const exercise = exerciseWithPort(port, {
  harm: "correct nodes believe conflicting digests, or a digest that no correct node has sent",
  answers: {
    maxFaults: number(),
    smallestQuorum: nullable(number()),
    smallestWeakQuorum: number(),
    findSplit: nullable(splitSchema),
    findStall: nullable(nodeIds),
    supporters: nodeIds,
    believed: nullable(string()),
  },
  points: 22,
  cases: [
    {
      name: "computes how many nodes may be faulty",
      points: 2,
      hint: 2,
      why: "Once a third of the nodes can be faulty, no quorum size is both consistent and available.",
      run: tolerance("faults"),
    },
    {
      name: "needs one more witness than there are faulty nodes",
      points: 1,
      hint: 1,
      why: "All faulty nodes can tell the same lie, but one further witness must be correct. Waiting for more than that only costs time.",
      run: witnesses("witnesses"),
    },
    {
      name: "any two quorums share a correct node",
      points: 2,
      needs: ["quorums are no larger than needed"],
      hint: 2,
      why: "If all their common members are faulty, one quorum can vote for the drains and the other for the pumps.",
      run: quorumSizes("consistent"),
    },
    {
      name: "quorums are no larger than needed",
      points: 1,
      needs: ["any two quorums share a correct node"],
      hint: 2,
      why: "A node waits for the slowest member of a quorum, and faulty nodes may never answer at all.",
      run: quorumSizes("smallest"),
    },
    {
      name: "returns no quorum size if too many nodes may be faulty",
      points: 1,
      needs: ["any two quorums share a correct node", "quorums are no larger than needed"],
      hint: 2,
      why: "With 3f nodes or fewer, a quorum that is large enough for consistency is too large for availability.",
      run: quorumSizes("none"),
    },
    {
      name: "finds two quorums whose common members can all be faulty",
      points: 2,
      hint: 1,
      why: "It is not enough that two quorums intersect, because a faulty node can vote one way in each of them.",
      run: splits("overlap"),
    },
    {
      name: "finds disjoint quorums, and a quorum that can be entirely faulty",
      points: 1,
      hint: 1,
      why: "Disjoint quorums can disagree without any lie, and a quorum of faulty nodes can back two digests on its own.",
      run: splits("degenerate"),
    },
    {
      name: "returns no split if the quorums are consistent",
      points: 1,
      needs: ["finds two quorums whose", "finds disjoint quorums, and a quorum"],
      hint: 1,
      why: "If any two quorums share more than f nodes, one of those is correct. A false alarm rules out a safe system.",
      run: splits("consistent"),
    },
    {
      name: "finds nodes whose silence blocks every quorum",
      points: 2,
      hint: 3,
      why: "A faulty node need not lie to do damage. If every quorum contains a silent node, nothing is ever decided.",
      run: stalls("stall"),
    },
    {
      name: "returns no stall if a quorum is always available",
      points: 1,
      needs: ["finds nodes whose silence blocks every quorum"],
      hint: 3,
      why: "If you see a danger that does not exist, you pay for machines that you do not need.",
      run: stalls("available"),
    },
    {
      name: "lists the supporters of a digest, each once and in order",
      points: 1,
      hint: inContract,
      why: "A vote counts once, and only for its own digest. Listing the senders in order gives all nodes the same result for the same votes.",
      run: support("supporters"),
    },
    {
      name: "believes a digest that enough different nodes support",
      points: 2,
      needs: ["believes no digest that too few nodes support"],
      hint: inContract,
      why: "Faulty nodes may vote first, or more often, but that must not keep a node from believing the others.",
      run: belief("enough"),
    },
    {
      name: "believes no digest that too few nodes support",
      points: 2,
      needs: ["believes a digest that enough"],
      hint: inContract,
      why: "A threshold protects you only if it counts different nodes that voted for the very same digest.",
      run: belief("too few"),
    },
    {
      name: "correct nodes never disagree, and silent nodes cannot block them",
      points: 0,
      isRun: true,
      why: "This is what Byzantine quorums are for: faulty nodes can neither split the correct ones nor stop them.",
      run: vote("vote"),
    },
  ],
  mutants,
  lessonFunctions: {
    mayLie: exportedAs("maxFaults"),
    smallestQuorum: {
      build: (smallestQuorum: (count: number, faults: number) => number) => ({
        smallestQuorum(count, faults) {
          const size = smallestQuorum(count, faults);
          // The lesson does not ask whether there is a quorum at all.
          return 3 * faults < count ? size : null;
        },
      }),
    },
  },
});
