/** The package's Raft with the solution's functions in it, for the model checker. */
import { itemsFrom, type NodeId, type StateMachine } from "../../../protocols/core/index.ts";
import {
  appended,
  emptyLog,
  raft,
  raftPhrases,
  raftSafety,
  type Content,
  type Log,
  raftModel,
} from "../../../protocols/raft/index.ts";
import type { JournalRules } from "../../../course/scenarios/raft/journal.ts";
import type { Finding } from "../../core/exercise.ts";
import { modelCheck } from "../../core/model-check.ts";
import { show } from "../../core/sentences.ts";
import type { AppendEntries, CommitRuleModule, Entry } from "./reference.ts";

const appendingLines: StateMachine<readonly string[], string, number> = {
  name: "letters",
  initial: [],
  apply: (lines, line) => ({ state: [...lines, line], result: lines.length + 1 }),
};

/** Explores every run of three servers with two leaders. Its counterexample is a shortest one, and opens in the player. */
export function everyRun(module: CommitRuleModule): Finding | null {
  const model = raftModel<readonly string[], string, number>({
    protocol: raft({
      members: [0, 1, 2],
      service: appendingLines,
      batchSize: 1,
      window: 1,
      isSticky: false,
      tellsCommit: false,
      rules: rulesOf(module),
    }),
    nodes: ["Bandra", "Kurla", "Andheri"],
    entries: 2,
    asked: [{ node: 0, command: "a" }],
    candidates: [[0], [1]],
    // Log Matching is left out, because its violation would end the run before a committed entry is actually lost.
    properties: raftSafety<readonly string[], string, number>().filter(({ name }) => name !== "log matching"),
  });
  return modelCheck(model, raftPhrases);
}

type Contents = Content<string>;
type RaftLog = Log<string>;

/** The exercise's functions as rules of the protocol. Commands are passed to them as JSON strings. */
function rulesOf(module: CommitRuleModule): JournalRules {
  const append = (
    log: RaftLog,
    message: Partial<AppendEntries>,
  ): ReturnType<CommitRuleModule["onAppendEntries"]> =>
    module.onAppendEntries(
      { currentTerm: 1, commitIndex: 0, log: entriesOf(log) },
      { term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0, ...message },
    );
  return {
    mayVoteFor: (votedFor, candidateId) =>
      module.grantsVote({ currentTerm: 1, votedFor, ...empty }, { term: 1, candidateId, ...empty }),
    isUpToDate: (candidate, voter) =>
      module.isUpToDate(
        { lastLogIndex: candidate.index, lastLogTerm: candidate.term },
        { lastLogIndex: voter.index, lastLogTerm: voter.term },
      ),
    hasPrevious: (log, { index, term }) => append(log, { prevLogIndex: index, prevLogTerm: term }).success,
    merged(log, prevLogIndex, fresh) {
      const before = entriesOf(log);
      const entries = fresh.map(({ term, content }) => ({ term, command: textOf(content) }));
      const prevLogTerm = before[prevLogIndex - 1]?.term ?? 0;
      const answer = append(log, { prevLogIndex, prevLogTerm, entries });
      if (!answer.success || isSame(answer.log, before)) return log;
      return logOf(answer.log, [...before, ...entries]);
    },
    agreedIndex(matched) {
      const matchIndex: number[] = [];
      for (const { node, matchIndex: index } of matched) matchIndex[node] = index;
      return module.agreedIndex(
        Array.from(matchIndex, (index) => index ?? 0),
        { kind: "simple", members: matched.map(({ node }): NodeId => node) },
      );
    },
    mayCommit: (log, currentTerm, index) =>
      module.mayCommitUpTo({
        currentTerm,
        commitIndex: 0,
        terms: entriesOf(log).map(({ term }) => term),
        matchIndex: [index],
        configuration: { kind: "simple", members: [0] },
      }) === index,
    committedFor(leaderCommit, known, log) {
      const prevLogTerm = entriesOf(log)[known - 1]?.term ?? 0;
      const answer = append(log, { prevLogIndex: known, prevLogTerm, leaderCommit });
      return answer.success ? answer.commitIndex : 0;
    },
  };
}

const empty = { lastLogIndex: 0, lastLogTerm: 0 } as const;

const textOf = (content: Contents): string => JSON.stringify(content);

const entriesOf = ({ entries }: RaftLog): readonly Entry[] =>
  itemsFrom(entries).map(({ item }) => ({ term: item.term, command: textOf(item.content) }));

const isSame = (one: readonly Entry[], other: readonly Entry[]): boolean =>
  one.length === other.length &&
  one.every(({ term, command }, nth) => term === other[nth]?.term && command === other[nth].command);

/** @throws RangeError if the log has an entry that no message contained. */
function logOf(log: readonly Entry[], known: readonly Entry[]): RaftLog {
  return log.reduce<RaftLog>((all, { term, command }) => {
    if (!known.some((entry) => entry.command === command))
      throw new RangeError(`a follower's log has ${show(command)}, which no leader sent.`);
    return appended(all, { term, content: JSON.parse(command as string) as Contents });
  }, emptyLog);
}
