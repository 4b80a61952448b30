import { nodes, type NodeId, type Random } from "../../../../../protocols/core/index.ts";
import type { Case, OldRun as Run } from "../../../exercise.ts";
import { drawUntil, withRandomInputs, expected, allOf } from "../../../cases.ts";
import { reference, type CommitRuleModule, type Configuration, type Leader } from "../reference.ts";

interface Matched {
  readonly matchIndex: readonly number[];
  readonly configuration: Configuration;
}

const servers = 7;
const manyServers = 12;

const some = (random: Random, all: readonly NodeId[]): readonly NodeId[] =>
  random.shuffle(all).slice(0, random.integer(1, all.length));

type Configure = (random: Random, all: readonly NodeId[]) => Configuration;

/** Some servers are not members. The leader, node 0, may be one of these. */
const simple: Configure = (random, all) => ({ kind: "simple", members: some(random, all) });
const all: Configure = (random, all) => ({ kind: "simple", members: random.shuffle(all) });

const joint: Configure = (random, all) => ({ kind: "joint", old: some(random, all), new: some(random, all) });

/** As many new members as old ones, all of them others. */
const replaced: Configure = (random, all) => {
  const nodes = random.shuffle(all);
  const half = Math.floor(nodes.length / 2);
  return { kind: "joint", old: nodes.slice(0, half), new: nodes.slice(half, 2 * half) };
};

const matched =
  (configure: Configure, count = servers, before = 0) =>
  (random: Random): Matched => ({
    // Numbers with one and two digits, which find solutions that sort them as text.
    matchIndex: nodes(count).map((node) =>
      node === 0 ? before + 12 : before + random.integer(random.pick([0, 7]), 12),
    ),
    configuration: configure(random, nodes(count)),
  });

const matchedText = ({ matchIndex, configuration }: Matched): string => {
  const who =
    configuration.kind === "simple"
      ? `of the members {${configuration.members.join(", ")}}`
      : `of the old members {${configuration.old.join(", ")}} and of the new ones {${configuration.new.join(", ")}}`;
  return `Servers 0 to ${matchIndex.length - 1} have the leader's log up to ${matchIndex.join(", ")}; a majority ${who} counts`;
};

const agreed = (some: Configure, most: Configure): Run<CommitRuleModule> =>
  withRandomInputs<CommitRuleModule, Matched>(
    [
      matched(some),
      matched(some),
      matched(most),
      matched(most, manyServers),
      // Indices up to 132, and above 70,000.
      matched(some, servers, 120),
      matched(some, servers, 70_000),
    ],
    30,
  )((module, one) =>
    expected(
      `${matchedText(one)}. agreedIndex:`,
      module.agreedIndex(one.matchIndex, one.configuration),
      reference.agreedIndex(one.matchIndex, one.configuration),
    ),
  );

/** Terms never decrease along a log. The last one is the leader's own or the one before. */
const leader =
  (least: number, most: number) =>
  (random: Random): Leader => {
    const last = random.integer(least, most);
    const terms: number[] = [];
    for (let term = random.integer(1, 3); terms.length < last; term += random.pick([0, 0, 1, 2]))
      terms.push(term);
    const count = random.integer(1, servers);
    const configuration: Configuration = random.chance(0.7)
      ? { kind: "simple", members: nodes(count) }
      : { kind: "joint", old: nodes(count), new: some(random, nodes(servers)) };
    return {
      currentTerm: terms[last - 1]! + random.pick([0, 0, 0, 1]),
      commitIndex: random.integer(0, last - 1),
      terms,
      matchIndex: nodes(servers).map((node) => (node === 0 ? last : random.integer(0, last))),
      configuration,
    };
  };

const agreedIn = (one: Leader): number => reference.agreedIndex(one.matchIndex, one.configuration);

const onLeaders = (
  isWanted: (one: Leader) => boolean,
  isWrong = (got: number, wanted: number): boolean => got !== wanted,
): Run<CommitRuleModule> =>
  withRandomInputs<CommitRuleModule, Leader>(
    [leader(2, 8), leader(2, 8), leader(20, 30)].map((draw) => drawUntil(isWanted, draw)),
    15,
  )((module, one) => {
    const { currentTerm, commitIndex, terms } = one;
    const [got, wanted] = [module.mayCommitUpTo(one), reference.mayCommitUpTo(one)];
    return isWrong(got, wanted)
      ? `A leader of term ${currentTerm} has a log of the terms ${terms.join(", ")} and has committed up to ${commitIndex}. ${matchedText(one)}. mayCommitUpTo should be ${wanted}; it is ${got}.`
      : null;
  });

/** If a majority has an uncommitted entry of an earlier term, the difference of terms; otherwise 0. */
function agreesOnOlder(one: Leader): number {
  const agreed = agreedIn(one);
  return agreed > one.commitIndex ? one.currentTerm - one.terms[agreed - 1]! : 0;
}

const isBelow = (one: Leader): boolean => agreedIn(one) < one.commitIndex;
const isOwn = (one: Leader): boolean => one.terms[agreedIn(one) - 1] === one.currentTerm;
const isLowered = (got: number, wanted: number): boolean => got < wanted;

/** Ongaro and Ousterhout (2014), figure 2, sections 5.3, 5.4.2 and 6. */
export const committing: readonly Case<CommitRuleModule>[] = [
  {
    name: "knows up to which index more than half of the members have the log",
    points: 2,
    hint: 1,
    why: "Half is no majority: each half could commit something else. And only members count, even if the leader is none.",
    run: agreed(simple, all),
  },
  {
    name: "asks for both majorities while members change",
    points: 2,
    hint: 1,
    why: "The old members may not know yet that there are new ones, and may elect a leader alone. Both majorities are needed.",
    run: agreed(joint, replaced),
  },
  {
    name: "commits as far as a majority has the log, if the entry there is of its own term",
    points: 2,
    hint: 2,
    why: "All earlier entries are committed at the same time, whatever their terms are. If you check entry by entry from the beginning, you never commit them.",
    run: allOf(
      onLeaders((one) => reference.mayCommitUpTo(one) > one.commitIndex),
      // Nothing is committed yet, and the first entries are of earlier terms.
      onLeaders(
        (one) => one.commitIndex === 0 && one.terms[0]! < one.currentTerm && reference.mayCommitUpTo(one) > 0,
      ),
      onLeaders(isBelow, (got, wanted) => got > wanted),
    ),
  },
  {
    name: "commits no entry of an earlier term by counting",
    costs: "half",
    points: 2,
    hint: 2,
    why: "Figure 8: an entry of term 2 is on three of five servers. Then a server whose log ends in term 3 is elected, and overwrites it. The payment was confirmed, and is lost.",
    run: allOf(
      onLeaders((one) => agreesOnOlder(one) > 0),
      onLeaders((one) => agreesOnOlder(one) === 1),
    ),
  },
  {
    name: "never lowers its commit index",
    points: 1,
    hint: 2,
    why: "A new leader has heard from nobody yet. What was committed stays committed.",
    run: allOf(
      onLeaders((one) => isBelow(one) && isOwn(one), isLowered),
      onLeaders((one) => isBelow(one) && !isOwn(one), isLowered),
    ),
  },
];
