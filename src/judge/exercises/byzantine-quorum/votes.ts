/** `supporters` and `believed`, alone and in a vote with the solution's own quorums. */
import * as fc from "fast-check";
import { nodes, sameData, type NodeSet } from "../../../protocols/core/index.ts";
import { generated } from "../../core/generated.ts";
import { literal } from "../../core/literal.ts";
import { checkSafety } from "../../core/quorum-checks.ts";
import { family, labels, type Labels } from "../../core/quorum-inputs.ts";
import { range, setText } from "../../core/quorums.ts";
import type { Trial } from "../../core/trial.ts";
import { reference, type ByzantineQuorumModule, type Vote } from "./mutants.ts";

/**
 * The digests for each family of node ids. Some are falsy, some are keys of every object, and some become ambiguous when they are
 * concatenated with an id.
 */
const digests: readonly (readonly string[])[] = [
  ["drains", "pumps", "roads", "lights", "parks"],
  ["1", "11", "01", "0", "null"],
  ["", "toString", "__proto__", "constructor", "drains"],
  ["drains", "drain", "Drains", "drains ", "a:b,c"],
  ["2", "23", "3", "", "12"],
];

/** Senders and digests are positions in a family. */
interface Tally {
  readonly family: number;
  readonly votes: readonly (readonly [sender: number, digest: number])[];
  /**
   * For `supporters`, the position of the digest to ask about. For `believed`, the amount to subtract from the lowest threshold
   * that no digest reaches.
   */
  readonly choice: number;
}

const votesFor = (senders: NodeSet, digest: number): Tally["votes"] =>
  senders.map((sender) => [sender, digest]);

/**
 * Every node votes for one digest, after all nodes but one have voted for each of the other digests. This catches solutions that
 * confuse two different votes.
 */
const crowded: readonly Tally[] = nodes(digests.length).flatMap((ids) =>
  nodes(5).flatMap((winner) => {
    const losers = nodes(5).filter((digest) => digest !== winner);
    const votes = [
      ...losers.flatMap((digest) => votesFor(nodes(5), digest)),
      ...votesFor([5, 3, 1, 0, 2, 4], winner),
    ];
    return [...new Set([0, 1, winner])].map((choice) => ({ family: ids, votes, choice }));
  }),
);

const tallies = {
  labels,
  examples: [0, 1]
    .flatMap((choice): readonly Tally[] => [
      { family: 0, votes: [], choice },
      { family: 0, votes: votesFor([1, 1], 0), choice },
      // One node sends more votes than the two that agree.
      { family: 0, votes: [...votesFor([1, 1, 1], 0), ...votesFor([2, 3], 1)], choice },
      ...nodes(4).map((digest) => ({ family: 2, votes: votesFor([2, 0], digest), choice })),
      // The last of many votes decides.
      {
        family: 0,
        votes: [...[1, 2, 3, 4].flatMap((digest) => votesFor(nodes(11), digest)), ...votesFor(nodes(12), 0)],
        choice,
      },
    ])
    .concat(crowded),
  large: [0, 1].map((choice): Tally => ({
    family: 0,
    votes: [...votesFor(nodes(150), 1), ...votesFor(nodes(151), 0)],
    choice,
  })),
  inputs: fc.record({
    family,
    votes: fc.array(fc.tuple(fc.nat(5), fc.constantFrom(0, 0, 0, 1, 1, 2, 3, 4)), {
      maxLength: 12,
      size: "max",
    }),
    choice: fc.constantFrom(0, 1, 0, 1, 2, 3),
  }),
  count: 200,
};

const votesOf = (tally: Tally, label: Labels): readonly Vote[] =>
  tally.votes.map(([sender, digest]) => ({
    sender: label.node(tally.family, sender),
    digest: digests[tally.family]![digest]!,
  }));

export const support = generated<ByzantineQuorumModule, Tally, Labels>({
  ...tallies,
  faults: { supporters: "supporters" },
  play(module, tally, trial, label) {
    const [votes, digest] = [votesOf(tally, label), digests[tally.family]![tally.choice]!];
    const [actual, expected] = [module.supporters(votes, digest), reference.supporters(votes, digest)];
    trial.check("supporters", sameData(actual, expected), () => ({
      sentence: `supporters returns ${literal(actual)}, but the nodes that voted for ${literal(digest)}, each once and in ascending order, are ${literal(expected)}.`,
      expected: literal(expected),
    }));
  },
});

export const belief = generated<ByzantineQuorumModule, Tally, Labels>({
  ...tallies,
  faults: { believed: "enough" },
  play(module, tally, trial, label) {
    const votes = votesOf(tally, label);
    const supportersOf = (digest: string): NodeSet => reference.supporters(votes, digest);
    const max = Math.max(0, ...votes.map(({ digest }) => supportersOf(digest).length));
    const enough = Math.max(1, max + 1 - tally.choice);
    const allowed = digests[tally.family]!.filter((digest) => supportersOf(digest).length >= enough);
    const answer = module.believed(votes, enough);
    const claim = `With a threshold of ${enough}, believed returns ${literal(answer)}`;
    const expected = allowed.map((digest) => literal(digest)).join(" or ") || "null";
    if (allowed.length > 0)
      trial.check("enough", answer !== null, () => ({
        sentence: `${claim}, but the nodes ${setText(supportersOf(allowed[0]!))} have voted for ${literal(allowed[0])}.`,
        expected,
      }));
    checkSafety(trial, "too few", answer === null || allowed.includes(answer), () => {
      const liars = supportersOf(answer!);
      return {
        sentence: `${claim}, but ${liars.length === 0 ? "no node has voted for that digest" : `its only supporters are ${setText(liars)}`}.`,
        expected,
        run: [
          `This threshold is meant for f = ${enough - 1}, so a correct node believes a digest that no correct node need have sent.`,
        ],
      };
    });
  },
});

const isWholeUpTo = (value: number | null, max: number): value is number =>
  value !== null && Number.isInteger(value) && value >= 0 && value <= max;

/** A vote among `count` nodes, of which as many are faulty as the solution claims to tolerate. */
function playVote(module: ByzantineQuorumModule, count: number, trial: Trial): void {
  const faults = module.maxFaults(count);
  const quorum = isWholeUpTo(faults, count) ? module.smallestQuorum(count, faults) : null;
  const setting = `Of ${count} nodes, ${faults} may be faulty according to maxFaults`;
  if (!isWholeUpTo(quorum, count) || quorum === 0) {
    trial.check("vote", false, () => ({
      sentence: `${setting}, but your solution has no usable quorum size for that, so nothing is ever decided.`,
      expected: `f = ${reference.maxFaults(count)}, with quorums of ${reference.smallestQuorum(count, reference.maxFaults(count))}`,
    }));
    return;
  }
  const [liars, correct] = [range(0, faults), range(faults, count)];
  const voting = (senders: NodeSet, digest: string): readonly Vote[] =>
    senders.map((sender) => ({ sender, digest }));
  trial.probe(() => {
    const answer = module.believed(voting(correct, "drains"), quorum);
    trial.check("vote", answer === "drains", () => ({
      sentence: `${setting}, and a quorum is ${quorum}. The faulty nodes are silent and all others vote for "drains", but believed returns ${literal(answer)}.`,
      expected: `"drains"`,
    }));
  });
  const half = Math.ceil(correct.length / 2);
  const votes = {
    drains: voting(correct.slice(0, half), "drains"),
    pumps: voting(correct.slice(half), "pumps"),
  };
  const [one, other] = (["drains", "pumps"] as const).map((digest) => {
    trial.note(
      () =>
        `A correct node receives the votes for "${digest}", including two from each faulty node in ${setText(liars)}.`,
    );
    return module.believed([...votes[digest], ...voting([...liars, ...liars], digest)], quorum);
  });
  trial.invariant("vote", one === null || other === null || one === other || correct.length < 2, () => ({
    sentence: `${setting}, and a quorum is ${quorum}. The correct nodes are divided, and the faulty ones support both sides. One correct node believes ${literal(one)}, and another ${literal(other)}.`,
    expected: "at most one digest is believed",
  }));
}

export const vote = generated<ByzantineQuorumModule, number, Labels>({
  labels,
  examples: range(4, 14),
  inputs: fc.integer({ min: 4, max: 30 }),
  count: 5,
  faults: { maxFaults: "vote", smallestQuorum: "vote", believed: "vote" },
  play: playVote,
});
