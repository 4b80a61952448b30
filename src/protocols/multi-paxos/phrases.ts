import {
  briefly,
  emptyArray,
  formatBallot,
  inWords,
  lastLines,
  phrasesOfMessages,
  type MessageTable,
  type Name,
  type Phrasebook,
} from "../core/index.ts";
import { answerInWords, commandInWords, commandsInWords, forwarding } from "../core/parts.ts";
import { formatCount } from "../../text/index.ts";
import type { Decision, Message } from "./messages.ts";
import { formatMembership, type Reconfigure, type Value } from "./values.ts";
import type { MultiPaxos, Role } from "./vocabulary.ts";

export const multiPaxosMessages: MessageTable<Message> = {
  prepare: {
    part: "question",
    noun: ({ ballot }) => `the prepare for ballot ${formatBallot(ballot)}`,
    verb: ({ ballot, from }) => `prepares ballot ${formatBallot(ballot)} from slot ${from} on`,
  },
  promise: {
    part: "answer",
    noun: ({ ballot, accepted }) =>
      `the promise for ballot ${formatBallot(ballot)} (${report(accepted.length)})`,
    verb: ({ ballot, accepted }) => `promises ballot ${formatBallot(ballot)} (${report(accepted.length)})`,
  },
  accept: {
    part: "question",
    noun: ({ value, slot, ballot }, nameOf) =>
      `the request to accept ${content(value, nameOf)} in slot ${slot} at ballot ${formatBallot(ballot)}`,
    verb: ({ value, slot, ballot }, nameOf) =>
      `asks to accept ${content(value, nameOf)} in slot ${slot} at ballot ${formatBallot(ballot)}`,
  },
  accepted: {
    part: "answer",
    noun: ({ slot, ballot }) => `the news that slot ${slot} was accepted at ballot ${formatBallot(ballot)}`,
    verb: ({ slot, ballot }) => `accepts slot ${slot} at ballot ${formatBallot(ballot)}`,
  },
  nack: {
    part: "answer",
    noun: ({ ballot }) => `the refusal of ballot ${formatBallot(ballot)}`,
    verb: ({ ballot, promised }) =>
      `refuses ballot ${formatBallot(ballot)} (promised ${formatBallot(promised)})`,
  },
  chosen: {
    noun: ({ chosenBelow }) => `the news that all slots before ${chosenBelow} are chosen`,
    verb: ({ chosenBelow }) => `says that all slots before ${chosenBelow} are chosen`,
  },
  heartbeat: {
    part: "question",
    noun: ({ ballot }) => `the heartbeat of ballot ${formatBallot(ballot)}`,
    verb: ({ ballot }) => `says that ballot ${formatBallot(ballot)} has a living leader`,
  },
  alive: {
    part: "answer",
    noun: ({ ballot }) => `the answer to a heartbeat of ballot ${formatBallot(ballot)}`,
    verb: () => "answers the heartbeat",
  },
  missing: {
    noun: ({ from }) => `the question what is chosen from slot ${from} on`,
    verb: ({ from }) => `asks what is chosen from slot ${from} on`,
  },
  "catch-up": {
    noun: ({ chosen }) => `the news of what is chosen in ${formatCount(chosen.length, "slot")}`,
    verb: ({ chosen }) => `tells what is chosen in ${formatCount(chosen.length, "slot")}`,
  },
  snapshot: {
    noun: ({ replica }) => `the snapshot before slot ${replica.next}`,
    verb: ({ replica }) => `hands over a snapshot before slot ${replica.next}`,
  },
  forward: forwarding,
  read: {
    noun: ({ client, sequence, by }) =>
      `the question which slots client ${client}'s read ${sequence} needs (by ${by})`,
    verb: ({ client, sequence, by }) =>
      `asks which slots client ${client}'s read ${sequence} needs (by ${by})`,
  },
  reconfigure: {
    noun: (message, nameOf) => `the wish for ${members(message, nameOf)}`,
    verb: (message, nameOf) => `forwards the wish for ${members(message, nameOf)}`,
  },
  "read-slot": {
    noun: ({ client, sequence, slot }) =>
      `the news that client ${client}'s read ${sequence} needs all slots before ${slot}`,
    verb: ({ client, sequence, slot }) =>
      `says that client ${client}'s read ${sequence} needs all slots before ${slot}`,
  },
};

/** Multi-Paxos in sentences. */
export const multiPaxosPhrases: Phrasebook<MultiPaxos> = {
  ...phrasesOfMessages(multiPaxosMessages),
  wish,
  decision,
  card: {
    disk: (disk, nameOf) => ({
      promised: formatBallot(disk?.promised ?? null),
      ...lastLines(
        disk?.log ?? emptyArray,
        "slot",
        ({ value, ballot }) => `${inSlot(value, nameOf)} at ${formatBallot(ballot)}`,
      ),
    }),
    memory: ({ role, replica }, nameOf) => ({
      role: roleOf(role, nameOf),
      applied: replica.next === 0 ? "nothing" : `up to slot ${replica.next - 1}`,
    }),
  },
};

function roleOf(role: Role, nameOf: Name): string {
  switch (role.kind) {
    case "following":
      return role.leader === null ? "" : `follows ${nameOf(role.leader.node)}`;
    case "campaigning":
      return `asks for promises for ${formatBallot(role.ballot)}`;
    case "leading":
      return `leads ballot ${formatBallot(role.ballot)}`;
  }
}

/** A value without its clients or its number: there is little room on a card. */
const inSlot = (value: Value, nameOf: Name): string =>
  value.kind === "commands"
    ? value.commands.map(({ command }) => briefly(command)).join(", ")
    : value.kind === "reconfigure"
      ? formatMembership(value.membership, nameOf)
      : content(value, nameOf);

function wish(request: MultiPaxos["request"], nameOf: Name): string {
  switch (request.kind) {
    case "execute":
      return `for ${commandInWords(request)}`;
    case "read":
      return `to read ${commandInWords(request)} by ${request.by}`;
    case "reconfigure":
      return `for ${members(request, nameOf)}`;
  }
}

function decision(decision: Decision, nameOf: Name): string {
  switch (decision.kind) {
    case "applied":
      return `applies slot ${decision.slot} (${content(decision.value, nameOf)})`;
    case "restored":
      return `takes over the state before slot ${decision.slot}`;
    case "reconfigured":
      return `knows that from slot ${decision.from} on ${formatMembership(decision.membership, nameOf)} are in charge`;
    case "answered":
      return answerInWords(decision);
    case "read":
      return `answers client ${decision.client} by ${decision.by}: ${inWords(decision.result)}`;
  }
}

function content(value: Value, nameOf: Name): string {
  switch (value.kind) {
    case "no-op":
      return "a no-op";
    case "commands":
      return commandsInWords(value.commands);
    case "reconfigure":
      return members(value, nameOf);
  }
}

const members = ({ number, membership }: Reconfigure, nameOf: Name): string =>
  `configuration ${number}, ${formatMembership(membership, nameOf)}`;

const report = (accepted: number): string =>
  accepted === 0 ? "nothing accepted there yet" : `${formatCount(accepted, "slot")} reported`;
