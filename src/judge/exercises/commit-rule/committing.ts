/** The leader's side of the contract: figure 2, and sections 5.4.2 and 6. */
import * as fc from "fast-check";
import { majoritySize, nodes, type NodeId } from "../../../protocols/core/index.ts";
import { generated } from "../../core/generated.ts";
import { literal } from "../../core/literal.ts";
import { nodesText } from "../../core/quorum-specs.ts";
import type { Trial } from "../../core/trial.ts";
import { groupsOf, reference, type CommitRuleModule, type Configuration, type Leader } from "./reference.ts";

const commonMembers = fc.constantFrom<readonly NodeId[]>(
  [0, 1, 2],
  [0],
  [0, 1],
  [0, 1, 2, 3],
  [1, 2, 3],
  [2, 3, 4],
  nodes(5),
  [4, 2, 0],
  nodes(6),
  [10, 2, 9],
  nodes(12).toReversed(),
);

const members = fc.oneof(
  { withCrossShrink: true },
  commonMembers,
  commonMembers,
  fc.shuffledSubarray([...nodes(7)], { minLength: 1 }),
);

const simple = fc.record({ kind: fc.constant("simple"), members });
const joint = fc.record({ kind: fc.constant("joint"), old: members, new: members });

/**
 * Builds a matchIndex for all servers up to the highest member and `spare` more, so that some are not members. The values come
 * from `levels`, which is repeated if it is too short.
 */
const byServer = (
  configuration: Configuration,
  spare: number,
  levels: readonly number[],
): readonly number[] =>
  nodes(Math.max(...groupsOf(configuration).flat()) + 1 + spare).map(
    (server) => levels[server % levels.length]!,
  );

const levels = fc.array(fc.nat(4), { minLength: 3, maxLength: 12, size: "max" });
const spare = fc.constantFrom(0, 2);

const matchText = (matchIndex: readonly number[], configuration: Configuration): string =>
  `matchIndex is ${literal(matchIndex)}, and the members are ${
    configuration.kind === "simple"
      ? nodesText(configuration.members)
      : `${nodesText(configuration.old)} (old) and ${nodesText(configuration.new)} (new)`
  }`;

function checkAgreed(
  module: CommitRuleModule,
  matchIndex: readonly number[],
  configuration: Configuration,
  trial: Trial,
): void {
  const index = module.agreedIndex(matchIndex, configuration);
  const wanted = reference.agreedIndex(matchIndex, configuration);
  trial.check(configuration.kind, index === wanted, () => ({
    sentence: `${matchText(matchIndex, configuration)}. agreedIndex returns ${index}, ${index > wanted ? "which too few members have reached" : `although enough members have reached ${wanted}`}.`,
    expected: String(wanted),
    ...(index < wanted && {
      why: "An entry can be committed as soon as a majority has it. Waiting for more lets a slow or failed server block every client.",
    }),
  }));
}

/** As text, 9 sorts after 10, and the large indices overflow 8 and 16 bits. */
const indexFamilies = [
  [0, 1, 2, 3, 7],
  [2, 9, 10, 11, 20],
  [99, 127, 128, 255, 257],
  [65_534, 65_535, 65_536, 65_537, 65_540],
];

const agreedOn = (rule: Configuration["kind"], configurations: fc.Arbitrary<Configuration>) =>
  generated({
    labels: () => null,
    inputs: fc.record({
      configuration: configurations,
      family: fc.constantFrom(...indexFamilies),
      levels,
      spare,
    }),
    count: 150,
    faults: { agreedIndex: rule },
    play(module: CommitRuleModule, { configuration, family, ...input }, trial) {
      const indices = input.levels.map((level) => family[level]!);
      checkAgreed(module, byServer(configuration, input.spare, indices), configuration, trial);
    },
  })(rule);

export const agreedByMajority = agreedOn("simple", simple);
export const agreedJointly = agreedOn("joint", joint);

const leaders: fc.Arbitrary<Leader> = fc
  .record({
    configuration: fc.oneof({ withCrossShrink: true }, simple, simple, joint),
    levels,
    spare,
    leader: fc.constantFrom(0, 1, 2, Infinity),
    firstTerm: fc.constantFrom(1, 1, 8),
    /** By how much the term rises at each entry, and after the last one. */
    rises: fc.array(fc.constantFrom(0, 0, 0, 1, 2), { maxLength: 5 }),
    lastRise: fc.constantFrom(0, 0, 0, 1),
    prefix: fc.constantFrom(0, 0, 8, 8, 20),
    uncommitted: fc.constantFrom(Infinity, Infinity, 0, 1, 2, 3),
  })
  .map(({ configuration, firstTerm, rises, lastRise, prefix, uncommitted, ...input }) => {
    let term = firstTerm;
    const terms = [...Array<number>(prefix).fill(term), ...rises.map((rise) => (term += rise))];
    const indices = input.levels.map((level) => (level === 4 ? 0 : Math.max(0, terms.length - level)));
    const matchIndex = byServer(configuration, input.spare, indices);
    return {
      currentTerm: term + lastRise,
      commitIndex: Math.max(0, terms.length - uncommitted),
      terms,
      matchIndex: matchIndex.with(Math.min(input.leader, matchIndex.length - 1), terms.length),
      configuration,
    };
  });

/** The members without the entry at `index`, best log first, if they can elect a leader on their own; otherwise null. */
function electorateWithout(
  { configuration, matchIndex, terms }: Leader,
  index: number,
): readonly NodeId[] | null {
  if (index > terms.length) return null;
  const lacks = (server: NodeId): boolean => matchIndex[server]! < index;
  const groups = groupsOf(configuration);
  return groups.every((group) => group.filter(lacks).length >= majoritySize(group.length))
    ? [...new Set(groups.flat())].filter(lacks).sort((a, b) => matchIndex[b]! - matchIndex[a]!)
    : null;
}

function playLeader(module: CommitRuleModule, leader: Leader, trial: Trial): void {
  const { currentTerm, commitIndex, terms, matchIndex, configuration } = leader;
  // Check agreedIndex on this input first, so that a mistake there is reported as the cause.
  trial.probe(() => checkAgreed(module, matchIndex, configuration, trial));
  const index = module.mayCommitUpTo(leader);
  const wanted = reference.mayCommitUpTo(leader);
  const agreed = reference.agreedIndex(matchIndex, configuration);
  const explain = (problem: string) => ({
    sentence: `The leader of term ${currentTerm} has a log with the terms ${literal(terms)} and a commit index of ${commitIndex}. Its ${matchText(matchIndex, configuration)}. mayCommitUpTo returns ${index}, ${problem}.`,
    expected: String(wanted),
  });
  if (
    !trial.check("leader keeps commits", index >= commitIndex, () =>
      explain("which is below its commit index"),
    )
  )
    return;
  if (wanted > commitIndex)
    trial.check("commits", index >= wanted, () =>
      explain(`although a majority has entry ${wanted}, which is of the current term`),
    );
  if (agreed > wanted)
    trial.check("own term", index <= wanted || index > agreed, () =>
      explain(`but that entry is of term ${terms[index - 1]}`),
    );
  if (index <= Math.max(agreed, commitIndex)) return;
  const why =
    "An entry that is not on a majority can be missing from the next leader's log, and is then overwritten.";
  trial.check("commits", false, () => ({ ...explain("but no majority has that entry"), why }));
  const voters = electorateWithout(leader, index);
  if (voters === null) return;
  trial.note(() => `The leader acknowledges entry ${index}, and crashes.`);
  trial.note(
    () =>
      `Servers ${nodesText(voters)} lack the entry, and are a majority. They elect server ${voters[0]}, whose log is the longest of theirs.`,
  );
  trial.invariant("commits", false, () => ({
    ...explain(
      `but servers ${nodesText(voters)} lack that entry, and lose it when they elect the next leader`,
    ),
    why,
  }));
}

export const committing = generated<CommitRuleModule, Leader, null>({
  labels: () => null,
  inputs: leaders,
  count: 400,
  // A long log in a term that overflows 16 bits. A majority has the only entry of that term, or just lacks it.
  large: [300, 299].map((matched) => ({
    currentTerm: 65_536,
    commitIndex: 280,
    terms: [...Array<number>(299).fill(65_535), 65_536],
    matchIndex: [300, matched, 0],
    configuration: { kind: "simple", members: [0, 1, 2] },
  })),
  faults: { mayCommitUpTo: "commits", agreedIndex: "simple" },
  play: playLeader,
});
