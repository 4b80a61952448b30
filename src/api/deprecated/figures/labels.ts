import { isRecord } from "../../../text/index.ts";
import { hotStuffMessages } from "../../../protocols/hotstuff/index.ts";
import { raftMessages } from "../../../protocols/raft/index.ts";
import { replicationMessages } from "../../../protocols/viewstamped-replication/index.ts";
import { zabMessages } from "../../../protocols/zab/index.ts";
import { pbftMessages } from "../../../protocols/pbft/index.ts";
import { formatBallot, type MessageMeaning } from "../../../protocols/core/index.ts";
import type { SpaceTimeOptions } from "../../../figures/space-time/index.ts";
import { defaultLabels, formatValue, kindOf } from "../../../figures/words.ts";
import type { MessageRole, MessageRoles } from "../../../figures/messages.ts";
import type { LogTerms } from "../../../figures/log/options.ts";

/** Options for space-time diagrams of Multi-Paxos: labels name the slot, and heartbeats are left out. */
export const multiPaxosLabels: Pick<SpaceTimeOptions, "words" | "filter"> = {
  filter: ({ kind }) => kind !== "heartbeat" && kind !== "alive",
  words: {
    message: (message) => withSlot(message, kindOf(message)),
    request: (request) =>
      isRecord(request) && typeof request["client"] === "number"
        ? `client ${request["client"]}`
        : defaultLabels.request(request),
    decision: (decision) => {
      const kind = kindOf(decision);
      return kind === "applied" ? withSlot(decision, "applies") : kind;
    },
  },
};

/** Appends the slot number to a label, if the data has one: `accept 3`. */
const withSlot = (data: unknown, words: string): string =>
  isRecord(data) && typeof data["slot"] === "number" ? `${words} ${data["slot"]}` : words;

/** Options for space-time diagrams of Chained HotStuff. */
export const hotStuffLabels: Pick<SpaceTimeOptions, "roles" | "words"> = {
  roles: rolesOf(hotStuffMessages, {
    forward: { name: "request" },
    generic: { name: "block" },
    "new-view": { name: "certificate for the next leader" },
    reply: { part: "answer" },
  }),
  words: { message: hotStuffMessage, request, decision: hotStuffDecision },
};

/**
 * Labels such as `block 3 drains`, `vote 3` and `lead view 4`; a block without commands has only its view.
 */
function hotStuffMessage(message: unknown): string {
  if (!isRecord(message)) return kindOf(message);
  const view = formatValue(message["view"]);
  switch (message["kind"]) {
    case "forward":
      return `request ${formatCommands(message)}`;
    case "generic": {
      const block = isRecord(message["block"]) ? message["block"] : {};
      return `block ${formatValue(block["view"])} ${formatCommands(block)}`.trim();
    }
    case "vote":
      return `vote ${view}`;
    case "new-view":
      return `lead view ${view}`;
    case "reply":
      return `reply ${formatValue(message["result"])}`;
    default:
      return kindOf(message);
  }
}

function hotStuffDecision(decision: unknown): string {
  if (!isRecord(decision)) return kindOf(decision);
  return decision["kind"] === "answered"
    ? `its client gets “${formatValue(decision["result"])}”`
    : `executes ${formatCommands(decision) || "an empty block"}`;
}

function formatCommands({ commands }: Readonly<Record<string, unknown>>): string {
  const list: readonly unknown[] = Array.isArray(commands) ? commands : [];
  return list.map((command) => (isRecord(command) ? formatValue(command["command"]) : "")).join(" and ");
}

type Labels = Pick<SpaceTimeOptions, "roles" | "words">;

/** Options for space-time diagrams of Raft. */
export const raftLabels: Labels = { roles: rolesOf(raftMessages), words: { decision: logDecision } };

/** Options for space-time diagrams of Zab. Discovery has the colour of phase 1, broadcast that of phase 2. */
export const zabLabels: Labels = { roles: rolesOf(zabMessages), words: { decision: logDecision } };

/** Options for space-time diagrams of Viewstamped Replication. */
export const viewstampedReplicationLabels: Labels = {
  roles: rolesOf(replicationMessages),
  words: { decision: logDecision },
};

/** Labels a log event with its index: `applied 2`. */
function logDecision(decision: unknown): string {
  if (!isRecord(decision)) return kindOf(decision);
  const position = decision["index"] ?? decision["opNumber"];
  return typeof position === "number" ? `${kindOf(decision)} ${position}` : kindOf(decision);
}

export const zabLogTerms: LogTerms = {
  place: "position",
  places: "positions",
  first: 1,
  number: formatBallot,
  attempt: ({ round }) => `epoch ${round}`,
  colouredAs: ({ round }) => ({ round, node: 0 }),
  kept: "in the history",
  settled: "known to be committed, delivered",
};

function request(request: unknown): string {
  return isRecord(request) ? `requests ${formatValue(request["command"])}` : kindOf(request);
}

/** Derives roles from a protocol's message table, skipping kinds that belong to no phase. */
function rolesOf(
  table: Readonly<Record<string, MessageMeaning<never>>>,
  changes: Readonly<Record<string, Partial<MessageRole>>> = {},
): MessageRoles {
  const roles = Object.entries(table).flatMap(([kind, { phase, part = "question" }]) =>
    phase === undefined ? [] : [[kind, { phase, part, ...changes[kind] }] as const],
  );
  return Object.fromEntries(roles);
}

/** Options for space-time diagrams of PBFT. */
export const pbftLabels: Pick<SpaceTimeOptions, "roles" | "words"> = {
  // Prepares and commits are both all-to-all, so only prepares are dashed to tell them apart.
  roles: rolesOf(pbftMessages, {
    commit: { part: "question" },
    reply: { part: "answer" },
    checkpoint: { part: "answer" },
  }),
  words: { message: pbftMessage, request, decision: pbftDecision },
};

/**
 * Puts view and sequence number after the kind: `pre-prepare 0·1 drains`; votes show the start of their
 * digest.
 */
function pbftMessage(message: unknown): string {
  if (!isRecord(message)) return kindOf(message);
  const kind = kindOf(message);
  const position = `${formatValue(message["view"])}·${formatValue(message["sequence"])}`;
  switch (kind) {
    case "request":
      return `${kind} ${formatValue(message["operation"])}`;
    case "pre-prepare":
      return `${kind} ${position} ${formatBatch(message)}`;
    case "prepare":
    case "commit":
      return `${kind} ${position} ${formatValue(message["digest"]).slice(0, 4)}`;
    case "reply":
      return `${kind} ${formatValue(message["result"])}`;
    case "view-change":
      return `to view ${formatValue(message["view"])}${formatPrepared(message)}`;
    case "new-view": {
      const batches = asRecords(message["prePrepares"]).map((prePrepare) => formatBatch(prePrepare));
      return `view ${formatValue(message["view"])} begins${batches.length > 0 ? `: ${batches.join(", ")}` : ""}`;
    }
    case "checkpoint":
      return `${kind} ${formatValue(message["sequence"])}`;
    default:
      return kind;
  }
}

function formatPrepared(viewChange: Readonly<Record<string, unknown>>): string {
  const prepared = asRecords(viewChange["prepared"]).map((certificate) =>
    formatBatch(certificate["prePrepare"]),
  );
  return prepared.length === 0 ? "" : ` (${prepared.join(", ")} prepared)`;
}

function pbftDecision(decision: unknown): string {
  if (!isRecord(decision)) return kindOf(decision);
  switch (decision["kind"]) {
    case "executed": {
      const commands = asRecords(decision["executed"]).map((command) => formatValue(command["command"]));
      return `executes ${formatValue(decision["sequence"])}: ${commands.join(", ") || "nothing"}`;
    }
    case "answered":
      return `its client gets “${formatValue(decision["result"])}”`;
    default:
      return `is ${kindOf(decision)}`;
  }
}

function formatBatch(prePrepare: unknown): string {
  const batch = isRecord(prePrepare) ? asRecords(prePrepare["batch"]) : [];
  return batch.map((request) => formatValue(request["operation"])).join(" and ") || "nothing";
}

function asRecords(list: unknown): readonly Readonly<Record<string, unknown>>[] {
  return Array.isArray(list) ? list.filter((item) => isRecord(item)) : [];
}
