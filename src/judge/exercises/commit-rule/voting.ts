/** Elections: sections 5.2 and 5.4.1. */
import * as fc from "fast-check";
import { generated } from "../../core/generated.ts";
import type { Trial } from "../../core/trial.ts";
import {
  reference,
  type CommitRuleModule,
  type LastEntry,
  type RequestVote,
  type Voter,
} from "./reference.ts";

/**
 * The last index and term of sample logs. They catch comparing numbers as text, and letting a long log outrank one with a later
 * term.
 */
const logs = [
  [0, 0],
  [1, 1],
  [2, 1],
  [1, 2],
  [9, 2],
  [10, 2],
  [9_000_000, 2],
  [3, 3],
  [2, 8],
  [3, 9],
  [2, 10],
  [1, 65_536],
].map(([index, term]): LastEntry => ({ lastLogIndex: index!, lastLogTerm: term! }));

/** Unlike `constantFrom`, this shrinks step by step towards the shorter logs. */
const log = fc.nat(logs.length - 1).map((nth) => logs[nth]!);

const logText = ({ lastLogIndex, lastLogTerm }: LastEntry): string =>
  lastLogIndex === 0 ? "is empty" : `ends at index ${lastLogIndex} in term ${lastLogTerm}`;

const logsText = (candidate: LastEntry, voter: LastEntry): string =>
  `The candidate's log ${logText(candidate)}, and the voter's ${logText(voter)}`;

function checkLogs(
  module: CommitRuleModule,
  [candidate, voter]: readonly [LastEntry, LastEntry],
  trial: Trial,
): void {
  const wanted = reference.isUpToDate(candidate, voter);
  trial.check(wanted ? "up to date" : "behind", module.isUpToDate(candidate, voter) === wanted, () => ({
    sentence: `${logsText(candidate, voter)}. isUpToDate returns ${!wanted}.`,
    expected: String(wanted),
  }));
}

export const comparing = generated<CommitRuleModule, readonly [LastEntry, LastEntry], null>({
  labels: () => null,
  examples: logs.flatMap((candidate) => logs.map((voter) => [candidate, voter] as const)),
  inputs: fc.tuple(log, log),
  count: 0,
  // Only the lengths differ, and the greater one overflows 20 bits.
  large: [0, 1].map((nth) => [
    { lastLogIndex: 2 ** 20 - nth, lastLogTerm: 2 },
    { lastLogIndex: 2 ** 20 - 1 + nth, lastLogTerm: 2 },
  ]),
  faults: { isUpToDate: "up to date" },
  play: checkLogs,
});

const requests = fc.record({
  /** Null stands for the same log as the voter's. */
  candidateLog: fc.option(log, { freq: 4 }),
  voterLog: log,
  /** The request's term minus the voter's. */
  lead: fc.constantFrom(0, 1, 0, -1, 2, -2),
  slack: fc.nat(1),
  votedFor: fc.constantFrom(null, 1, 0, 2, null),
  candidateId: fc.constantFrom(1, 0, 2),
});

/** Describes a run of three servers in which a vote for a log that is behind the voter's own loses a committed entry. */
function noteLoss(voter: Voter, request: RequestVote, trial: Trial): void {
  const { lastLogIndex, lastLogTerm } = voter;
  trial.note(
    () =>
      `In a cluster of three, the leader of term ${lastLogTerm} replicated entry ${lastLogIndex} to the voter, committed it, and crashed.`,
  );
  trial.note(
    () =>
      `This vote and its own make server ${request.candidateId} the leader of term ${request.term}, although it lacks that entry.`,
  );
}

export const voting = generated({
  labels: () => null,
  inputs: requests,
  count: 420,
  faults: { grantsVote: "votes", isUpToDate: "up to date" },
  play(module: CommitRuleModule, { voterLog, lead, slack, candidateId, ...input }, trial) {
    const candidateLog = input.candidateLog ?? voterLog;
    // Check isUpToDate on these logs first, so that a mistake there is reported as the cause.
    trial.probe(() => checkLogs(module, [candidateLog, voterLog], trial));
    const term = Math.max(candidateLog.lastLogTerm + 1, voterLog.lastLogTerm + lead) + slack;
    const currentTerm = term - lead;
    const votedFor = currentTerm === 0 ? null : input.votedFor;
    const voter = { currentTerm, votedFor, ...voterLog };
    const request = { term, candidateId, ...candidateLog };
    const isGranted = module.grantsVote(voter, request);
    const explain = (outcome: string) => ({
      sentence: `The voter is in term ${currentTerm}, in which it has ${votedFor === null ? "not voted" : `voted for server ${votedFor}`}, and server ${candidateId} asks for its vote in term ${term}. ${logsText(candidateLog, voterLog)}. The voter ${outcome}.`,
      expected: String(!isGranted),
    });
    if (lead < 0) trial.check("one vote", !isGranted, () => explain("grants a vote for a term that is over"));
    else if (lead === 0 && votedFor !== null && votedFor !== candidateId)
      trial.check("one vote", !isGranted, () => explain("grants a second vote in that term"));
    else if (reference.isUpToDate(request, voter)) trial.check("votes", isGranted, () => explain("refuses"));
    else {
      trial.check("restriction", !isGranted, () => explain("votes for a log that is behind its own"));
      // A repeated vote, or one in a term that already has a leader, elects nobody.
      if (!isGranted || term <= voter.lastLogTerm || (lead === 0 && votedFor !== null)) return;
      noteLoss(voter, request, trial);
      trial.invariant("restriction", false, () =>
        explain("votes for a log that is behind its own, which loses a committed entry in the run below"),
      );
    }
  },
});
