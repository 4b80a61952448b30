import { formatCount, formatList } from "../../text/index.ts";
import {
  briefly,
  emptyArray,
  lastLines,
  phrasesOfMessages,
  type MessageTable,
  type Name,
  type Phrasebook,
} from "../core/index.ts";
import { describeAnswer, formatCommand } from "../core/parts.ts";
import type { Content, Entry } from "./log.ts";
import type { AppendEntries, Decision, Message, Outcome, Reconfigure } from "./messages.ts";
import type { Raft, Role } from "./vocabulary.ts";

export const raftMessages: MessageTable<Message> = {
  "request-vote": {
    phase: "phase1",
    part: "question",
    noun: ({ term, lastLogIndex, lastLogTerm }) =>
      `the RequestVote for term ${term} (with ${describeLogEnd(lastLogIndex, lastLogTerm)})`,
    verb: ({ term, lastLogIndex, lastLogTerm }) =>
      `requests votes for term ${term} (with ${describeLogEnd(lastLogIndex, lastLogTerm)})`,
  },
  "request-vote-reply": {
    phase: "phase1",
    part: "answer",
    noun: ({ voteGranted, term }) =>
      voteGranted ? `the vote for term ${term}` : `the refusal to vote in term ${term}`,
    verb: ({ voteGranted, term }) =>
      voteGranted ? `votes in term ${term}` : `refuses its vote in term ${term}`,
  },
  "append-entries": {
    phase: "phase2",
    part: "question",
    noun: (message, name) => `the AppendEntries for term ${message.term} (${describeEntries(message, name)})`,
    verb: (message, name) =>
      message.entries.length === 0
        ? `sends a heartbeat for term ${message.term} (commit index ${message.leaderCommit})`
        : `appends ${describeEntries(message, name)}`,
  },
  "append-entries-reply": {
    phase: "phase2",
    part: "answer",
    noun: ({ outcome }) => `the answer that ${outcomeOf(outcome)}`,
    verb: ({ outcome }) => `answers that ${outcomeOf(outcome)}`,
  },
  "pre-vote": {
    part: "question",
    noun: ({ nextTerm, lastLogIndex, lastLogTerm }) =>
      `the pre-vote request for term ${nextTerm} (with ${describeLogEnd(lastLogIndex, lastLogTerm)})`,
    verb: ({ nextTerm, lastLogIndex, lastLogTerm }) =>
      `requests pre-votes for term ${nextTerm} (with ${describeLogEnd(lastLogIndex, lastLogTerm)})`,
  },
  "pre-vote-reply": {
    part: "answer",
    noun: ({ voteGranted, nextTerm }) =>
      `the ${voteGranted ? "pre-vote" : "refusal of a pre-vote"} for term ${nextTerm}`,
    verb: ({ voteGranted, nextTerm }) =>
      `${voteGranted ? "grants" : "refuses"} a pre-vote for term ${nextTerm}`,
  },
  "install-snapshot": {
    part: "question",
    noun: ({ snapshot }) => `the snapshot up to index ${snapshot.lastApplied}`,
    verb: ({ snapshot }) => `sends a snapshot up to index ${snapshot.lastApplied}`,
  },
  "install-snapshot-reply": {
    part: "answer",
    noun: ({ matchIndex }) => `the acknowledgement of the snapshot up to index ${matchIndex}`,
    verb: () => "acknowledges the snapshot",
  },
  forward: {
    noun: ({ commands }) => `the forwarded request for ${list(commands.map(formatCommand))}`,
    verb: ({ commands }) => `forwards ${list(commands.map(formatCommand))}`,
  },
  reconfigure: {
    noun: (message, name) => `the request to ${change(message, name)}`,
    verb: (message, name) => `forwards the request to ${change(message, name)}`,
  },
  transfer: {
    noun: ({ to }, name) => `the request to transfer leadership to ${name(to)}`,
    verb: ({ to }, name) => `forwards the request to transfer leadership to ${name(to)}`,
  },
  "timeout-now": {
    noun: ({ term }) => `the TimeoutNow for term ${term}`,
    verb: () => "tells its successor to start an election now",
  },
  "read-index": {
    noun: ({ client }) => `the read index request for client ${client}`,
    verb: ({ client }) => `requests a read index for client ${client}`,
  },
  "read-index-reply": {
    noun: ({ client, readIndex }) => `read index ${readIndex} for client ${client}`,
    verb: ({ readIndex }) => `answers with read index ${readIndex}`,
  },
  confirm: {
    part: "question",
    noun: ({ term }) => `the leadership check for term ${term}`,
    verb: ({ term }) => `checks whether it still leads term ${term}`,
  },
  "confirm-reply": {
    part: "answer",
    noun: ({ term }) => `the answer to the leadership check (term ${term})`,
    verb: ({ term }) => `answers that it is in term ${term}`,
  },
};

/** The phrasebook of Raft. */
export const raftPhrases: Phrasebook<Raft> = {
  ...phrasesOfMessages(raftMessages),
  wish: describeRequest,
  decision,
  card: {
    disk: (disk, name) => ({
      term: `${disk?.currentTerm ?? 0}`,
      "voted for": disk === null || disk.votedFor === null ? "nobody" : name(disk.votedFor),
      ...lastLines(
        disk?.log.entries ?? emptyArray,
        "index",
        ({ content: it, term }) => `${entry(it, name)} (term ${term})`,
      ),
    }),
    memory: ({ role, replica }, name) => ({
      role: roleOf(role, name),
      committed: replica.lastApplied === 0 ? "nothing" : `up to index ${replica.lastApplied}`,
    }),
  },
};

function roleOf(role: Role, name: Name): string {
  switch (role.kind) {
    case "follower":
      return role.leader === null ? "follower" : `follows ${name(role.leader)}`;
    case "leader":
      return "leader";
    case "pre-candidate":
      return "pre-candidate";
    case "candidate":
      return `candidate, has ${formatCount(role.votes.length, "vote")}`;
  }
}

/**
 * Formats an entry compactly for a state card: without its client, and with the members' initials if those are distinct.
 */
function entry(it: Content, name: Name): string {
  if (it.kind !== "configuration") return it.kind === "command" ? briefly(it.command) : content(it, name);
  const initials = new Set(it.members.map((node) => name(node).charAt(0)));
  return initials.size === it.members.length ? `members ${[...initials].join(" ")}` : content(it, name);
}

function describeRequest(request: Raft["request"], name: Name): string {
  switch (request.kind) {
    case "execute":
      return `to execute ${formatCommand(request)}`;
    case "read":
      return `to read ${formatCommand(request)}`;
    case "reconfigure":
      return `to ${change(request, name)}`;
    case "transfer":
      return `to transfer leadership to ${name(request.to)}`;
  }
}

function decision(decision: Decision, name: Name): string {
  switch (decision.kind) {
    case "applied":
      return `applies index ${decision.index} (${content(decision.content, name)})`;
    case "restored":
      return `restores a snapshot up to index ${decision.index}`;
    case "reconfigured":
      return `learns that the members are ${formatList(decision.members.map(name))} from index ${decision.index} onwards`;
    case "answered":
    case "read":
      return describeAnswer(decision);
  }
}

function describeEntries(message: AppendEntries, name: Name): string {
  const { entries, leaderCommit } = message;
  return entries.length === 0
    ? `heartbeat, commit index ${leaderCommit}`
    : `${list(entries.map((entry) => described(entry, name)))} after ${previous(message)}`;
}

const previous = ({ prevLogIndex, prevLogTerm }: AppendEntries): string =>
  prevLogIndex === 0 ? "the start of the log" : `index ${prevLogIndex} of term ${prevLogTerm}`;

const describeLogEnd = (index: number, term: number): string =>
  index === 0 ? "an empty log" : `a log that ends at index ${index} of term ${term}`;

function outcomeOf(outcome: Outcome): string {
  switch (outcome.kind) {
    case "matched":
      return `the logs match up to index ${outcome.matchIndex}`;
    case "conflict":
      return outcome.conflictTerm === null
        ? `its log ends before index ${outcome.conflictIndex}`
        : `its log has term ${outcome.conflictTerm} at index ${outcome.prevLogIndex}`;
    case "stale":
      return "the leader's term is stale";
  }
}

const described = ({ content: it, term }: Entry, name: Name): string => `${content(it, name)} (term ${term})`;

function content(it: Content, name: Name): string {
  switch (it.kind) {
    case "no-op":
      return "a no-op";
    case "command":
      return formatCommand(it);
    case "configuration":
      return `the configuration {${it.members.map(name).join(", ")}}`;
  }
}

const change = ({ change: how, server }: Reconfigure, name: Name): string => `${how} ${name(server)}`;

const list = (items: readonly string[]): string =>
  items.length > 3 ? `${items.length} entries` : items.join(", ");
