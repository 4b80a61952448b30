import {
  briefly,
  formatData,
  type MessageTable,
  type Phrasebook,
  phrasesOfMessages,
  formatBallot,
} from "../core/index.ts";
import type { Message, NaiveVote, RepairedVote, Vote } from "./vocabulary.ts";

const naiveVoteMessages: MessageTable<Message<unknown>> = {
  proposal: {
    noun: (message) => `the proposal of ${formatData(message.value)}${roundOf(message)}`,
    verb: (message) => `proposes ${formatData(message.value)}${roundOf(message)}`,
  },
  vote: {
    noun: (message) => `a vote for ${formatData(message.value)}${roundOf(message)}`,
    verb: (message) => `votes for ${formatData(message.value)}${roundOf(message)}`,
  },
  result: {
    noun: ({ value }) => `the announcement that ${formatData(value)} has won`,
    verb: ({ value }) => `announces ${formatData(value)}`,
  },
};

/** The phrasebook of the naive voting schemes. */
export const naiveVotePhrases: Phrasebook<NaiveVote<unknown>> = {
  ...phrasesOfMessages(naiveVoteMessages),
  wish: ({ value }) => `for ${formatData(value)}`,
  decision: ({ value }) => `decides ${formatData(value)}`,
  card: {
    disk: () => ({}),
    memory: ({ voted, polling, decided }) => ({
      role: polling === null ? "" : `counts votes, has ${polling.votes.length}`,
      "voted for": voted === null ? "nothing" : briefly(voted.value),
      decided: decided === null ? "nothing" : briefly(decided.value),
    }),
  },
};

/** Omits round 1, because most polls have no other round. */
const roundOf = ({ round }: Exclude<Message<unknown>, { readonly kind: "result" }>): string =>
  round === 1 ? "" : ` in round ${round}`;

/** The phrasebook of the repaired vote. */
export const repairedVotePhrases: Phrasebook<RepairedVote> = {
  label(message) {
    switch (message.kind) {
      case "ask":
        return `asks ${formatBallot(message.attempt)}`;
      case "report":
        return message.vote === null ? "no vote yet" : inShort(message.vote);
      case "proposal":
        return `${message.plan}?`;
      case "vote":
        return `yes, ${message.plan}`;
      case "result":
        return `decided: ${message.plan}`;
    }
  },
  letter(message) {
    switch (message.kind) {
      case "ask":
        return `“How have you voted?” (ballot ${formatBallot(message.attempt)})`;
      case "report":
        return message.vote === null ? "the report “no vote yet”" : `the report “${inShort(message.vote)}”`;
      case "proposal":
        return `the proposal ${formatData(message.plan)} (ballot ${formatBallot(message.attempt)})`;
      case "vote":
        return `a vote for ${formatData(message.plan)}`;
      case "result":
        return `the result ${formatData(message.plan)}`;
    }
  },
  act(message) {
    switch (message.kind) {
      case "ask":
        return `asks “How have you voted?” (ballot ${formatBallot(message.attempt)})`;
      case "report":
        return message.vote === null ? "reports “no vote yet”" : `reports “${inShort(message.vote)}”`;
      case "proposal":
        return `proposes ${formatData(message.plan)} (ballot ${formatBallot(message.attempt)})`;
      case "vote":
        return `votes for ${formatData(message.plan)}`;
      case "result":
        return `announces ${formatData(message.plan)}`;
    }
  },
  wish: ({ value }) => `to propose ${formatData(value)}`,
  decision: ({ value }) => `decides ${formatData(value)}`,
  card: {
    disk: () => ({}),
    memory: ({ vote, answered, mine, decided }) => ({
      "voted for": vote === null ? "nothing" : inShort(vote),
      "has answered": answered === null ? "nobody" : `ballot ${formatBallot(answered)}`,
      ...(mine !== null && { wants: mine.own }),
      ...(decided !== null && { decided }),
    }),
  },
};

const inShort = ({ attempt, plan }: Vote): string => `${plan} at ballot ${formatBallot(attempt)}`;
