import { isFaultyState } from "../../../protocols/byzantine/index.ts";
import type { Name, Phrasebook, ProtocolTypes } from "../../../protocols/core/index.ts";
import { formatValue } from "../words.ts";
import { isRecord } from "../../../text/index.ts";
import type { PlayerCard } from "./data.ts";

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
  return Object.fromEntries(rawFacts<never>(data, () => undefined));
}

/** One fact for each key of the data. It is text, unless `draw` has something better. */
export function rawFacts<Drawn>(
  data: unknown,
  draw: (key: string, value: unknown) => Drawn | undefined,
): readonly (readonly [label: string, fact: Drawn | string])[] {
  if (data === null || data === undefined) return [];
  return Object.entries(isRecord(data) ? data : { state: data }).map(([key, value]) => [
    splitCamelCase(key),
    draw(key, value) ?? formatValue(value, 60),
  ]);
}

/** `highestBallot` → `highest ballot`. */
export const splitCamelCase = (key: string): string =>
  key.replaceAll(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
