import type { Name, Phrasebook, ProtocolTypes } from "../protocols/core/index.ts";
import { cardOf } from "./playback/cards.ts";
import type { ShownMessage, Move, Playback, PlayerCard, Sent } from "./playback/data.ts";

/**
 * Part of a state space, serialised for the explorer. Repeated items are stored once and referenced by index, and the
 * explorer needs neither a kernel nor a network.
 */
export interface ExplorerData {
  readonly title: string;
  readonly names: readonly string[];
  /** The distinct node states. */
  readonly views: readonly NodeCondition[];
  /** The distinct messages, formatted for display. */
  readonly letters: readonly ExplorerMessage[];
  /** The distinct event descriptions. */
  readonly sentences: readonly string[];
  readonly states: readonly ExplorerState[];
  /** The run that is shown first. It starts in state 0, and each number is an index into the current state's `events`. */
  readonly run: readonly number[];
}

export interface NodeCondition {
  readonly isUp: boolean;
  readonly state: unknown;
  readonly disk: unknown;
  readonly timers: readonly string[];
}

export interface ExplorerMessage {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

export interface ExplorerState {
  /** For each node, its index in `views`. */
  readonly nodes: readonly number[];
  /** Indices in `letters`, one for each message in flight. */
  readonly inFlight: readonly number[];
  /** The enabled events; null if this state was not expanded. */
  readonly events: readonly ExplorerEvent[] | null;
  /** Describes the property that is violated on entering this state; null if there is none. */
  readonly broken: string | null;
}

export interface ExplorerEvent {
  /** The index of its description in `sentences`. */
  readonly sentence: number;
  /** Whether it is a fault, which the view marks. */
  readonly isFault: boolean;
  /** The index of the next state. */
  readonly to: number;
}

/** Converts part of a state space to the player's format, in which any enabled event can be selected in any state. */
export function explorerPlayback<V extends ProtocolTypes>(
  data: ExplorerData,
  phrases: Partial<Phrasebook<V>> = {},
): Playback {
  const { title, names, views, letters, states, run } = data;
  const name: Name = (node) => names[node] ?? `node ${node}`;
  const values = [...new Set(letters.flatMap(({ text }) => valueIn(text) ?? []))];
  return {
    title,
    lanes: names,
    others: 0,
    you: null,
    cards: views.map((view): PlayerCard => cardOf(view as Parameters<typeof cardOf<V>>[0], phrases, name)),
    letters: letters.map(({ text }): ShownMessage => {
      const value = valueIn(text);
      return { text, ...(value !== undefined && { value: values.indexOf(value) }) };
    }),
    values,
    beginning: states[0]!.nodes,
    situations: states.map((state) => ({
      moves: (state.events ?? []).map((event) => moveOf(event, state, data)),
      ...(state.events === null && { isOpen: true as const }),
      ...(state.broken !== null && {
        ending: {
          verdict: "broken" as const,
          text: state.broken.replace(/\bnode (\d+)\b/g, (_, node: string) => name(Number(node))),
        },
      }),
    })),
    mainSteps: run.length,
    main: run,
  };
}

/** Derives a move from the difference between two states: messages added or removed, and nodes that changed. */
function moveOf(
  event: ExplorerEvent,
  before: ExplorerState,
  { states, letters, sentences }: ExplorerData,
): Move {
  const after = states[event.to]!;
  const changed = after.nodes.flatMap((view, node) => (view === before.nodes[node] ? [] : [node]));
  const [sent, removed] = [
    multisetDifference(after.inFlight, before.inFlight),
    multisetDifference(before.inFlight, after.inFlight),
  ];
  const arrived = removed[0] === undefined ? undefined : letters[removed[0]];
  const isLoss = event.isFault && changed.length === 0 && arrived !== undefined;
  const lane = isLoss ? null : (changed[0] ?? arrived?.to ?? sentBy(sent, letters) ?? null);
  // Messages from a node to itself are not drawn.
  const others = sent.filter((messageIndex) => letters[messageIndex]!.from !== letters[messageIndex]!.to);
  const sends = others.map((messageIndex): Sent => ({ to: letters[messageIndex]!.to, letter: messageIndex }));
  return {
    to: event.to,
    text: sentences[event.sentence]!,
    lane,
    kind: isLoss ? "loss" : event.isFault ? "crash" : arrived === undefined ? "request" : "message",
    ...(arrived !== undefined && !isLoss && { hears: { from: arrived.from, letter: removed[0]! } }),
    ...(arrived !== undefined &&
      isLoss && { loses: { from: arrived.from, to: arrived.to, letter: removed[0]! } }),
    ...(sends.length > 0 && { sends }),
    ...(changed.length > 0 && { cards: changed.map((node) => [node, after.nodes[node]!] as const) }),
  };
}

const sentBy = (sent: readonly number[], letters: ExplorerData["letters"]): number | undefined =>
  sent[0] === undefined ? undefined : letters[sent[0]]!.from;

/** The multiset difference of two lists. */
function multisetDifference(items: readonly number[], others: readonly number[]): readonly number[] {
  const left = new Map([...Map.groupBy(others, (item) => item)].map(([item, all]) => [item, all.length]));
  return items.filter((item) => {
    const count = left.get(item) ?? 0;
    left.set(item, count - 1);
    return count <= 0;
  });
}

/** Extracts the first value from a description, where values appear in quotation marks. */
const valueIn = (text: string): string | undefined => /“([^”]{1,24})”/.exec(text)?.[1];
