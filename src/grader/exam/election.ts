import { nodes, sameData, type NodeId } from "../../protocols/core/index.ts";
import { count, five, grid, nameOf, namesOf, notation, rankIn, setOf } from "./kind.ts";
import type { Answer, Choices, Kind } from "./kind.ts";
import { futureLeaders, runRaft, type Log, type Term } from "./raft-run.ts";

export interface Logs {
  readonly logs: readonly Log[];
  /** The run that ends with these logs. */
  readonly terms: readonly Term[];
}

interface Aim {
  /** How many servers could win. The three most up-to-date ones always can, so more than three takes a tie. */
  readonly winners: number;
  readonly safeIndex: number;
}

const maxLength = 6;

function commonPrefix([first = [], ...others]: readonly Log[]): number {
  const index = first.findIndex((term, at) => others.some((log) => log[at] !== term));
  return index === -1 ? first.length : index;
}

const recency = (log: Log): number => 100 * (log.at(-1) ?? 0) + log.length;
const winnersBy = (logs: readonly Log[], score: (log: Log) => number): readonly NodeId[] =>
  five.filter((node) => count(logs, (log) => score(log) <= score(logs[node]!)) >= 3);

/** Plans a run on the logs alone, which is far faster than stepping the protocol. `key` then has Raft carry out the plan. */
function draw(choices: Choices): Logs {
  const terms: Term[] = [];
  let logs: readonly Log[] = five.map(() => []);
  for (let left = choices.integer(3, 5); left > 0; left--) {
    choices.nextRound();
    const leader = choices.pick(winnersBy(logs, recency));
    const led = [...logs[leader]!, ...nodes(choices.pick([1, 1, 2, 3])).map(() => terms.length + 1)];
    logs = logs.map((log, node) => {
      const received = led.slice(0, choices.pick([0, 0, 0, 1, 2, 3, 4, led.length]));
      return node === leader ? led : commonPrefix([received, log]) < received.length ? received : log;
    });
    terms.push({ leader, logs });
  }
  return { logs, terms };
}

function key({ terms }: Logs): Answer {
  const { next, logs } = futureLeaders(runRaft(terms));
  return [setOf(next.map(nameOf)), String(commonPrefix(logs))];
}

/** The highest index of an entry that a majority has, and that passes the test. */
const lastOnMajority = (
  logs: readonly Log[],
  test: (at: number, term: number) => boolean = () => true,
): string =>
  String(
    Math.max(
      0,
      ...logs.map(
        (log) =>
          log.findLastIndex((term, at) => count(logs, (other) => other[at] === term) >= 3 && test(at, term)) +
          1,
      ),
    ),
  );

/** An entry is safe if a majority has it and no log without it ends in a later term. So is everything before it. */
const rule = ({ logs }: Logs): Answer => [
  setOf(winnersBy(logs, recency).map(nameOf)),
  lastOnMajority(logs, (at, term) => logs.every((log) => log[at] === term || (log.at(-1) ?? 0) <= term)),
];

/** The answer of somebody who ranks logs in this way, and calls safe whatever all the possible winners have. */
const ranking =
  (score: (log: Log) => number) =>
  ({ logs }: Logs): Answer => {
    const winners = winnersBy(logs, score);
    return [setOf(winners.map(nameOf)), String(commonPrefix(winners.map((node) => logs[node]!)))];
  };

/**
 * Looking only one election ahead can overestimate what is safe, and the rule can underestimate it. A table on which the two
 * agree therefore has exactly their answer. The others are too hard for an exam.
 */
export const oneElectionAhead = ranking(recency);

function explainWinners({ logs }: Logs): string {
  const ranks = [...new Set(logs.map(recency))].sort((a, b) => b - a);
  const groups = ranks.map((rank) => {
    const members = five.filter((node) => recency(logs[node]!) === rank);
    const log = logs[members[0]!]!;
    return `${members.map(nameOf).join(" = ")} (${log.at(-1) ?? 0}, ${log.length})`;
  });
  return (
    `By last term and then length, the logs rank ${groups.join(" &gt; ")}, ` +
    "and a candidate needs the votes of two other servers that do not rank above it."
  );
}

/** Requires a table that has a safe entry, and on which `oneElectionAhead` agrees with the rule. */
function explainSafeIndex(table: Logs): string {
  const { logs } = table;
  const index = Number(rule(table)[1]);
  const winners = winnersBy(logs, recency);
  const first = winners[0]!;
  const term = logs[first]![index - 1]!;
  const holders = five.filter((node) => logs[node]![index - 1] === term);
  const short = winners.find((node) => logs[node]!.length === index);
  const rival = winners.find((node) => logs[node]![index] !== logs[first]![index]);
  const doubt =
    short === undefined
      ? `${namesOf([first, rival!])} could each win with a different entry`
      : `${nameOf(short)} could win with no entry`;
  return (
    `${namesOf(holders)} have the entry of term ${term} at index ${index}, and no log without it ends in a later term, ` +
    `so no server can win without it, whereas ${doubt} at index ${index + 1}.`
  );
}

/** Which Raft servers could win an election, and which entries are safe? */
export const election: Kind<Logs, Aim> = {
  title: "A Raft election",
  introduction:
    "Each table shows five Raft servers in a separate run. A row is a log, and a cell shows the term of an entry. All the servers " +
    "have just restarted with their logs intact, and any of them may stand for election in a new term. Call an entry <i>safe</i> " +
    "if every future leader is certain to have it, with the same index and term, whether or not it has been committed yet.",
  notation: [notation.nodes],
  height: 142,
  tables: 2,
  // The climb often fails to reach a tie, so it aims at one more often.
  aim: (random) => ({ winners: random.pick([3, 4, 4, 5, 5]), safeIndex: random.integer(1, 4) }),
  draw,
  goals: (table, answer, aim) => [
    // Two conditions for each number show the climb when it is getting closer.
    ...[4, 5].map((winners) => answer[0]!.split(",").length >= winners === aim.winners >= winners),
    Math.abs(Number(answer[1]) - aim.safeIndex) <= 1,
    Number(answer[1]) === aim.safeIndex,
    sameData(oneElectionAhead(table), answer),
    table.logs.every(({ length }) => length >= 1 && length <= maxLength),
    new Set(table.logs.flat()).size >= 3,
    new Set(table.logs.map(String)).size >= 3,
  ],
  key,
  rule,
  reasons: (table) => [explainWinners(table), explainSafeIndex(table)],
  misconceptions: {
    "the longest log wins": { answer: ranking(({ length }) => length) },
    "only the last term counts": {
      answer: ranking((log) => log.at(-1) ?? 0),
      canFail: ({ winners }) => winners < 5,
    },
    "only the most up-to-date log can win": {
      answer(table) {
        const best = Math.max(...table.logs.map(recency));
        return [
          setOf(five.filter((node) => recency(table.logs[node]!) === best).map(nameOf)),
          rule(table)[1]!,
        ];
      },
    },
    "an entry on a majority is safe": { answer: (table) => [rule(table)[0]!, lastOnMajority(table.logs)] },
    "an entry is safe only on every server": {
      answer: (table) => [rule(table)[0]!, String(commonPrefix(table.logs))],
      canFail: ({ winners }) => winners < 5,
    },
  },
  form: ({ logs }) =>
    logs
      .map((log) => log.map((term) => rankIn(logs.flat(), term)).join(""))
      .sort()
      .join(),
  html: ({ logs }) =>
    grid(
      ["index", ...nodes(Math.max(...logs.map(({ length }) => length))).map((index) => index + 1)],
      logs.map((log, node) => [nameOf(node), ...log]),
    ),
  prompts: () => [
    "List every server that could become the next leader.",
    "What is the highest index of a safe entry?",
  ],
};
