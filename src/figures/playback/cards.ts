import { isFaultyState } from "../../protocols/byzantine/index.ts";
import type { StepTaken } from "../../engine/sim/index.ts";
import {
  hintsIn,
  sameData,
  typesKey,
  withNames,
  type FieldHints,
  type Name,
  type NodeId,
  type Phrasebook,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { formatValue } from "../words.ts";
import { isRecord } from "../../text/index.ts";
import type { PlayerCard } from "./data.ts";

/** A snapshot of a node between two steps. */
export interface NodeSnapshot<V extends ProtocolTypes> {
  readonly isUp: boolean;
  /** Null while the node is down, or if only its persisted state is known. */
  readonly state: V["state"] | null;
  readonly disk: V["persisted"] | null;
}

/** Whether a step is a start that the narration mentions, because it does more than set timers. */
export const isNarratedStart = <V extends ProtocolTypes>({ input, transition }: StepTaken<V>): boolean =>
  input.kind === "start" &&
  transition.effects.some(({ kind }) => kind !== "set-timer" && kind !== "cancel-timer");

/** Builds the card that shows a node's state, using the protocol's own labels where it provides them. */
export function cardOf<V extends ProtocolTypes>(
  snapshot: NodeSnapshot<V>,
  phrases: Partial<Phrasebook<V>>,
  name: Name,
  node?: NodeId,
): PlayerCard {
  const { isUp, state, disk } = snapshot;
  const { card } = phrases;
  const shown = shownFields(snapshot, hintsIn(phrases), name, node);
  const { role = "", ...memory } =
    state === null ? {} : (memoryFacts(state, card, name) ?? defaultFacts(shown.state));
  return {
    role: isUp ? role : "is down",
    isUp,
    disk: Object.entries(card?.disk(disk, name) ?? defaultFacts(shown.disk)),
    memory: Object.entries(memory),
  };
}

function memoryFacts<V extends ProtocolTypes>(
  state: V["state"],
  card: Phrasebook<V>["card"],
  name: Name,
): ReturnType<typeof defaultFacts> | undefined {
  if (isFaultyState(state)) return { role: "Byzantine" };
  try {
    return card?.memory(state, name);
  } catch {
    // A wrapper protocol may inherit the inner protocol's phrases although its state has a different shape.
    return undefined;
  }
}

export type Fields = Readonly<Record<string, unknown>>;

/** A state or a disk as a record. Data of any other shape is a single field. */
export const fieldsOf = (data: unknown): Fields =>
  data === null || data === undefined ? {} : isRecord(data) ? data : { state: data };

/**
 * A node's raw fields, with names for node ids and without its constants. A constant is hidden only while it has its usual value,
 * since an explorer can leave the run in which it never changed. The `role` stays, as the caption of the card.
 */
export function shownFields<V extends ProtocolTypes>(
  { state, disk }: NodeSnapshot<V>,
  hints: FieldHints | undefined,
  name: Name,
  node?: NodeId,
): Readonly<Record<"state" | "disk", Fields>> {
  const constants = (node === undefined ? undefined : hints?.constants[node]) ?? {};
  const shown = (data: unknown, root: "state" | "disk"): Fields => {
    const fields = fieldsOf(data);
    const isShown = (key: string): boolean =>
      key === "role" || !Object.hasOwn(constants, key) || !sameData(constants[key], fields[key]);
    const named = withNames(fields, root, hints, name) as Fields;
    return Object.fromEntries(Object.entries(named).filter(([key]) => key !== typesKey && isShown(key)));
  };
  return { state: shown(state, "state"), disk: shown(disk, "disk") };
}

/** The fallback for data that the protocol has no labels for: one line for each key. */
function defaultFacts(data: Fields): Readonly<Record<string, string>> & { readonly role?: string } {
  return Object.fromEntries(rawFacts<never>(data, () => undefined));
}

/** One fact for each key of the data. It is text, unless `draw` has something better. */
export function rawFacts<Drawn>(
  data: Fields,
  draw: (key: string, value: unknown) => Drawn | undefined,
): readonly (readonly [label: string, fact: Drawn | string])[] {
  return Object.entries(data).map(([key, value]) => [
    splitCamelCase(key),
    draw(key, value) ?? formatValue(value, 60),
  ]);
}

/** `highestBallot` → `highest ballot`. */
export const splitCamelCase = (key: string): string =>
  key.replaceAll(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
