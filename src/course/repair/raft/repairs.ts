/** The rules that the learner supplies after winning levels 10 and 11. */
import type { Model, NodeId, ProtocolTypes } from "../../../protocols/core/index.ts";
import { defaultRules, termAt, type Position } from "../../../protocols/raft/index.ts";
import { disk, modelOf, raftWith } from "../../levels/raft-model.ts";
import type { Repair } from "../repair.ts";
import { lineOf, type Line, type Rule } from "../rule.ts";

/** The servers as a run finds them, and what they may do in it. */
export interface RaftSetting {
  /** The term of each entry in each server's log. */
  readonly logs: readonly (readonly number[])[];
  /** The term in which all servers start. */
  readonly term: number;
  /** Who may stand for election in each later term. */
  readonly candidates: readonly NodeId[];
  /** How many commands the first of those may be sent. */
  readonly commands?: number;
  readonly crashes?: number;
}

export interface RaftRepair extends Repair {
  modelWith(line: Line, setting: RaftSetting): Model<ProtocolTypes>;
}

const upTo = (last: number): readonly number[] => Array.from({ length: last }, (_, index) => index + 1);

const payments = ["drains", "pumps"];

function raftRepair<Correct extends Line>(
  rule: Rule<Correct>,
  rulesWith: (line: Correct) => Parameters<typeof raftWith>[0],
  text: Omit<Repair, "rule" | "modelOf">,
): RaftRepair {
  function modelWith(line: Correct, { logs, term, candidates, commands = 0, crashes = 0 }: RaftSetting) {
    const setting = {
      disks: logs.map((log) => disk(term, null, log)),
      candidates: [...upTo(term).map(() => []), ...candidates.map((node) => [node])],
      asked: payments.slice(0, commands).map((command) => ({ node: candidates[0]!, command })),
      entries: Math.max(...logs.map(({ length }) => length)) + commands + candidates.length,
      crashes,
    };
    return modelOf(setting, raftWith(rulesWith(line)));
  }
  return {
    rule,
    ...text,
    modelWith,
    modelOf: ([table], setting) => modelWith(lineOf(rule, table!), setting),
  };
}

/** The last entries of logs with up to three entries and three terms. */
const positions: readonly Position[] = [
  { term: 0, index: 0 },
  ...upTo(3).flatMap((term) => upTo(3).map((index) => ({ term, index }))),
];

/** The pairs of last entries on which a rule is tried, with the more up-to-date one second. */
export const logPairs: readonly (readonly [Position, Position])[] = [
  ...positions.flatMap((one, at) => positions.slice(at).map((other) => [one, other] as const)),
  // These expose a comparison of numbers as strings, and one of `10 * term + index`.
  [
    { term: 2, index: 9 },
    { term: 2, index: 10 },
  ],
  [
    { term: 9, index: 1 },
    { term: 10, index: 1 },
  ],
  [
    { term: 1, index: 12 },
    { term: 2, index: 1 },
  ],
];

const ending = ({ term, index }: Position): string =>
  index === 0 ? "is empty" : `ends at index ${index} in term ${term}`;

const unsafe = "A leader has been elected that lacks a committed entry.";

export const electionRestriction = raftRepair<(candidate: Position, voter: Position) => boolean>(
  {
    name: "isUpToDate",
    parameters: ["candidate", "voter"],
    inputs: logPairs.flatMap((pair) => (pair[0] === pair[1] ? [pair] : [pair, pair.toReversed()])),
    results: [true, false],
    correct: defaultRules().isUpToDate,
    explain: (node, result, candidate, voter) =>
      `${node}’s log ${ending(voter)}, and it ${result ? "accepts" : "rejects"} a candidate whose log ${ending(candidate)}.`,
  },
  // The table knows the fields in this order.
  (line) => ({
    isUpToDate: (a, b) => line({ term: a.term, index: a.index }, { term: b.term, index: b.index }),
  }),
  {
    question: "When is a candidate’s log up to date?",
    briefing:
      "The checker attacks your rule with other logs and terms. It wins if a leader lacks a committed entry, or if two servers, undisturbed, cannot elect a leader.",
    legend:
      "`candidate` and `voter` are the last entries of the two logs, each `{ term, index }`. An empty log has 0 for both.",
    cards: [
      {
        words: "If its last term is at least the voter’s.",
        line: "candidate.term >= voter.term",
        reply: "Both logs ended in the same term, but the committed entry was only in the longer one.",
      },
      {
        words: "If its last term is at least the voter’s, and it is at least as long.",
        line: "candidate.term >= voter.term && candidate.index >= voter.index",
        reply:
          "One log is longer and the other ends in a later term, so neither server will vote for the other.",
      },
      {
        words: "If its last term is later, or the same and it is at least as long.",
        line: "candidate.term > voter.term || (candidate.term === voter.term && candidate.index >= voter.index)",
        reply: "Length is evidence only between logs that end in the same term.",
      },
      {
        words: "If its last term is later, or it is at least as long.",
        line: "candidate.term > voter.term || candidate.index >= voter.index",
        reply: "A log from an earlier term can still win by its length.",
      },
    ],
    flaws: { unsafe, stuck: "Two servers are up and connected, but neither can be elected." },
  },
);

const commitRule = raftRepair<(term: number, currentTerm: number, index: number) => boolean>(
  {
    name: "mayCommit",
    parameters: ["term", "currentTerm", "index"],
    inputs: upTo(5).flatMap((currentTerm) =>
      upTo(currentTerm).flatMap((term) => upTo(3).map((index) => [term, currentTerm, index])),
    ),
    results: [true, false],
    correct: (term, currentTerm) => term === currentTerm,
    explain: (node, result, term, currentTerm, index) =>
      `${node} leads term ${currentTerm}, and ${result ? "commits" : "does not commit"} entry ${index}, from term ${term}, which a majority stores.`,
  },
  (line) => ({ mayCommit: (log, currentTerm, index) => line(termAt(log, index)!, currentTerm, index) }),
  {
    question: "When may a leader commit an entry that a majority stores?",
    briefing:
      "The checker attacks your rule with other logs and terms. It wins if a leader lacks a committed entry, or if a leader with one follower, undisturbed, cannot commit its log.",
    legend:
      "`term` and `index` are the entry’s, and `currentTerm` is the leader’s. Committing an entry also commits all before it.",
    cards: [
      {
        words: "Unless it is the first entry of the log.",
        line: "index > 1",
        reply:
          "A new leader’s no-op can be the first entry, and then it stays uncommitted unless a command happens to follow.",
      },
      {
        words: "If it is from the leader’s own term.",
        line: "term === currentTerm",
        reply: "An entry from the leader’s own term shuts out every rival that lacks it.",
      },
      {
        words: "If it is at most two terms old.",
        line: "term >= currentTerm - 2",
        reply: "One term in between is enough for a rival to write an entry that looks more recent.",
      },
      {
        words: "Unless it is from the very first term.",
        line: "term > 1 || currentTerm === 1",
        reply: "This is your own attack, one term later.",
      },
    ],
    flaws: { unsafe, stuck: "Both live servers store the leader’s last entry, but it is not committed." },
  },
);

/** The rule that the learner supplies after winning a level, by the level's number. */
export const levelRepairs: Readonly<Record<number, RaftRepair>> = { 10: electionRestriction, 11: commitRule };
