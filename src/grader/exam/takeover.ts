import { sameData, type NodeId } from "../../protocols/core/index.ts";
import { formatList } from "../../text/index.ts";
import { count, five, grid, maxBy, nameOf, notation, rankIn, renamed } from "./kind.ts";
import type { Answer, Choices, Kind } from "./kind.ts";
import { noOp, runMultiPaxos, slots, type Log, type Report, type Term } from "./multi-paxos-run.ts";

export interface Takeover {
  /** The new leader, followed by the two nodes whose promises it has. */
  readonly members: readonly NodeId[];
  readonly logs: readonly Log[];
  /** The run that leads to these logs. Its last term is the new leader's. */
  readonly terms: readonly Term[];
}

/**
 * Three leaders in turn fill up to six slots, and reach some followers in each. No leader hears a vote, so nothing is learned.
 * This plans the run on the logs alone, which is far faster than stepping the protocol. `key` then has Multi-Paxos carry it out.
 */
function draw(choices: Choices): Takeover {
  const unused = choices.shuffle("ABCDEFGHJKLMNPQRTUVWXY".split(""));
  const [last, ...earlier] = choices.shuffle(five).slice(0, 4);
  const quorumOf = (leader: NodeId) => [
    leader,
    ...choices.shuffle(five.filter((node) => node !== leader)).slice(0, 2),
  ];
  const logs = five.map(() => slots.map((): Report | null => null));
  const terms: Term[] = [];
  let round = 0;
  for (const leader of earlier) {
    choices.nextRound();
    round += choices.integer(1, 2);
    const members = quorumOf(leader);
    const reported = members.map((node) => logs[node]!);
    const reports = slots.map((slot) => reportsIn(reported, slot));
    const adopted = reports
      .slice(0, reports.findLastIndex(({ length }) => length > 0) + 1)
      .map((votes) => (votes.length === 0 ? noOp : highest(votes).value));
    const commands = slots.slice(adopted.length, choices.integer(4, slots.length)).map(() => unused.pop()!);
    const isReached = five.map(() => slots.map(() => choices.chance(0.35)));
    for (const [slot, value] of [...adopted, ...commands].entries())
      for (const node of five)
        if (node === leader || isReached[node]![slot]) logs[node]![slot] = { ballot: round, value };
    terms.push({ members, round, commands, isReached });
  }
  choices.nextRound();
  const members = quorumOf(last!);
  terms.push({ members, round: round + 1, commands: [], isReached: [] });
  return { members, logs: members.map((node) => logs[node]!), terms };
}

/** @throws Error if the protocol does not arrive at the planned logs. */
function key({ logs, terms }: Takeover): Answer {
  const run = runMultiPaxos(terms);
  if (!sameData(run.logs, logs)) throw new Error("Multi-Paxos did not arrive at the planned logs.");
  return [run.proposed.join(", ")];
}

function reportsIn(logs: readonly Log[], slot: number): readonly Report[] {
  // The climb spends most of its time here, and `flatMap` is several times slower.
  const reports: Report[] = [];
  for (const log of logs) if (log[slot]) reports.push(log[slot]);
  return reports;
}

const highest = (reports: readonly Report[]): Report => maxBy(reports, ({ ballot }) => ballot);
const copiesOf = (report: Report, reports: readonly Report[]): number =>
  count(reports, ({ value }) => value === report.value);

/** The answer of somebody who picks a report, or none, in this way in each slot that has any. */
const picking =
  (pick: (reports: readonly Report[], logs: readonly Log[], slot: number) => Report | null | undefined) =>
  ({ logs }: Pick<Takeover, "logs">): Answer => [
    slots
      .map((slot) => {
        const reports = reportsIn(logs, slot);
        return (reports.length === 0 ? null : pick(reports, logs, slot))?.value ?? noOp;
      })
      .join(", "),
  ];

function explain(logs: readonly Log[]): string {
  const clauses = slots.map((slot) => {
    const reports = reportsIn(logs, slot).toSorted((a, b) => b.ballot - a.ballot);
    const [best, ...beaten] = new Set(reports.map(({ value, ballot }) => `${value} at ${ballot}`));
    if (best === undefined) return `slot ${slot} has no vote, so it gets a ${noOp}`;
    return beaten.length === 0
      ? `slot ${slot} has only ${best}`
      : `in slot ${slot}, ${best} beats ${formatList(beaten)}`;
  });
  return `The vote with the highest ballot wins each slot: ${clauses.join("; ")}.`;
}

const rowOrders = [0, 1, 2].flatMap((first) =>
  [1, 2].map((next) => [0, next, 3 - next].map((offset) => (first + offset) % 3)),
);

/** What does a new Multi-Paxos leader propose in each slot? The aim is the number of slots without a vote. */
export const takeover: Kind<Takeover, number> = {
  title: "A new leader",
  introduction:
    "Five nodes run Multi-Paxos. The node in the first row has just become the leader, with promises from itself and " +
    "the other two nodes shown. Each cell holds a node's latest vote: “K at 3” means that command K was accepted at ballot 3, " +
    "and a dash means no vote. No client is waiting. The leader runs phase 2 in every slot, even one that is already chosen.",
  notation: [notation.nodes, notation.ballots, notation.values],
  height: 72,
  tables: 1,
  aim: (random) => random.integer(0, 1),
  draw,
  goals({ logs }, answer, aim) {
    const contested = count(
      slots,
      (slot) => new Set(reportsIn(logs, slot).map(({ value }) => value)).size > 1,
    );
    const gaps = slots.filter((slot) => reportsIn(logs, slot).length === 0);
    // Otherwise a student could read the rows in some order, and take the first vote in each slot.
    const noRowWins = rowOrders.map((order) => {
      const byRow = picking((_, __, slot) =>
        order.map((row) => logs[row]![slot]).find((vote) => vote !== null),
      );
      return !sameData(byRow({ logs }), answer);
    });
    return [!gaps.includes(slots.at(-1)!), gaps.length === aim, contested >= 1, contested >= 2, ...noRowWins];
  },
  key,
  rule: picking(highest),
  reasons: ({ logs }) => [explain(logs)],
  misconceptions: {
    "the most reported value wins": {
      answer: picking((reports) =>
        maxBy(reports, (report) => 100 * copiesOf(report, reports) + report.ballot),
      ),
    },
    // Not a belief about Paxos, but what a student might try who knows that the previous one always fails.
    "the least reported value wins": {
      answer: picking((reports) =>
        maxBy(reports, (report) => report.ballot - 100 * copiesOf(report, reports)),
      ),
    },
    "the log with the highest ballot wins as a whole": {
      answer: picking(
        (_, logs, slot) => maxBy(logs, (log) => Math.max(...log.map((vote) => vote?.ballot ?? 0)))[slot],
      ),
    },
    "the fullest log wins": {
      answer: picking(
        (_, logs, slot) =>
          maxBy(logs, (log) => (log[slot] === null ? 0 : count(log, (vote) => vote !== null)))[slot],
      ),
    },
    "the leader keeps its own entries": {
      answer: picking((reports, [own], slot) => own![slot] ?? highest(reports)),
    },
    "a single report may be dropped": {
      answer: picking((reports) => (reports.length > 1 ? highest(reports) : null)),
    },
  },
  form({ logs }) {
    const ballots = logs.flat().flatMap((vote) => vote?.ballot ?? []);
    const columns = slots.map((slot) => logs.map((log) => log[slot]));
    return columns
      .map((votes) =>
        [
          votes.map((vote) => vote && rankIn(ballots, vote.ballot)),
          renamed(votes.map((vote) => vote?.value)),
        ].join(),
      )
      .sort()
      .join();
  },
  html: ({ members, logs }) =>
    grid(
      ["slot", ...slots],
      logs.map((log, row) => [
        nameOf(members[row]!),
        ...log.map((vote) => (vote === null ? "–" : `${vote.value} at ${vote.ballot}`)),
      ]),
    ),
  prompts: ({ members }) => [`List what ${nameOf(members[0]!)} proposes in slots 0 to 5, in order.`],
};
