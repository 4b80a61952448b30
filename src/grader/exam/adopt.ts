import type { NodeId } from "../../protocols/core/index.ts";
import type { AcceptorState } from "../../protocols/single-decree/index.ts";
import {
  count,
  five,
  grid,
  maxBy,
  nameOf,
  namesOf,
  notation,
  rankIn,
  renamed,
  setOf,
  type Answer,
  type Kind,
} from "./kind.ts";
import { runPaxos, runPhase1 } from "./paxos-run.ts";

type Disk = AcceptorState<string>;

export interface Disks {
  readonly disks: readonly Disk[];
  /** The acceptors that the proposer hears from in the first part of the question. */
  readonly heard: readonly NodeId[];
}

const ownValue = "Z";
/** Higher than any round of the run. */
const newRound = 99;

/** Every order in which three of the five promises can arrive. */
const arrivals = five
  .flatMap((a) => five.flatMap((b) => five.map((c) => [a, b, c])))
  .filter((nodes) => new Set(nodes).size === 3);
const allQuorums = arrivals.filter(([a, b, c]) => a! < b! && b! < c!);

const promiseOf = ({ promised }: Disk): number => promised?.round ?? 0;
const ballotIn = ({ accepted }: Disk): number => accepted?.ballot.round ?? 0;
const valueIn = ({ accepted }: Disk): string => accepted?.value ?? ownValue;
const votesIn = (disks: readonly Disk[]): readonly string[] =>
  disks.flatMap(({ accepted }) => accepted?.value ?? []);

/** The value of the reported vote with the highest score, or the proposer's own. */
const bestVote = (reports: readonly Disk[], score: (disk: Disk) => number): string =>
  valueIn(maxBy(reports, (disk) => (disk.accepted === null ? -1 : score(disk))));

/** Both answers of somebody who picks a value from a quorum's reports in this way. */
const picking =
  (pick: (reports: readonly Disk[], all: readonly Disk[]) => string) =>
  ({ disks, heard }: Disks): Answer => {
    const from = (quorum: readonly NodeId[]): string =>
      pick(
        quorum.map((node) => disks[node]!),
        disks,
      );
    return [from(heard), setOf(allQuorums.map(from))];
  };

/** A vote is the highest of some quorum if two other acceptors have none above it. */
const rule = ({ disks, heard }: Disks): Answer => [
  bestVote(
    heard.map((node) => disks[node]!),
    ballotIn,
  ),
  setOf(disks.filter((disk) => count(disks, (other) => ballotIn(other) <= ballotIn(disk)) >= 3).map(valueIn)),
];

function reasons({ disks, heard }: Disks): readonly string[] {
  const highestOf = (quorum: readonly NodeId[]): Disk =>
    maxBy(
      quorum.map((node) => disks[node]!),
      ballotIn,
    );
  const reportOf = (quorum: readonly NodeId[]): string => {
    const disk = highestOf(quorum);
    return disk.accepted === null
      ? `${namesOf(quorum)} report no vote, which leaves the proposer free to propose ${ownValue}`
      : `${namesOf(quorum)} report ${valueIn(disk)} at ${ballotIn(disk)} as their highest vote`;
  };
  const values = [...new Set([...votesIn(disks), ownValue])].sort();
  const quorumFor = (value: string) => allQuorums.find((quorum) => valueIn(highestOf(quorum)) === value);
  const clauses = values.flatMap((value) => {
    const quorum = quorumFor(value);
    return quorum === undefined ? [] : reportOf(quorum);
  });
  const outvoted = values.filter((value) => value !== ownValue && quorumFor(value) === undefined);
  if (outvoted.length > 0) clauses.push(`no quorum has its highest vote for ${outvoted.join(" or ")}`);
  if (quorumFor(ownValue) === undefined)
    clauses.push(`every quorum reports some vote, which rules out ${ownValue}`);
  return [`${reportOf(heard)}.`, `${clauses.join("; ")}.`];
}

/** What may a new proposer propose? The aim is the number of values that it could propose. */
export const adopt: Kind<Disks, number> = {
  title: "A new proposer",
  introduction:
    "Each table shows the stable storage of five Paxos acceptors in a separate run, with no message in flight. " +
    "“A at 3” means that value A was accepted at ballot 3, and a dash means none. A new proposer, whose own value is " +
    `${ownValue}, prepares a ballot higher than any shown, and proposes as soon as it has three promises.`,
  notation: [notation.nodes, notation.ballots, notation.values],
  height: 108,
  tables: 2,
  aim: (random) => random.integer(1, 3),
  draw: (choices) => ({
    heard: choices
      .shuffle(five)
      .slice(0, 3)
      .sort((a, b) => a - b),
    disks: runPaxos(choices, choices.integer(3, 5), 2).disks,
  }),
  goals: ({ disks }, [, possible], aim) => [
    possible!.split(",").length === aim,
    new Set(votesIn(disks)).size >= 2,
  ],
  key({ disks, heard }) {
    const proposed = (order: readonly NodeId[]): string => runPhase1(disks, newRound, ownValue, order).value;
    return [proposed(heard), setOf(arrivals.map(proposed))];
  },
  rule,
  reasons,
  misconceptions: {
    "the most reported value wins": {
      answer: picking((reports) =>
        bestVote(
          reports,
          (disk) => 100 * count(reports, (other) => valueIn(other) === valueIn(disk)) + ballotIn(disk),
        ),
      ),
    },
    "the highest promise wins": { answer: picking((reports) => bestVote(reports, promiseOf)) },
    "the proposer sees all five disks": {
      answer: picking((_, all) => bestVote(all, ballotIn)),
      canFail: (aim) => aim > 1,
    },
    "the proposer is free unless the reports agree": {
      answer: picking((reports) =>
        new Set(reports.map(valueIn)).size === 1 ? valueIn(reports[0]!) : ownValue,
      ),
    },
    "any accepted value may be adopted": {
      answer: (table) => [rule(table)[0]!, setOf(votesIn(table.disks))],
    },
  },
  form({ disks, heard }) {
    const rounds = [0, ...disks.map(promiseOf), ...disks.map(ballotIn)];
    const rows = disks
      .map((disk, node) => ({
        ranks: [rankIn(rounds, ballotIn(disk)), rankIn(rounds, promiseOf(disk)), heard.includes(node)].join(),
        value: valueIn(disk),
      }))
      .sort((a, b) => Number(a.ranks > b.ranks) - Number(a.ranks < b.ranks));
    return [rows.map(({ ranks }) => ranks), renamed(rows.map(({ value }) => value))].join();
  },
  html: ({ disks }) =>
    grid(
      ["", ...five.map(nameOf)],
      [
        ["promised", ...disks.map((disk) => promiseOf(disk) || "–")],
        [
          "accepted",
          ...disks.map((disk) => (disk.accepted === null ? "–" : `${valueIn(disk)} at ${ballotIn(disk)}`)),
        ],
      ],
    ),
  prompts: ({ heard }) => [
    `The promises come from ${namesOf(heard)}. What does the proposer propose?`,
    "Suppose instead that any three acceptors may reply. List every value that could be proposed.",
  ],
};
