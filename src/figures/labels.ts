import { isRecord } from "../text/index.ts";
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
