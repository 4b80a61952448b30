import type { MessageMeaning } from "../protocols/core/index.ts";
import { pbftMessages } from "../protocols/pbft/index.ts";
import { isRecord } from "../text/index.ts";
import type { MessageRole, MessageRoles } from "./messages.ts";
import type { SpaceTimeOptions } from "./space-time/index.ts";
import { defaultLabels, formatValue, kindOf } from "./words.ts";

/** Options for space-time diagrams of Fast Paxos: labels that include the round. */
export const fastPaxosLabels: Pick<SpaceTimeOptions, "words"> = { words: { message: fastPaxosMessage } };

/** Puts the round after the kind: `2b (1) drains`, `2a (1) any`. */
function fastPaxosMessage(message: unknown): string {
  if (!isRecord(message) || typeof message["round"] !== "number") return defaultLabels.message(message);
  return [kindOf(message), `(${message["round"]})`, fastPaxosPayload(message)].join(" ").trim();
}

function fastPaxosPayload(message: Readonly<Record<string, unknown>>): string {
  const { kind, ask, value, vrnd, vval } = message;
  if (kind === "1b") return vrnd === 0 ? "never voted" : `last: ${formatValue(vval)} (${formatValue(vrnd)})`;
  if (kind === "2a" && isRecord(ask)) return ask["kind"] === "any" ? "any" : formatValue(ask["value"]);
  return value === undefined ? "" : formatValue(value);
}

export function request(request: unknown): string {
  return isRecord(request) ? `requests ${formatValue(request["command"])}` : kindOf(request);
}

/** Derives roles from a protocol's message table, skipping kinds that belong to no phase. */
export function rolesOf(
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
