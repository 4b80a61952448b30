import {
  emptyArray,
  formatData,
  lastLines,
  phrasesOfMessages,
  type MessageTable,
  type Phrasebook,
} from "../core/index.ts";
import { describeAnswer, formatCommand } from "../core/parts.ts";
import type { Batch, Decision, Message, NewView, Prepare, PrePrepare, ViewChange } from "./messages.ts";
import type { Entry, Pbft } from "./vocabulary.ts";

export const pbftMessages: MessageTable<Message> = {
  request: {
    phase: "other",
    noun: ({ client, operation }) => `the request of client ${client} for ${formatData(operation)}`,
    verb: ({ client, operation }) => `forwards the request of client ${client} for ${formatData(operation)}`,
  },
  "pre-prepare": {
    phase: "phase1",
    part: "question",
    noun: (message) => `the pre-prepare of ${ordering(message)}`,
    verb: (message) => `orders ${ordering(message)}`,
  },
  prepare: {
    phase: "phase1",
    part: "answer",
    noun: (message, name) => `${name(message.replica)}’s prepare for ${vote(message)}`,
    verb: (message) => `prepares ${vote(message)}`,
  },
  commit: {
    phase: "phase2",
    part: "answer",
    noun: (message, name) => `${name(message.replica)}’s commit for ${vote(message)}`,
    verb: (message) => `sends a commit for ${vote(message)}`,
  },
  reply: {
    phase: "decision",
    noun: ({ replica, client, result }, name) =>
      `${name(replica)}’s reply to client ${client} (${formatData(result)})`,
    verb: describeAnswer,
  },
  "view-change": {
    phase: "refusal",
    noun: (message, name) =>
      `${name(message.replica)}’s view-change message for view ${message.view} (${claims(message)})`,
    verb: (message) => `requests a view change to view ${message.view} (${claims(message)})`,
  },
  "new-view": {
    phase: "decision",
    noun: (message) => `the new-view message for view ${message.view} (${orders(message)})`,
    verb: (message) => `begins view ${message.view} (${orders(message)})`,
  },
  checkpoint: {
    phase: "other",
    noun: ({ sequence, replica }, name) => `${name(replica)}’s checkpoint ${sequence}`,
    verb: ({ sequence }) => `takes checkpoint ${sequence}`,
  },
  committed: {
    noun: ({ prePrepare }) => `the proof that ${ordering(prePrepare)} has committed`,
    verb: ({ prePrepare }) => `proves that ${ordering(prePrepare)} has committed`,
  },
  status: {
    noun: ({ executed, view }) => `a status report (view ${view}, executed up to number ${executed})`,
    verb: ({ executed, view }) => `reports its status (view ${view}, executed up to number ${executed})`,
  },
  state: {
    noun: ({ snapshot }) => `the state after number ${snapshot.sequence}`,
    verb: ({ snapshot }) => `transfers the state after number ${snapshot.sequence}`,
  },
};

/** The phrasebook of PBFT. It names the author of a message, because the sender may only be relaying it. */
export const pbftPhrases: Phrasebook<Pbft> = {
  ...phrasesOfMessages(pbftMessages),
  wish: (request) => `to execute ${formatCommand(request)}`,
  decision,
  card: {
    disk: (disk) => ({
      view: `${disk?.view ?? 0}`,
      ...lastLines(disk?.log ?? emptyArray, "number", stageOf),
    }),
    memory: ({ replica }) => ({
      role: replica.isActive ? "" : "waits for a new view",
      executed: `up to ${replica.current.sequence}`,
    }),
  },
};

/** A phrasebook that shows a vote's requests instead of its digest, if one of the known pre-prepares has that digest. */
export function phrasesKnowing(known: readonly PrePrepare[]): Phrasebook<Pbft> {
  const batches = new Map(known.map(({ digest, batch }) => [`, digest ${digest}`, ` (${requests(batch)})`]));
  const named = (text: string): string => text.replace(/, digest \w+/, (hex) => batches.get(hex) ?? hex);
  return {
    ...pbftPhrases,
    letter: (message, name) => named(pbftPhrases.letter(message, name)),
    act: (message, name) => named(pbftPhrases.act(message, name)),
  };
}

/** Describes the progress of a log entry, for a state card. */
function stageOf({ prePrepare, prepared, committed }: Entry): string {
  const batch = prePrepare === null ? "" : `${requests(prePrepare.batch)}: `;
  if (committed !== null) return `${batch}committed`;
  if (prepared !== null) return `${batch}prepared`;
  return prePrepare === null ? "votes only" : `${batch}accepted`;
}

function decision(decision: Decision): string {
  switch (decision.kind) {
    case "executed": {
      const commands = decision.executed.map(({ command }) => formatData(command));
      return `executes number ${decision.sequence} (${list(commands, "requests", "nothing")})`;
    }
    case "restored":
      return `restores the state after number ${decision.sequence}`;
    case "answered":
      return `accepts the result ${formatData(decision.result)} for client ${decision.client}`;
  }
}

const formatPosition = ({ view, sequence }: PrePrepare | Omit<Prepare, "kind">): string =>
  `number ${sequence} of view ${view}`;

/** A vote contains only the digest of its batch. */
const vote = (message: Omit<Prepare, "kind">): string =>
  `${formatPosition(message)}, digest ${message.digest}`;

const ordering = (message: PrePrepare): string => `${requests(message.batch)} as ${formatPosition(message)}`;

function claims({ stable, prepared }: ViewChange): string {
  const numbers = prepared.map(
    ({ prePrepare }) => `${requests(prePrepare.batch)} prepared as ${formatPosition(prePrepare)}`,
  );
  const since = stable === 0 ? "" : `checkpoint ${stable}; `;
  return since + list(numbers, "batches prepared", "nothing prepared");
}

const orders = ({ prePrepares }: NewView): string =>
  list(
    prePrepares.map(({ sequence, batch }) => `number ${sequence}: ${requests(batch)}`),
    "batches carried over",
    "nothing carried over",
  );

export const requests = (batch: Batch): string =>
  list(
    batch.map(({ operation }) => formatData(operation)),
    "requests",
    "the null request",
  );

function list(items: readonly string[], noun: string, none: string): string {
  if (items.length > 3) return `${items.length} ${noun}`;
  return items.length === 0 ? none : items.join(", ");
}
