import {
  formatData,
  formatBallot,
  type MessageTable,
  type Phrasebook,
  phrasesOfMessages,
} from "../core/index.ts";
import type { AcceptedProposal, Message } from "./messages.ts";
import type { ProposerState } from "./proposer.ts";
import type { SingleDecree } from "./vocabulary.ts";

export const singleDecreeMessages: MessageTable<Message<unknown>> = {
  prepare: {
    part: "question",
    noun: ({ ballot }) => `the prepare for ballot ${formatBallot(ballot)}`,
    verb: ({ ballot }) => `prepares ballot ${formatBallot(ballot)}`,
  },
  promise: {
    part: "answer",
    noun: ({ ballot, accepted }) => `the promise for ballot ${formatBallot(ballot)} (${report(accepted)})`,
    verb: ({ ballot, accepted }) => `promises ballot ${formatBallot(ballot)} (${report(accepted)})`,
  },
  accept: {
    part: "question",
    noun: ({ value, ballot }) =>
      `the request to accept ${formatData(value)} at ballot ${formatBallot(ballot)}`,
    verb: ({ value, ballot }) => `proposes ${formatData(value)} at ballot ${formatBallot(ballot)}`,
  },
  accepted: {
    part: "answer",
    noun: ({ value, ballot }) => `the acceptance of ${formatData(value)} at ballot ${formatBallot(ballot)}`,
    verb: ({ value, ballot }) => `accepts ${formatData(value)} at ballot ${formatBallot(ballot)}`,
  },
  chosen: {
    noun: ({ value }) => `the announcement that ${formatData(value)} is chosen`,
    verb: ({ value }) => `announces that ${formatData(value)} is chosen`,
  },
  nack: {
    part: "answer",
    noun: ({ ballot }) => `the refusal of ballot ${formatBallot(ballot)}`,
    verb: ({ ballot, promised }) =>
      `refuses ballot ${formatBallot(ballot)} (promised ${formatBallot(promised)})`,
  },
};

/** The phrasebook of single-decree Paxos. */
export const singleDecreePhrases: Phrasebook<SingleDecree<unknown>> = {
  ...phrasesOfMessages(singleDecreeMessages),
  wish: ({ value }) => `to get ${formatData(value)} chosen`,
  decision: ({ value }) => `learns that ${formatData(value)} is chosen`,
  card: {
    disk: (disk) => ({
      promised: formatBallot(disk?.acceptor.promised ?? null),
      "voted for": vote(disk?.acceptor.accepted ?? null),
    }),
    memory: ({ proposer, learner }) => ({
      role: roleOf(proposer),
      ...(learner.learned && { learned: plain(learner.learned.value) }),
    }),
  },
};

function roleOf({ phase, task }: ProposerState<unknown>): string {
  switch (phase.kind) {
    case "idle":
      return task === null ? "" : "waits to try again";
    case "preparing":
      return `waits for promises for ${formatBallot(phase.ballot)}, has ${phase.promises.length}`;
    case "accepting":
      return `asks for votes at ${formatBallot(phase.ballot)}`;
  }
}

const vote = (accepted: AcceptedProposal<unknown> | null): string =>
  accepted === null ? "nothing" : `${plain(accepted.value)} at ${formatBallot(accepted.ballot)}`;

const plain = (value: unknown): string => (typeof value === "string" ? value : formatData(value));

const report = (accepted: AcceptedProposal<unknown> | null): string =>
  accepted === null
    ? "nothing accepted yet"
    : `${formatData(accepted.value)} accepted at ${formatBallot(accepted.ballot)}`;
