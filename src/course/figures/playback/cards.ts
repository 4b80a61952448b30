import { isFaultyState } from "../../../protocols/byzantine/index.ts";
import { formatData, type Name, type Phrasebook, type ProtocolTypes } from "../../../protocols/core/index.ts";
import { shortened } from "../words.ts";
import { isRecord } from "../../../text/index.ts";
import type { Fact, PlayerCard } from "./data.ts";

/** A snapshot of a node between two steps. */
export interface NodeSnapshot<V extends ProtocolTypes> {
  readonly isUp: boolean;
  /** Null while the node is down, or if only its persisted state is known. */
  readonly state: V["state"] | null;
  readonly disk: V["persisted"] | null;
}

/** Builds the card that shows a node's state, using the protocol's own labels where it provides them. */
export function cardOf<V extends ProtocolTypes>(
  { isUp, state, disk }: NodeSnapshot<V>,
  { card }: Partial<Phrasebook<V>>,
  name: Name,
): PlayerCard {
  const { role = "", ...memory } = state === null ? {} : memoryFacts(state, card, name);
  return {
    role: isUp ? role : "is down",
    isUp,
    disk: Object.entries(card?.disk(disk, name) ?? defaultFacts(disk)),
    memory: Object.entries(memory),
  };
}

function memoryFacts<V extends ProtocolTypes>(
  state: V["state"],
  card: Phrasebook<V>["card"],
  name: Name,
): ReturnType<typeof defaultFacts> {
  if (isFaultyState(state)) return { role: "Byzantine" };
  try {
    return card?.memory(state, name) ?? defaultFacts(state);
  } catch {
    // A wrapper protocol may inherit the inner protocol's phrases although its state has a different shape.
    return defaultFacts(state);
  }
}

/** The fallback for data that the protocol has no labels for: one line for each key. */
function defaultFacts(data: unknown): Readonly<Record<string, string>> & { readonly role?: string } {
  if (data === null || data === undefined) return {};
  if (!isRecord(data)) return { state: formatFact(data) };
  return Object.fromEntries(
    Object.entries(data).map(([key, value]): Fact => [splitCamelCase(key), formatFact(value)]),
  );
}

const formatFact = (value: unknown): string =>
  shortened(typeof value === "string" ? value : formatData(value), 60);

/** `highestBallot` → `highest ballot`. */
export const splitCamelCase = (key: string): string =>
  key.replaceAll(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
