import { array, boolean, nullable, number, object } from "valibot";
import { nodes, type NodeSet, type QuorumSystem, type Random } from "../../../../protocols/core/index.ts";
import { singleDecreePhrases } from "../../../../protocols/single-decree/index.ts";
import { separateRoles } from "../../../../protocols/single-decree/model.ts";
import { nodeIds } from "../../shapes.ts";
import { exerciseWithPort, type OldRun as Run, type Problem, type Finding } from "../../exercise.ts";
import { firstFinding, allOf, withRandomInputs, expected, likeReference } from "../../cases.ts";
import { modelCheck, searchUnlessLikeReference } from "../../model-check.ts";
import { bySize, drawSizes, noGap, oneGap, setText, isAmong, meet } from "../../quorums.ts";
import { show } from "../../sentences.ts";
import { mutants, reference } from "./mutants.ts";
import { port, type Sizes, type FlexibleQuorumModule, type Listed } from "./port.ts";
import { drawn, hasDisjoint, hasGap, outage, wish, toleranceQuorums, type Wish } from "./inputs.ts";

export const exercise = exerciseWithPort(port, {
  harm: "two plans can be chosen",
  answers: {
    areSafe: boolean(),
    leastPhase2: number(),
    findGap: nullable(object({ phase1: nodeIds, phase2: nodeIds })),
    grid: object({ phase1: array(nodeIds), phase2: array(nodeIds) }),
    goesOn: boolean(),
    tolerates: number(),
    cheapest: nullable(object({ phase1: number(), phase2: number() })),
  },
  cases: [
    // Which quorums intersect (Howard, Malkhi and Spiegelman, *Flexible Paxos*, 2016, section 2).
    {
      name: "no unsafe sizes are called safe",
      points: 2,
      hint: 1,
      why: "A new leader that asks one of these groups hears nothing of what the other has chosen, and may choose something else.",
      run: safe((random) => -random.pick([0, 0, 1, 2, 5])),
    },
    {
      name: "all safe sizes are called safe, majorities or not",
      points: 1,
      hint: 1,
      why: "Two quorums of the same phase need not meet. If you demand it, you never see that 28 votes of 227 can be enough.",
      run: safe((random) => random.pick([1, 1, 2, 3, 8])),
    },
    {
      name: "knows the smallest phase 2",
      points: 2,
      hint: 1,
      why: "Phase 2 runs for every payment. With one vote too few, two plans can be chosen. With one too many, every payment waits for it.",
      run: likeReference(reference, {
        inputs: (random, nth) =>
          nth === 0
            ? { count: 5, sizes: { phase1: 5, phase2: 1 } }
            : drawSizes(() => random.integer(-3, 3))(random, nth),
        times: 15,
        ask: (module, { count, sizes }) => module.leastPhase2(count, sizes.phase1),
        says: ({ count, sizes }, got, wanted) =>
          expected(`leastPhase2(${count}, ${sizes.phase1}):`, got, wanted),
      }),
    },
    {
      name: "finds a phase-1 and a phase-2 quorum without a common member",
      points: 2,
      hint: { none: "An earlier exercise is about it." },
      why: "One such pair is enough to do damage: the leader that asks one of them never hears what the other has chosen.",
      run: withRandomInputs<FlexibleQuorumModule, Listed>((random, nth) => {
        // Both phases have the same quorums.
        if (nth === 0) return { phase1: [[0], [1]], phase2: [[0], [1]] };
        if (nth < 10) return drawn(hasGap)(random, nth);
        const { phase1, others } = oneGap(random, nth);
        return { phase1, phase2: others };
      }, 15)((module, listed) => {
        const gap = module.findGap(listed);
        const { phase1, phase2 } = listed;
        const asked = `There are ${phase1.length} phase-1 and ${phase2.length} phase-2 quorums. findGap`;
        if (gap === null) {
          const missed = reference.findGap(listed)!;
          return `${asked} finds nothing; but the phase-1 quorum ${setText(missed.phase1)} and the phase-2 quorum ${setText(missed.phase2)} have no common member.`;
        }
        const named = `${asked} names ${setText(gap.phase1)} and ${setText(gap.phase2)}`;
        if (!isAmong(listed.phase1, gap.phase1) || !isAmong(listed.phase2, gap.phase2))
          return `${named}: it should be a quorum of each list.`;
        return meet(gap.phase1, gap.phase2)
          ? `${named}; but node ${gap.phase1.find((node) => gap.phase2.includes(node))} is in both.`
          : null;
      }),
    },
    {
      name: "finds nothing if every phase-1 quorum meets every phase-2 quorum",
      points: 1,
      hint: { none: "An earlier exercise is about it." },
      why: "Two rows of a grid have no common member, and neither do two columns. But every row meets every column, and that is enough.",
      run: allOf(findsNoGap("phase2"), findsNoGap("phase1")),
    },
    // Section 5: grids, and which crashes they tolerate.
    {
      name: "builds quorums from rows and columns",
      points: 1,
      hint: 2,
      why: "Phase 1 asks a row, and phase 2 a column. They have one common acceptor, and it knows both.",
      run: withRandomInputs<FlexibleQuorumModule, { readonly rows: number; readonly columns: number }>(
        (random, nth) =>
          nth === 9
            ? { rows: 9, columns: 13 }
            : { rows: random.integer(1, 5), columns: random.integer(1, 5) },
        10,
      )((module, { rows, columns }) => {
        const [got, wanted] = [module.grid(rows, columns), reference.grid(rows, columns)];
        const asked = `grid(${rows}, ${columns}):`;
        return (
          expected(`${asked} the number of phase-1 quorums:`, got.phase1.length, rows) ??
          expected(`${asked} the number of phase-2 quorums:`, got.phase2.length, columns) ??
          firstFinding([...wanted.phase1.entries()], ([nth, row]) =>
            expected(`${asked} phase1[${nth}]:`, got.phase1[nth], row),
          ) ??
          firstFinding([...wanted.phase2.entries()], ([nth, column]) =>
            expected(`${asked} phase2[${nth}]:`, got.phase2[nth], column),
          )
        );
      }),
    },
    {
      name: "knows whether a quorum is still complete",
      points: 2,
      hint: 2,
      why: "A part of a quorum decides nothing. One complete quorum is enough, whatever happened to the others.",
      run: allOf(knowsOutages(true), knowsOutages(false)),
    },
    {
      name: "knows how many acceptors may be down, whichever they are",
      points: 2,
      hint: 2,
      why: "In the best case, six of nine may be down. But only the worst case is a guarantee.",
      run: likeReference(reference, {
        inputs: toleranceQuorums,
        times: 25,
        ask: (module, quorums) => module.tolerates(quorums),
        says: (quorums, got, most) =>
          `With the quorums ${list(quorums)}, tolerates answers ${got}; ${most} may be down, whichever they are, and some ${most + 1} are fatal.`,
      }),
    },
    // Section 5.1: the cost of simple quorums.
    {
      name: "finds the sizes with the smallest phase 2, and then the smallest phase 1",
      points: 2,
      hint: 3,
      why: "There are many payments and few elections. But if phase 1 is larger than needed, a new leader may wait for nothing.",
      run: likeReference(reference, {
        inputs: wish(true),
        times: 20,
        ask: (module, { count, target }) => module.cheapest(count, target),
        says: (one, got, best) => `${asked(one)}: cheapest answers ${show(got)}; it should be ${show(best)}.`,
      }),
    },
    {
      name: "promises no sizes that are impossible",
      points: 1,
      hint: 3,
      why: "If you promise that more nodes may fail than is true, people find out during the worst failure.",
      run: likeReference(reference, {
        inputs: wish(false),
        times: 15,
        ask: (module, { count, target }) => module.cheapest(count, target),
        says: (one, got) => `${asked(one)}: cheapest answers ${show(got)}; there are no such sizes.`,
      }),
    },
    {
      name: "three wards with quorums of its sizes never choose two plans",
      points: 2,
      isRun: true,
      why: "The model checker tries every run with two leaders and a ballot for each.",
      run: (module) => besidePhase1(module, 1) ?? besidePhase1(module, 3),
    },
    {
      name: "two rows of two wards never choose two plans",
      points: 2,
      isRun: true,
      why: "There are four wards, and two of them are enough for everything, although they are no majority.",
      run: (module) =>
        searchUnlessLikeReference(reference, "two rows of two", module, ({ grid }) =>
          everyRun(byList(4, grid(2, 2))),
        ),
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

function safe(over: (random: Random) => number): Run<FlexibleQuorumModule> {
  return likeReference(reference, {
    inputs: drawSizes(over),
    times: 40,
    ask: (module, { count, sizes }) => module.areSafe(count, sizes),
    says: ({ count, sizes: { phase1, phase2 } }, got, isSafe) =>
      `Among ${count}, with ${phase1} in phase 1 and ${phase2} in phase 2, areSafe answers ${got}. ${
        isSafe
          ? `But groups with nobody in common would need ${phase1 + phase2} acceptors.`
          : `But the first ${phase1} and the last ${phase2} have nobody in common.`
      }`,
  });
}

/** @param phase has quorums that do not meet each other. */
function findsNoGap(phase: keyof Listed): Run<FlexibleQuorumModule> {
  return withRandomInputs<FlexibleQuorumModule, Listed>((random, nth) => {
    if (nth < 2) return { phase1: nth === 0 ? [] : [[0]], phase2: nth === 1 ? [] : [[0]] };
    if (nth < 6) return drawn((listed) => !hasGap(listed) && hasDisjoint(listed[phase]))(random, nth);
    const { phase1, others } = noGap(random);
    return { phase1, phase2: others };
  }, 7)((module, listed) => {
    const gap = module.findGap(listed);
    if (gap === null) return null;
    const both = gap.phase1.find((node) => gap.phase2.includes(node));
    return `findGap names the phase-1 quorum ${setText(gap.phase1)} and the phase-2 quorum ${setText(gap.phase2)}; but ${both === undefined ? "these are not both quorums of their lists" : `node ${both} is in both`}.`;
  });
}

function knowsOutages(wanted: boolean): Run<FlexibleQuorumModule> {
  return withRandomInputs(outage(wanted), 12, (module, { quorums, down }) =>
    module.goesOn(quorums, down) === wanted
      ? null
      : `Quorums ${list(quorums)}, and ${setText(down)} are down: goesOn answers ${!wanted}, but ${wanted ? "one of the quorums is complete" : "none of the quorums is complete"}.`,
  );
}

const list = (all: readonly NodeSet[]): string => all.map(setText).join(" ");

const asked = ({ count, target: { steady, takeover } }: Wish): string =>
  `Of ${count}, ${steady} may be down while a leader is in office, and ${takeover} while one is elected`;

/** Two proposers with a ballot for each. */
function everyRun(quorums: QuorumSystem): Finding | null {
  const acceptors = quorums.acceptors.length;
  const model = separateRoles({ acceptors, proposers: 2, ballots: 2, nacks: "unsaid", quorums });
  return modelCheck(model, singleDecreePhrases);
}

const byList = (count: number, { phase1, phase2 }: Listed): QuorumSystem => {
  const has = (list: readonly NodeSet[], members: NodeSet): boolean =>
    list.some((quorum) => quorum.every((node) => members.includes(node)));
  return {
    name: "listed",
    acceptors: nodes(count),
    isPhase1Quorum: (members) => has(phase1, members),
    isPhase2Quorum: (members) => has(phase2, members),
  };
};

const besidePhase1 = (module: FlexibleQuorumModule, phase1: number): Problem =>
  searchUnlessLikeReference(reference, `three wards, ${phase1} in phase 1`, module, ({ leastPhase2 }) =>
    everyRun(bySize(3, phase1, leastPhase2(3, phase1))),
  );
