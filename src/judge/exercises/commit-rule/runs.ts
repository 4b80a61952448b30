/** Schedules for the cluster: the paper's figures 7 and 8, the known ways to lose an entry, and random ones. */
import * as fc from "fast-check";
import { nodes, sameData } from "../../../protocols/core/index.ts";
import { asFinding, isUnsafe, type Run } from "../../core/exercise.ts";
import { allOf, generated, ifSuspect } from "../../core/generated.ts";
import { valueLabels } from "../../core/labels.ts";
import type { Trial } from "../../core/trial.ts";
import { termsText } from "./appending.ts";
import { changes, RaftCluster, type Members } from "./cluster.ts";
import { everyRun } from "./model.ts";
import type { CommitRuleModule } from "./reference.ts";

type Start = (logs: readonly (readonly number[])[], members?: Members) => RaftCluster;
type Script = (start: Start, trial: Trial) => void;

function runs(
  inputs: fc.Arbitrary<Script>,
  count: number,
  examples: readonly Script[] = [],
): Run<CommitRuleModule> {
  return generated<CommitRuleModule, Script, readonly string[]>({
    labels: valueLabels,
    inputs,
    examples,
    count,
    faults: { mayCommitUpTo: "safety", grantsVote: "safety", onAppendEntries: "safety" },
    play: (module, script, trial, [word]) =>
      script((logs, members) => new RaftCluster(module, trial, word!, logs, members), trial),
  })("safety");
}

const scripted = (...scripts: readonly Script[]): Run<CommitRuleModule> =>
  runs(fc.constantFrom(...scripts), 0, scripts);

const alike = (count: number, terms: readonly number[] = []) => nodes(count).map(() => terms);

/** A run that is safe only because nothing happens in it does not pass. */
function checkProgress(trial: Trial, holds: boolean, sentence: string, expected: string): boolean {
  const why =
    "Safety is not enough: a leader that can reach a majority must be elected, repair their logs and commit.";
  return trial.check("safety", holds, () => ({ sentence, expected, why }));
}

function elects(cluster: RaftCluster, id: number, voters: readonly number[], trial: Trial): boolean {
  const sentence = `Server ${id} is not elected, although a majority has logs that are not ahead of its own.`;
  return checkProgress(trial, cluster.elect(id, voters), sentence, `server ${id} wins the election`);
}

export const figure7 = scripted((start, trial) => {
  const cluster = start([
    [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    [1, 1, 1, 4, 4, 5, 5, 6, 6],
    [1, 1, 1, 4],
    [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    [1, 1, 1, 4, 4, 4, 4],
    [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
  ]);
  const followers = [1, 2, 3, 4, 5, 6];
  if (!elects(cluster, 0, followers, trial)) return;
  cluster.write(0);
  const wanted = cluster.server(0).log;
  for (const id of followers)
    trial.probe(() => {
      cluster.replicate(0, id, 1);
      const { log } = cluster.server(id);
      const sentence = `After the leader's messages, the log of follower (${" abcdef"[id]}), which is server ${id}, has the terms ${termsText(log)}.`;
      checkProgress(
        trial,
        sameData(log, wanted),
        sentence,
        `the leader's log, with the terms ${termsText(wanted)}`,
      );
    });
});

/** The paper's S1 to S5 are servers 0 to 4. If the entry of term 2 is committed in (c), the cluster goes on to (d) by itself. */
export const figure8 = scripted((start, trial) => {
  const cluster = start(alike(5, [1]));
  if (!elects(cluster, 0, [1, 4], trial)) return;
  cluster.write(0);
  cluster.send(0, [1], 1);
  if (!elects(cluster, 4, [2, 3], trial)) return;
  cluster.write(4);
  if (!elects(cluster, 0, [1, 2], trial)) return;
  cluster.write(0);
  cluster.send(0, [1, 2], 1, 1);
  cluster.send(0, [1, 2], 1);
  const { commitIndex } = cluster.server(0);
  const sentence = `In (e), a majority has entry 3, which is of the leader's own term, but the leader's commit index is ${commitIndex}.`;
  checkProgress(trial, commitIndex === 3, sentence, "the leader commits all three entries");
});

/** A change can replace most members or one, only remove some, or only add some. */
const memberships: readonly Members[] = [
  { old: [0, 1, 2], new: [0, 3, 4] },
  { old: [0, 1, 2], new: [0, 1, 3] },
  { old: nodes(5), new: [0, 1, 2] },
  { old: [0, 1, 2], new: nodes(5) },
];

const pairsOf = (servers: readonly number[]): readonly (readonly number[])[] =>
  servers.flatMap((first, nth) => servers.slice(nth + 1).map((second) => [first, second]));

/** Runs in which a leader in the joint configuration reaches only two other servers. */
function changeRuns(members: Members): readonly Script[] {
  const begin = (start: Start, receivers: readonly number[]): RaftCluster => {
    const cluster = start(alike(5), members);
    cluster.elect(0, [1, 2]);
    cluster.write(0, changes.joint);
    cluster.send(0, receivers);
    return cluster;
  };
  return [
    // The others are still in the old configuration.
    ...pairsOf([1, 2, 3, 4]).map(
      (receivers): Script =>
        (start) =>
          void begin(start, receivers),
    ),
    // Server 0 alone has gone on to the new one.
    ...pairsOf([2, 3, 4]).map((receivers): Script => (start) => {
      const cluster = begin(start, [1, 2, 3, 4]);
      if (cluster.server(0).commitIndex === 0) return;
      cluster.write(0, changes.final);
      cluster.elect(1, [2, 3, 4]);
      cluster.write(1);
      cluster.send(1, receivers);
    }),
  ];
}

/** Runs that a random schedule would hardly ever produce. */
const rareRuns: readonly Script[] = [
  // Two candidates share a voter in one term.
  ...nodes(3).flatMap((first) =>
    [1, 2].map((step): Script => (start) => {
      const [second, voter] = [(first + step) % 3, (first + 2 * step) % 3];
      const cluster = start(alike(3));
      for (const id of [first, second]) cluster.elect(id, [voter], 1);
      for (const id of [first, second]) cluster.write(id);
      for (const id of [first, second]) cluster.send(id, [voter]);
    }),
  ),
  // Server 2 has moved on to term 3 without voting in it, and is asked for a second vote in term 2.
  (start) => {
    const cluster = start([[1], [1], [1], [], [1]]);
    cluster.elect(0, [2, 3]);
    cluster.elect(3, [2]);
    cluster.elect(1, [2, 4], 2);
    for (const id of [0, 1]) cluster.write(id);
    cluster.send(0, [1, 4]);
    cluster.send(1, [0, 4]);
  },
  // An entry of term 2 overwrites the first of two entries of term 1.
  (start) => {
    const cluster = start([[1, 1], [1, 1], [], [], []]);
    cluster.elect(2, [3, 4]);
    cluster.write(2);
    cluster.send(2, [0, 3]);
  },
  // A client retries a command, so that it is logged at one index in two terms.
  (start) => {
    const cluster = start(alike(5));
    for (const [id, command] of ["retried", "other", "retried"].entries()) {
      cluster.elect(id, [3, 4]);
      cluster.write(id, command);
    }
    cluster.send(2, [0, 3]);
  },
  // A delayed message repeats an entry whose command is empty.
  (start) => {
    const cluster = start(alike(3));
    cluster.elect(0, [1]);
    for (const command of ["", "next"]) cluster.write(0, command);
    for (const omitted of [0, 1]) cluster.send(0, [1], Infinity, omitted);
  },
  ...memberships.flatMap(changeRuns),
];

/** In each round, one of three servers stands for election. Then it, or the leader before it, writes and sends. */
const randomRuns: fc.Arbitrary<Script> = fc
  .array(
    fc.record({
      candidate: fc.nat(2),
      voter: fc.constantFrom(1, 2),
      steps: fc.array(
        fc.record({
          isFormer: fc.constantFrom(false, false, false, false, true),
          writes: fc.constantFrom(0, 1, 1, 2),
          to: fc.constantFrom([], [1], [2], [1], [2]),
          part: fc.constantFrom([Infinity, 0], [Infinity, 0], [1, 0], [1, 1], [0, 1], [0, 0], [0, 2]),
        }),
        { minLength: 1, maxLength: 3 },
      ),
    }),
    { minLength: 1, maxLength: 4 },
  )
  .map((rounds) => (start) => {
    const cluster = start(alike(3));
    const leaders: number[] = [];
    for (const { candidate, voter, steps } of rounds) {
      if (cluster.elect(candidate, [(candidate + voter) % 3])) leaders.push(candidate);
      for (const { isFormer, writes, to, part } of steps) {
        const id = leaders.at(isFormer ? -2 : -1);
        if (id === undefined) continue;
        for (let nth = 0; nth < writes; nth++) cluster.write(id);
        cluster.send(
          id,
          to.map((offset) => (id + offset) % 3),
          ...part,
        );
      }
    }
  });

const search = allOf(runs(randomRuns, 10), ifSuspect(runs(randomRuns, 400, rareRuns)));

/**
 * The model checker is slow, so it runs only once the search has found a lost entry, to get a shorter counterexample that can be
 * opened in the player.
 */
export const anyRun: Run<CommitRuleModule> = (module, random, judging) => {
  const finding = asFinding(search(module, random, judging));
  if (finding === null || !isUnsafe(finding) || judging.isScoreOnly) return finding;
  return allOf(everyRun, () => finding)(module, random, judging);
};
