import {
  formatData,
  formatBallot,
  type Ballot,
  type Name,
  type MessageTable,
  type Phrasebook,
  phrasesOfMessages,
} from "../core/index.ts";
import type { Message, PaxosCommit, RmVerdict } from "./vocabulary.ts";

const paxosCommitMessages: MessageTable<Message<unknown>> = {
  prepare: {
    noun: ({ value }) => `the request to prepare ${formatData(value)}`,
    verb: ({ value }) => `sends a request to prepare ${formatData(value)}`,
  },
  "1a": {
    noun: ({ ballot }) => `the phase 1a message for ballot ${formatBallot(ballot)}`,
    verb: ({ ballot }) => `begins ballot ${formatBallot(ballot)}`,
  },
  "1b": {
    noun: ({ ballot, accepted }, name) =>
      `the promise for ballot ${formatBallot(ballot)} (${verdictsIn(accepted, name)})`,
    verb: ({ ballot, accepted }, name) =>
      `promises ballot ${formatBallot(ballot)} (${verdictsIn(accepted, name)})`,
  },
  "2a": {
    noun: ({ verdicts, ballot }, name) => `the request to accept ${verdictsIn(verdicts, name)} ${at(ballot)}`,
    verb: ({ verdicts, ballot }, name) => `proposes ${verdictsIn(verdicts, name)} ${at(ballot)}`,
  },
  "2b": {
    noun: ({ verdicts, ballot }, name) => `the acceptance of ${verdictsIn(verdicts, name)} ${at(ballot)}`,
    verb: ({ verdicts, ballot }, name) => `accepts ${verdictsIn(verdicts, name)} ${at(ballot)}`,
  },
  inquire: {
    noun: () => "the inquiry about the outcome",
    verb: () => "asks for the outcome",
  },
  commit: {
    noun: () => "the decision to commit",
    verb: () => "announces the decision to commit",
  },
  abort: {
    noun: () => "the decision to abort",
    verb: () => "announces the decision to abort",
  },
};

/** The phrasebook of Paxos Commit. */
export const paxosCommitPhrases: Phrasebook<PaxosCommit<unknown>> = {
  ...phrasesOfMessages(paxosCommitMessages),
  wish: ({ value }) => `to commit ${formatData(value)}`,
  decision: ({ outcome, value }) => `${outcome === "commit" ? "commits" : "aborts"} ${formatData(value)}`,
  card: {
    disk: (disk, name) => ({
      promised:
        disk === null || disk.acceptor.mbal === null ? "first ballot" : formatBallot(disk.acceptor.mbal),
      accepted:
        disk === null || disk.acceptor.accepted.length === 0
          ? "nothing"
          : verdictsIn(disk.acceptor.accepted, name),
    }),
    memory: ({ rm, leader }) => ({
      role: leader.phase.kind === "asking" ? "takes over as leader" : "",
      transaction: rm.kind === "ended" ? (rm.outcome === "commit" ? "committed" : "aborted") : rm.kind,
    }),
  },
};

const at = (ballot: Ballot | null): string =>
  ballot === null ? "at the initial ballot" : `at ballot ${formatBallot(ballot)}`;

const verdictsIn = (verdicts: readonly RmVerdict[], name: Name): string =>
  verdicts.length === 0
    ? "nothing accepted"
    : verdicts.map(({ rm, verdict }) => `“${name(rm)} ${verdict}”`).join(", ");
