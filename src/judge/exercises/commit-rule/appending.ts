/** The follower's side of the contract: figure 2 and section 5.3. */
import * as fc from "fast-check";
import { sameData } from "../../../protocols/core/index.ts";
import { generated } from "../../core/generated.ts";
import { valueLabels } from "../../core/labels.ts";
import { literal } from "../../core/literal.ts";
import type { Explanation, Trial } from "../../core/trial.ts";
import {
  reference,
  type Appended,
  type AppendEntries,
  type CommitRuleModule,
  type Entry,
  type Follower,
} from "./reference.ts";

/** A stretch of a log. For each entry, it gives the number of leader changes since the start of the stretch. */
const stretch = fc.constantFrom<readonly number[]>(
  [],
  [0],
  [1],
  [0, 0],
  [0, 1],
  [1, 1],
  [0, 0, 0],
  [0, 0, 1],
  [0, 1, 1, 2],
);
const twelve = Array<number>(12).fill(0);

/**
 * A leader's and a follower's log with a common prefix, and a message from the leader. The message may be a delayed one, whose
 * entries end within that prefix.
 */
const inputs = fc.record({
  common: stretch,
  leaderOnly: stretch,
  followerOnly: stretch,
  long: fc.constantFrom(null, null, null, null, null, "common", "common", "leaderOnly", "followerOnly"),
  /** Whether the follower's first entry after the prefix has a later term than the leader's. */
  isFollowerLater: fc.boolean(),
  /** Different leaders may log the same command, and a command may be falsy, or an object. */
  commands: fc.constantFrom("distinct", "distinct", "repeated", "objects"),
  /** `prevLogIndex`, relative to the end of the prefix. */
  prev: fc.constantFrom(0, 0, -Infinity, -Infinity, -1, -2, -3, 1, 2, 3),
  size: fc.constantFrom(Infinity, Infinity, 1, 0, 2, 3),
  /** The message's term minus the follower's. */
  lead: fc.constantFrom(0, 0, 0, 0, 0, 1, 1, 2, -1, -2),
  /** How far each commit index is from its upper bound. */
  followerLag: fc.constantFrom(Infinity, 0, 0, 1, 2),
  leaderLag: fc.constantFrom(Infinity, 0, 0, 1, 2),
});

type Input = (typeof inputs extends fc.Arbitrary<infer Value> ? Value : never) & {
  readonly firstTerm?: number;
};

/** The follower's log is a prefix of the leader's, and a message ends at any point within it. Random logs are rarely so alike. */
const delayed = [[], [0], [1]].flatMap((leaderOnly) =>
  [0, -1, -2, -3].flatMap((prev) =>
    [0, 1, Infinity].flatMap((size) =>
      [Infinity, 1].map((followerLag): Input => ({
        common: [0, 0, 0],
        leaderOnly,
        followerOnly: [],
        long: null,
        isFollowerLater: true,
        commands: "distinct",
        prev,
        size,
        lead: 0,
        followerLag,
        leaderLag: 0,
      })),
    ),
  ),
);

/** A long common prefix, a long message, or a long tail to delete. */
const large = ["common", "leaderOnly", "followerOnly"].map((part): Input => ({
  ...delayed[0]!,
  leaderOnly: [0],
  size: Infinity,
  [part]: Array<number>(300).fill(0),
}));

/** The message's term or the follower's is the first that overflows 16 bits. */
const lateTerms = ([1, -1] as const).map((lead): Input => ({ ...delayed[0]!, firstTerm: 65_535, lead }));

function situationOf(input: Input, word: string): readonly [Follower, AppendEntries] {
  const { long, commands, isFollowerLater, lead, firstTerm = long === null ? 1 : 8 } = input;
  const changesIn = (part: NonNullable<Input["long"]>) =>
    long === part ? [...twelve, ...input[part]] : input[part];
  const common = changesIn("common").map((changes) => firstTerm + changes);
  // After the prefix, one log's terms rise by even amounts and the other's by odd amounts, so that the logs never share a term
  // again, as Log Matching requires.
  const logOf = (part: "leaderOnly" | "followerOnly", parity: number): readonly Entry[] =>
    [...common, ...changesIn(part).map((changes) => (common.at(-1) ?? 1) + 2 * changes + parity)].map(
      (term, nth) => {
        const command = `${word} ${term}.${nth + 1}`;
        if (commands === "repeated") return { term, command: nth % 2 === 0 ? "" : word };
        // Equal entries need not have their keys in the same order.
        if (commands === "objects")
          return parity === 0 ? { term, command: { pay: command } } : { command: { pay: command }, term };
        return { term, command };
      },
    );
  const leaderLog = logOf("leaderOnly", isFollowerLater ? 0 : 1);
  const log = logOf("followerOnly", isFollowerLater ? 1 : 0);
  const [leaderTerm, followerTerm] = [leaderLog, log].map((one) => one.at(-1)?.term ?? 0) as [number, number];
  const term = Math.max(1, leaderTerm, followerTerm + Math.max(lead, log.length > common.length ? 1 : 0));
  const prevLogIndex = Math.max(0, Math.min(leaderLog.length, common.length + input.prev));
  // Beyond the prefix the consistency check fails, and only then may the follower have committed entries that the leader lacks.
  const maxCommit = prevLogIndex > common.length ? log.length : common.length;
  return [
    { currentTerm: term - lead, commitIndex: Math.max(0, maxCommit - input.followerLag), log },
    {
      term,
      prevLogIndex,
      prevLogTerm: leaderLog[prevLogIndex - 1]?.term ?? 0,
      entries: leaderLog.slice(prevLogIndex, prevLogIndex + input.size),
      leaderCommit: Math.max(0, leaderLog.length - input.leaderLag),
    },
  ];
}

export const termsText = (log: readonly Entry[]): string => literal(log.map(({ term }) => term));

type Explain = (outcome: string, expected: string, why?: string) => Explanation;

function play(module: CommitRuleModule, input: Input, trial: Trial, [word]: readonly string[]): void {
  const [follower, message] = situationOf(input, word!);
  const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
  const answer = module.onAppendEntries(follower, message);
  const wanted = reference.onAppendEntries(follower, message);
  const explain: Explain = (outcome, expected, why) => ({
    sentence: `A follower in term ${follower.currentTerm} has a log with the terms ${termsText(follower.log)} and a commit index of ${follower.commitIndex}. The leader of term ${term} sends ${entries.length === 0 ? "no entries" : `entries with the terms ${termsText(entries)}`}, with prevLogIndex ${prevLogIndex}, prevLogTerm ${prevLogTerm} and leaderCommit ${leaderCommit}. ${outcome}.`,
    expected,
    ...(why !== undefined && { why }),
  });
  if (!wanted.success) {
    const rule = term < follower.currentTerm ? "old term" : "consistency";
    const why =
      rule === "consistency" && prevLogIndex <= follower.commitIndex
        ? "A mismatch at a committed index means that another server has broken the protocol. Reporting a match would hide that, and spread the damage."
        : undefined;
    trial.check(rule, !answer.success, () =>
      explain("The follower accepts the message", "{ success: false }", why),
    );
    return;
  }
  trial.check("accepts", answer.success, () => explain("The follower refuses the message", literal(wanted)));
  if (!answer.success) return;
  const overlap = entries.slice(0, follower.log.length - prevLogIndex);
  const isConflict = overlap.some((entry, nth) => entry.term !== follower.log[prevLogIndex + nth]!.term);
  const rule = isConflict ? "conflict" : follower.log.length > prevLogIndex ? "keeps" : "appends";
  const isSameTerms = termsText(answer.log) === termsText(wanted.log);
  trial.check(rule === "appends" ? "accepts" : rule, sameData(answer.log, wanted.log), () =>
    explain(
      isSameTerms
        ? "Its new log has the right terms, but a wrong command"
        : `Its new log has the terms ${termsText(answer.log)}`,
      `log: ${literal(wanted.log)}`,
      rule !== "conflict" && (rule === "appends" || answer.log.length >= follower.log.length)
        ? "The follower reports that it has the message's entries, so each must be in its log exactly once, at the leader's index."
        : undefined,
    ),
  );
  checkIndices(follower, answer, wanted, trial, explain);
}

function checkIndices(
  follower: Follower,
  answer: Appended,
  wanted: Appended,
  trial: Trial,
  explain: Explain,
): void {
  const { matchIndex, commitIndex } = answer;
  // Committed entries are in the leader's log too, so the follower may vouch for them.
  const matches = new Set([wanted.matchIndex, Math.max(wanted.matchIndex, follower.commitIndex)]);
  trial.check("match", matches.has(matchIndex), () =>
    explain(
      `The follower reports matchIndex ${matchIndex}`,
      `matchIndex: ${[...matches].join(" or ")}`,
      matchIndex < wanted.matchIndex
        ? "The leader can commit an entry only after a majority has reported it."
        : undefined,
    ),
  );
  const commitText = (why?: string): Explanation =>
    explain(`Its commit index becomes ${commitIndex}`, `commitIndex: ${wanted.commitIndex}`, why);
  if (!trial.check("follower keeps commits", commitIndex >= follower.commitIndex, () => commitText())) return;
  trial.check("learns commits", commitIndex === wanted.commitIndex, () =>
    commitText(
      commitIndex < wanted.commitIndex
        ? "A follower applies only the entries that it knows to be committed, and the next message may be long in coming."
        : undefined,
    ),
  );
}

export const appending = generated<CommitRuleModule, Input, readonly string[]>({
  labels: valueLabels,
  examples: delayed,
  inputs,
  count: 580,
  large: [...lateTerms, ...large],
  faults: { onAppendEntries: "accepts" },
  play,
});
