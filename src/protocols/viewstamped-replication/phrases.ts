import { briefly, lastLines, phrasesOfMessages, type MessageTable, type Phrasebook } from "../core/index.ts";
import { describeAnswer, formatCommand, forwarding } from "../core/parts.ts";
import type { Decision, History, Message } from "./messages.ts";
import type { ViewstampedReplication } from "./vocabulary.ts";

export const replicationMessages: MessageTable<Message> = {
  "start-view-change": {
    phase: "phase1",
    noun: ({ view }) => `the StartViewChange for view ${view}`,
    verb: ({ view }) => `starts a view change to view ${view}`,
  },
  "do-view-change": {
    phase: "phase1",
    noun: ({ view, history, normalView }) =>
      `the DoViewChange for view ${view} with ${extent(history)}, last normal in view ${normalView}`,
    verb: ({ view, history, normalView }) =>
      `sends its log for view ${view} (${extent(history)}, last normal in view ${normalView})`,
  },
  "start-view": {
    phase: "decision",
    part: "question",
    noun: ({ view, history }) => `the StartView for view ${view} with ${extent(history)}`,
    verb: ({ view, history }) => `starts view ${view} with ${extent(history)}`,
  },
  prepare: {
    phase: "phase2",
    part: "question",
    noun: ({ opNumber, view }) => `the Prepare for operation ${opNumber} in view ${view}`,
    verb: ({ operation, opNumber, view }) =>
      `prepares ${formatCommand(operation)} as operation ${opNumber} of view ${view}`,
  },
  "prepare-ok": {
    phase: "phase2",
    part: "answer",
    noun: ({ opNumber, view }) => `the PrepareOk up to operation ${opNumber} in view ${view}`,
    verb: ({ opNumber, view }) => `acknowledges the log up to operation ${opNumber} of view ${view}`,
  },
  commit: {
    phase: "decision",
    noun: ({ commitNumber, view }) => `the Commit up to operation ${commitNumber} in view ${view}`,
    verb: ({ commitNumber }) => `announces commit-number ${commitNumber}`,
  },
  recovery: {
    phase: "other",
    part: "question",
    noun: ({ nonce }) => `the Recovery request (nonce ${nonce})`,
    verb: ({ nonce }) => `requests the state for its recovery (nonce ${nonce})`,
  },
  "recovery-response": {
    phase: "other",
    part: "answer",
    noun: ({ nonce, view, history }) =>
      `the RecoveryResponse for nonce ${nonce}: view ${view}${history === null ? "" : `, ${extent(history)}`}`,
    verb: ({ nonce, view, history }) =>
      `answers nonce ${nonce}: view ${view}${history === null ? "" : `, ${extent(history)}`}`,
  },
  request: forwarding,
  "get-state": {
    part: "question",
    noun: ({ opNumber, view }) => `the GetState for the log after operation ${opNumber} in view ${view}`,
    verb: ({ opNumber, view }) => `asks for the log after operation ${opNumber} in view ${view}`,
  },
  "new-state": {
    part: "answer",
    noun: ({ history, view }) => `the log from operation ${history.from} onwards in view ${view}`,
    verb: ({ history }) => `sends the log from operation ${history.from} onwards`,
  },
};

/** The phrasebook of Viewstamped Replication. */
export const replicationPhrases: Phrasebook<ViewstampedReplication> = {
  ...phrasesOfMessages(replicationMessages),
  wish: (request) => `to execute ${formatCommand(request)}`,
  decision,
  card: {
    disk: (disk) => ({ view: `${disk?.view ?? 0}` }),
    memory: ({ view, status, log }) => ({
      role:
        status.kind === "normal"
          ? status.primary === null
            ? "backup"
            : "primary"
          : status.kind.replace("-", " "),
      "in view": `${view}`,
      ...lastLines(log, "operation", ({ command }) => briefly(command)),
    }),
  },
};

function decision(decision: Decision): string {
  switch (decision.kind) {
    case "executed":
      return `executes operation ${decision.opNumber} (${formatCommand(decision.operation)})`;
    case "restored":
      return `restores a checkpoint up to operation ${decision.opNumber}`;
    case "answered":
      return describeAnswer(decision);
  }
}

const extent = ({ opNumber }: History): string =>
  opNumber === 0 ? "an empty log" : `a log up to operation ${opNumber}`;
