import {
  briefly,
  emptyArray,
  formatBallot,
  formatData,
  lastLines,
  phrasesOfMessages,
  type MessageTable,
  type Name,
  type Phrasebook,
} from "../core/index.ts";
import { describeAnswer, formatCommand, formatCommands, forwarding } from "../core/parts.ts";
import { formatCount } from "../../text/index.ts";
import type { Decision, Message } from "./messages.ts";
import { formatMembership, type Reconfigure, type Value } from "./values.ts";
import type { MultiPaxos, Role } from "./vocabulary.ts";

export const multiPaxosMessages: MessageTable<Message> = {
  prepare: {
    part: "question",
    noun: ({ ballot }) => `the prepare for ballot ${formatBallot(ballot)}`,
    verb: ({ ballot, from }) => `prepares ballot ${formatBallot(ballot)} from slot ${from} onwards`,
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
      `proposes ${content(value, nameOf)} in slot ${slot} at ballot ${formatBallot(ballot)}`,
  },
  accepted: {
    part: "answer",
    noun: ({ slot, ballot }) => `the acceptance of slot ${slot} at ballot ${formatBallot(ballot)}`,
    verb: ({ slot, ballot }) => `accepts slot ${slot} at ballot ${formatBallot(ballot)}`,
  },
  nack: {
    part: "answer",
    noun: ({ ballot }) => `the refusal of ballot ${formatBallot(ballot)}`,
    verb: ({ ballot, promised }) =>
      `refuses ballot ${formatBallot(ballot)} (promised ${formatBallot(promised)})`,
  },
  chosen: {
    noun: ({ chosenBelow }) => `the announcement that all slots before ${chosenBelow} are chosen`,
    verb: ({ chosenBelow }) => `announces that all slots before ${chosenBelow} are chosen`,
  },
  heartbeat: {
    part: "question",
    noun: ({ ballot }) => `the heartbeat for ballot ${formatBallot(ballot)}`,
    verb: ({ ballot }) => `sends a heartbeat for ballot ${formatBallot(ballot)}`,
  },
  alive: {
    part: "answer",
    noun: ({ ballot }) => `the heartbeat acknowledgement for ballot ${formatBallot(ballot)}`,
    verb: () => "acknowledges the heartbeat",
  },
  missing: {
    noun: ({ from }) => `the request for the chosen entries from slot ${from} onwards`,
    verb: ({ from }) => `asks for the chosen entries from slot ${from} onwards`,
  },
  "catch-up": {
    noun: ({ chosen }) => `the chosen entries for ${formatCount(chosen.length, "slot")}`,
    verb: ({ chosen }) => `sends the chosen entries for ${formatCount(chosen.length, "slot")}`,
  },
  snapshot: {
    noun: ({ replica }) => `the snapshot of the slots before ${replica.next}`,
    verb: ({ replica }) => `sends a snapshot of the slots before ${replica.next}`,
  },
  forward: forwarding,
  read: {
    noun: ({ client, sequence, by }) => `the ${by} check for client ${client}'s read ${sequence}`,
    verb: ({ client, sequence, by }) =>
      `asks which slots client ${client}'s read ${sequence} needs (by ${by})`,
  },
  reconfigure: {
    noun: (message, nameOf) => `the request for ${members(message, nameOf)}`,
    verb: (message, nameOf) => `forwards the request for ${members(message, nameOf)}`,
  },
  "read-slot": {
    noun: ({ client, sequence, slot }) =>
      `the answer that client ${client}'s read ${sequence} needs all slots before ${slot}`,
    verb: ({ client, sequence, slot }) =>
      `answers that client ${client}'s read ${sequence} needs all slots before ${slot}`,
  },
};

/** The phrasebook of Multi-Paxos. */
export const multiPaxosPhrases: Phrasebook<MultiPaxos> = {
  ...phrasesOfMessages(multiPaxosMessages),
  wish: describeRequest,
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

/** Formats a value compactly for a state card, without its clients or configuration number. */
const inSlot = (value: Value, nameOf: Name): string =>
  value.kind === "commands"
    ? value.commands.map(({ command }) => briefly(command)).join(", ")
    : value.kind === "reconfigure"
      ? formatMembership(value.membership, nameOf)
      : content(value, nameOf);

function describeRequest(request: MultiPaxos["request"], nameOf: Name): string {
  switch (request.kind) {
    case "execute":
      return `to execute ${formatCommand(request)}`;
    case "read":
      return `to read ${formatCommand(request)} by ${request.by}`;
    case "reconfigure":
      return `for ${members(request, nameOf)}`;
  }
}

function decision(decision: Decision, nameOf: Name): string {
  switch (decision.kind) {
    case "applied":
      return `applies slot ${decision.slot} (${content(decision.value, nameOf)})`;
    case "restored":
      return `restores a snapshot of the slots before ${decision.slot}`;
    case "reconfigured":
      return `learns that the members are ${formatMembership(decision.membership, nameOf)} from slot ${decision.from} onwards`;
    case "answered":
      return describeAnswer(decision);
    case "read":
      return `answers client ${decision.client} by ${decision.by}: ${formatData(decision.result)}`;
  }
}

function content(value: Value, nameOf: Name): string {
  switch (value.kind) {
    case "no-op":
      return "a no-op";
    case "commands":
      return formatCommands(value.commands);
    case "reconfigure":
      return members(value, nameOf);
  }
}

const members = ({ number, membership }: Reconfigure, nameOf: Name): string =>
  `configuration ${number}, ${formatMembership(membership, nameOf)}`;

const report = (accepted: number): string =>
  accepted === 0 ? "nothing accepted there yet" : `${formatCount(accepted, "slot")} reported`;
