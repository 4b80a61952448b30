import { boolean, nullable, number, object } from "valibot";
import {
  majoritySize,
  nodes,
  type NodeId,
  type NodeSet,
  type Random,
} from "../../../../protocols/core/index.ts";
import { singleDecreePhrases } from "../../../../protocols/single-decree/index.ts";
import { separateRoles } from "../../../../protocols/single-decree/model.ts";
import { exerciseWithPort, exportedAs, type OldRun as Run, type Problem } from "../../exercise.ts";
import { modelCheck, searchUnlessLikeReference } from "../../model-check.ts";
import { bySize, drawSizes, setText, isAmong, type ByPhase } from "../../quorums.ts";
import { drawUntil, withRandomInputs, likeReference } from "../../cases.ts";
import { show } from "../../sentences.ts";
import { nodeIds } from "../../shapes.ts";
import { mutants, reference } from "./mutants.ts";
import { port, type QuorumModule } from "./port.ts";

/** Small and large groups, with even and odd sizes. */
export const counts = (random: Random): readonly number[] => [
  ...random.shuffle([1, 2, 3, 4, 5, 6, 7, 8, 226, 227]),
  ...[
    [5, 15],
    [64, 500],
    [33_000, 400_000],
    [1_500_000, 2_000_000],
  ].flatMap(([least = 0, most = 0]) => {
    const half = random.integer(least, most);
    return [2 * half, 2 * half + 1];
  }),
];

/** How many quorums each list has, and how many acceptors there are to choose from. */
type Lists = ByPhase<readonly NodeSet[]>;

interface Extent {
  readonly least: number;
  readonly most: number;
  readonly acceptors?: number;
}

export const few: Extent = { least: 2, most: 4 };

/** For solutions that look at the first few quorums or members, or have room for a few acceptors. */
export const many: Extent = { least: 11, most: 13, acceptors: 227 };

/** Each quorum of one list intersects each of the other. Within a list they often do not. */
export const crossing =
  ({ least, most, acceptors }: Extent) =>
  (random: Random): Lists => {
    const [rows, columns] = [random.integer(least, most), random.integer(least, most)];
    const seats = random.shuffle(nodes(acceptors ?? rows * columns + 3));
    const seat = (row: number, column: number): NodeId => seats[row * columns + column]!;
    const extra = (members: readonly NodeId[]): NodeSet =>
      (random.chance(0.3) ? [...members, seats.at(-1)!] : [...members]).sort((a, b) => a - b);
    return {
      phase1: random.shuffle(
        nodes(rows).map((row) => extra(nodes(columns).map((column) => seat(row, column)))),
      ),
      phase2: nodes(columns).map((column) => extra(nodes(rows).map((row) => seat(row, column)))),
    };
  };

/** Crossing lists in which one quorum lacks a member and is disjoint from exactly one of the other list. */
export const leaking =
  (extent: Extent, where: "anywhere" | "in the first pair" | "in the last pair" = "anywhere") =>
  (random: Random): Lists => {
    const { phase1, phase2 } = crossing(extent)(random);
    const one = (list: readonly NodeSet[]): NodeSet =>
      where === "anywhere" ? random.pick(list) : list.at(where === "in the first pair" ? 0 : -1)!;
    const [from, other] = [one(phase1), one(phase2)];
    const shared = from.filter((node) => other.includes(node));
    const leaky = from.filter((node) => !shared.includes(node));
    const lists = { phase1: phase1.map((quorum) => (quorum === from ? leaky : quorum)), phase2 };
    return random.chance(0.5) ? lists : { phase1: lists.phase2, phase2: lists.phase1 };
  };

/** One list for both phases. Two of them have no common member. */
export function oneList(random: Random): Lists {
  const [first, second] = random.shuffle(nodes(5));
  const phase1 = [[first!], [second!]];
  return { phase1, phase2: phase1 };
}

/** Without quorums, there is no pair. */
export const noQuorums: readonly (() => Lists)[] = [
  () => ({ phase1: [], phase2: [[0]] }),
  () => ({ phase1: [[0]], phase2: [] }),
];

/** Two quorums. The members of one are those of the other plus 32, so a 32-bit set confuses them. */
export function farAway(random: Random): Lists {
  const few = random.shuffle(nodes(6)).slice(0, random.integer(2, 3));
  return {
    phase1: [few.toSorted((a, b) => a - b)],
    phase2: [few.map((node) => node + 32).toSorted((a, b) => a - b)],
  };
}

/**
 * The size of a majority, the crashes that it tolerates, and which groups intersect (Howard, Malkhi and Spiegelman, *Flexible
 * Paxos*, 2016).
 */
export const exercise = exerciseWithPort(port, {
  harm: "two plans can be chosen",
  answers: {
    majoritySize: number(),
    crashesTolerated: number(),
    mustMeet: boolean(),
    findDisjoint: nullable(object({ phase1: nodeIds, phase2: nodeIds })),
  },
  cases: [
    {
      name: "a majority leaves no room for a second majority",
      costs: "half",
      points: 2,
      hint: 1,
      why: "If half of the nodes were enough, one half could choose the drains and the other half the pumps.",
      run: each((module, count) => {
        const size = module.majoritySize(count);
        return 2 * size > count
          ? null
          : `majoritySize(${count}) is ${size}: the other ${count - size} could be as many, and decide otherwise.`;
      }),
    },
    {
      name: "a majority is not larger than needed",
      points: 1,
      hint: 1,
      why: "If you ask for more votes than needed, you wait for corporators who may never answer.",
      run: each((module, count) => {
        const [size, enough] = [module.majoritySize(count), majoritySize(count)];
        return size <= enough && Number.isInteger(size)
          ? null
          : `majoritySize(${count}) is ${size}; ${enough} are enough.`;
      }),
    },
    {
      name: "not more crashes than leave a majority",
      points: 2,
      hint: 1,
      why: "Many notes say “half of them may crash”. If two of four have crashed, nothing can be decided.",
      run: each((module, count) => {
        const crashes = module.crashesTolerated(count);
        return 2 * (count - crashes) > count
          ? null
          : `crashesTolerated(${count}) is ${crashes}: the ${count - crashes} that are left are no majority of ${count}.`;
      }),
    },
    {
      name: "as many crashes as possible",
      points: 1,
      hint: 1,
      why: "If you think that fewer may crash, you buy machines that you do not need.",
      run: each((module, count) => {
        const [crashes, most] = [module.crashesTolerated(count), count - majoritySize(count)];
        return crashes >= most && Number.isInteger(crashes)
          ? null
          : `crashesTolerated(${count}) is ${crashes}; with ${most} down there is still a majority.`;
      }),
    },
    {
      name: "groups that can be apart are not said to meet",
      points: 2,
      hint: 2,
      why: "Two proposers could each win with one of these groups, and neither would hear of the other.",
      run: onSizes(20, (random) => -random.pick([0, 0, 1, 2, 5])),
    },
    {
      name: "groups that always meet are said to meet, majorities or not",
      points: 1,
      hint: 2,
      why: "Majorities are not the only safe groups: 28 votes of 227 can be enough if 200 were asked first.",
      run: onSizes(40, (random) => random.pick([1, 1, 2, 3, 8])),
    },
    {
      name: "finds two quorums without a common member",
      points: 2,
      hint: 3,
      why: "One such pair is enough to do damage: a proposer that asks one group never hears what the other has voted for.",
      run: withRandomInputs(
        [
          leaking(few),
          leaking(few),
          leaking(many, "in the first pair"),
          drawUntil(({ phase1, phase2 }) => phase1.length < phase2.length, leaking(many, "in the last pair")),
          drawUntil(({ phase1, phase2 }) => phase1.length > phase2.length, leaking(many, "in the last pair")),
          leaking(many),
          farAway,
          oneList,
        ],
        24,
        wrongPair,
      ),
    },
    {
      name: "finds nothing if every pair meets",
      points: 1,
      hint: 3,
      why: "Two rows of a grid have no common member, and that is safe. Only a quorum of phase 1 and one of phase 2 must meet.",
      run: withRandomInputs<QuorumModule, Lists>([
        crossing(few),
        crossing(few),
        crossing(many),
        ...noQuorums,
      ])((module, { phase1, phase2 }) => {
        const found = module.findDisjoint(phase1, phase2);
        return found === null
          ? null
          : `${question({ phase1, phase2 })} is ${show(found)}; but each quorum of the first list meets each of the second.`;
      }),
    },
    {
      name: "four wards with your majorities never choose two plans",
      points: 2,
      isRun: true,
      why: "This is the purpose of quorums. The model checker tries every run of Paxos with your majorities.",
      run: (module) =>
        searchUnlessLikeReference(
          referenceSizes,
          "four ward offices",
          { majoritySize: module.majoritySize },
          ({ majoritySize }) => {
            const quorums = bySize(4, majoritySize(4), majoritySize(4));
            const bounds = { acceptors: 4, proposers: 2, ballots: 2 } as const;
            const model = separateRoles({ ...bounds, nacks: "unsaid", acceptorsAre: "alike", quorums });
            return modelCheck(model, singleDecreePhrases);
          },
        ),
    },
  ],
  mutants,
  lessonFunctions: { mayBeMissing: exportedAs("crashesTolerated") },
});

function each(look: (module: QuorumModule, count: number) => Problem): Run<QuorumModule> {
  return (module, random) => {
    const findings = counts(random).map((count) => look(module, count));
    return findings.find((finding) => finding !== null) ?? null;
  };
}

/** @param over by how much both groups together are more than all nodes. */
function onSizes(times: number, over: (random: Random) => number): Run<QuorumModule> {
  return likeReference(reference, {
    inputs: drawSizes(over),
    times,
    ask: (module, { count, sizes }) => module.mustMeet(sizes.phase1, sizes.phase2, count),
    says: ({ count, sizes: { phase1: first, phase2: second } }, got) =>
      got
        ? `mustMeet(${first}, ${second}, ${count}) is true. But the first ${first} of ${count} and the last ${second} of them have nobody in common.`
        : `mustMeet(${first}, ${second}, ${count}) is false. But groups with nobody in common would need ${first + second} nodes, and there are ${count}.`,
  });
}

function wrongPair(module: QuorumModule, { phase1, phase2 }: Lists): Problem {
  const asked = question({ phase1, phase2 });
  const found = module.findDisjoint(phase1, phase2);
  if (found === null) {
    const pair = reference.findDisjoint(phase1, phase2)!;
    return `${asked} finds nothing; but ${setText(pair.phase1)} and ${setText(pair.phase2)} have no common member.`;
  }
  if (!isAmong(phase1, found.phase1) || !isAmong(phase2, found.phase2))
    return `${asked} is ${show(found)}: it should be a quorum of each list, the first one of phase 1.`;
  const shared = found.phase1.filter((node) => found.phase2.includes(node));
  return shared.length === 0 ? null : `${asked} is ${show(found)}, and node ${shared[0]} is in both.`;
}

/** The call, or the lengths of its lists if they are long. */
function question({ phase1, phase2 }: Lists): string {
  const text = `findDisjoint(${JSON.stringify(phase1)}, ${JSON.stringify(phase2)})`;
  return text.length < 160
    ? text
    : `findDisjoint, given ${phase1.length} quorums of phase 1 and ${phase2.length} of phase 2,`;
}

const referenceSizes = { majoritySize };
