import { formatCount } from "../../text/index.ts";
import {
  briefly,
  emptyArray,
  lastLines,
  phrasesOfMessages,
  type MessageTable,
  type Phrasebook,
} from "../core/index.ts";
import { describeAnswer, formatCommand, forwarding } from "../core/parts.ts";
import { formatZxid, type Decision, type History, type Message } from "./messages.ts";
import type { Zab } from "./vocabulary.ts";

export const zabMessages: MessageTable<Message> = {
  notification: {
    phase: "other",
    noun: ({ vote, round }) => `the vote for node ${vote.node} in round ${round}`,
    verb: ({ vote, round }) => `votes for node ${vote.node} in round ${round}`,
  },
  cepoch: {
    phase: "phase1",
    part: "question",
    noun: ({ epoch }) => `the request to follow (accepted epoch ${epoch})`,
    verb: ({ epoch }) => `asks to follow (accepted epoch ${epoch})`,
  },
  newepoch: {
    phase: "phase1",
    part: "question",
    noun: ({ epoch }) => `the proposal of epoch ${epoch}`,
    verb: ({ epoch }) => `proposes epoch ${epoch}`,
  },
  "ack-e": {
    phase: "phase1",
    part: "answer",
    noun: ({ epoch, history }) => `the acknowledgement of epoch ${epoch} (with ${extent(history)})`,
    verb: ({ epoch, history }) => `acknowledges epoch ${epoch} and reports ${extent(history)}`,
  },
  newleader: {
    phase: "decision",
    part: "question",
    noun: ({ epoch, history }) => `the start of epoch ${epoch} (with ${extent(history)})`,
    verb: ({ epoch, history }) => `starts epoch ${epoch} with ${extent(history)}`,
  },
  "ack-ld": {
    phase: "decision",
    part: "answer",
    noun: ({ epoch }) => `the acknowledgement of the history of epoch ${epoch}`,
    verb: ({ epoch }) => `acknowledges the history of epoch ${epoch}`,
  },
  "commit-ld": {
    phase: "decision",
    noun: ({ epoch }) => `the commit of the history of epoch ${epoch}`,
    verb: ({ epoch }) => `commits the history of epoch ${epoch}`,
  },
  propose: {
    phase: "phase2",
    part: "question",
    noun: ({ transaction }) => `the proposal ${formatZxid(transaction.zxid)}`,
    verb: ({ transaction }) =>
      `proposes ${formatCommand(transaction.command)} as ${formatZxid(transaction.zxid)}`,
  },
  ack: {
    phase: "phase2",
    part: "answer",
    noun: ({ zxid }) => `the acknowledgement up to ${formatZxid(zxid)}`,
    verb: ({ zxid }) => `acknowledges the transactions up to ${formatZxid(zxid)}`,
  },
  commit: {
    phase: "phase2",
    noun: ({ zxid }) => `the commit of ${formatZxid(zxid)}`,
    verb: ({ zxid }) => `commits ${formatZxid(zxid)}`,
  },
  ping: {
    part: "question",
    noun: ({ epoch }) => (epoch === 0 ? "the ping of a prospective leader" : `the ping for epoch ${epoch}`),
    verb: ({ epoch }) =>
      epoch === 0 ? "announces itself as the prospective leader" : `sends a ping for epoch ${epoch}`,
  },
  pong: {
    part: "answer",
    noun: () => "the answer to a ping",
    verb: () => "answers the ping",
  },
  request: forwarding,
};

/** The phrasebook of Zab. */
export const zabPhrases: Phrasebook<Zab> = {
  ...phrasesOfMessages(zabMessages),
  wish: (request) => `to execute ${formatCommand(request)}`,
  decision,
  card: {
    disk: (disk) => ({
      epoch: `${disk?.current ?? 0}`,
      ...lastLines(disk?.log ?? emptyArray, "entry", ({ command }) => briefly(command.command)),
    }),
    memory: ({ role, replica }, nameOf) => ({
      role:
        role.kind === "looking"
          ? "looks for a leader"
          : role.kind === "leading"
            ? "leads"
            : `follows ${nameOf(role.leader)}`,
      delivered: `${replica.delivered}`,
    }),
  },
};

function decision(decision: Decision): string {
  switch (decision.kind) {
    case "delivered":
      return `delivers ${formatZxid(decision.transaction.zxid)} (${formatCommand(decision.transaction.command)})`;
    case "restored":
      return `restores a snapshot of ${formatCount(decision.delivered, "transaction")}`;
    case "answered":
      return describeAnswer(decision);
  }
}

const extent = ({ length }: History): string =>
  length === 0 ? "an empty history" : `a history of ${formatCount(length, "transaction")}`;
