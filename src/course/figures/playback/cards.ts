import { isFaultyState } from "../../../protocols/byzantine/index.ts";
import { inWords, type Name, type Phrasebook, type Vocabulary } from "../../../protocols/core/index.ts";
import { isRecord, shortened } from "../words.ts";
import type { Fact, PlayerCard } from "./data.ts";

/** A snapshot of a node between two steps. */
export interface NodeSeen<V extends Vocabulary> {
  readonly isUp: boolean;
  /** Null while the node is down, or if only its persisted state is known. */
  readonly state: V["state"] | null;
  readonly disk: V["persisted"] | null;
}

/** Builds the card that shows a node's state, using the protocol's own labels where it provides them. */
export function cardOf<V extends Vocabulary>(
  { isUp, state, disk }: NodeSeen<V>,
  { card }: Partial<Phrasebook<V>>,
  name: Name,
): PlayerCard {
  const { role = "", ...memory } = state === null ? {} : knownTo(state, card, name);
  return {
    role: isUp ? role : "is down",
    isUp,
    disk: Object.entries(card?.disk(disk, name) ?? factsIn(disk)),
    memory: Object.entries(memory),
  };
}

function knownTo<V extends Vocabulary>(
  state: V["state"],
  card: Phrasebook<V>["card"],
  name: Name,
): ReturnType<typeof factsIn> {
  if (isFaultyState(state)) return { role: "Byzantine" };
  try {
    return card?.memory(state, name) ?? factsIn(state);
  } catch {
    // A wrapper protocol may inherit the inner protocol's phrases although its state has a different shape.
    return factsIn(state);
  }
}

/** The fallback for data that the protocol has no labels for: one line for each key. */
function factsIn(data: unknown): Readonly<Record<string, string>> & { readonly role?: string } {
  if (data === null || data === undefined) return {};
  if (!isRecord(data)) return { state: told(data) };
  return Object.fromEntries(Object.entries(data).map(([key, value]): Fact => [spaced(key), told(value)]));
}

const told = (value: unknown): string => shortened(typeof value === "string" ? value : inWords(value), 60);

/** `highestBallot` → `highest ballot`. */
const spaced = (key: string): string =>
  key.replaceAll(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
