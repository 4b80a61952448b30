import {
  type NodeId,
  type Phrasebook,
  type Time,
  unchanged,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import type { StepTaken, Trace, TraceEvent } from "../../engine/sim/index.ts";
import type { DrawnFact, Playback, PlayerCard } from "../playback/data.ts";
import type { SheetRecorder } from "./log-sheets.ts";
import { initialCard, type TracedRun, stepsOf } from "./steps.ts";
import { Store } from "./store.ts";

/** The maximum number of lanes, unless the caller lists the nodes to draw. */
export const maxLanes = 7;

/** The nodes that do more than start silently, or to which a message is lost. If there are none, returns all nodes. */
export function activeNodes<V extends ProtocolTypes>({ names, events }: Trace<V>): readonly NodeId[] {
  const active = new Set(
    events.flatMap((event) => {
      if (!("node" in event) || ["start", "set-timer", "cancel-timer"].includes(event.kind)) return [];
      return event.kind === "drop" ? [event.node, event.to] : [event.node];
    }),
  );
  return [...names.keys()].filter((node) => active.size === 0 || active.has(node));
}

/**
 * Selects the nodes to draw. In a large cluster, it picks the requested nodes and those with the most notable events.
 */
export function selectLanes<V extends ProtocolTypes>(
  { names, events }: Trace<V>,
  requested: readonly string[] = [],
): readonly NodeId[] {
  const weights = new Map<NodeId, number>();
  const add = (node: NodeId, weight: number): void => {
    weights.set(node, (weights.get(node) ?? 0) + weight);
  };
  const decided = new Set<string>();
  for (const event of events) {
    switch (event.kind) {
      case "request":
        add(event.node, 1000);
        break;
      case "crash":
      case "pause":
        add(event.node, 100);
        break;
      case "decide": {
        // Favour the first node to decide each distinct value.
        const decision = JSON.stringify(event.decision);
        add(event.node, decided.has(decision) ? 1 : 500);
        decided.add(decision);
        break;
      }
      case "send":
        // Favour leaders, which send the most messages.
        add(event.node, 1 / names.length);
        break;
      case "deliver":
      case "timer":
        add(event.node, 0);
        break;
      default:
    }
  }
  for (const node of names.keys()) if (requested.includes(names[node]!)) add(node, Infinity);
  const candidates = weights.size === 0 ? [...names.keys()] : [...weights.keys()];
  if (candidates.length <= maxLanes) return candidates.toSorted((a, b) => a - b);
  const byWeight = candidates.toSorted((a, b) => weights.get(b)! - weights.get(a)! || a - b);
  return byWeight.slice(0, maxLanes - 2).toSorted((a, b) => a - b);
}

/**
 * Projects a run onto one node, up to and including the input of the given step. The result has only that node's
 * events, timed by its local clock, and omits its response to the last input.
 */
export function localView<V extends ProtocolTypes>(
  { trace, steps }: TracedRun<V>,
  { node, event: last }: StepTaken<V>,
): TracedRun<V> {
  const taken = new Map(steps.map((step) => [step.event, step]));
  const events: TraceEvent<V>[] = [];
  const own: StepTaken<V>[] = [];
  let at = 0;
  for (const [index, event] of trace.events.slice(0, last + 1).entries()) {
    if (!("node" in event) || event.node !== node || !seenKinds.has(event.kind)) continue;
    const step = taken.get(index);
    if (step !== undefined) {
      at = step.context.now;
      // A node can only infer a crash from its restart.
      if (event.kind === "start" && events.length > 0) events.push({ kind: "crash", node, at });
      const transition = index === last ? unchanged(step.before) : step.transition;
      own.push({ ...step, transition, event: events.length });
    }
    // Erase message ids, which would reveal how many messages other nodes have sent.
    events.push({ ...event, at, ...("id" in event && { id: 0 }) });
  }
  return { trace: { protocol: trace.protocol, names: trace.names, seed: 0, events }, steps: own };
}

const seenKinds: ReadonlySet<TraceEvent["kind"]> = new Set([
  "start",
  "deliver",
  "timer",
  "request",
  "persist",
  "send",
  "decide",
] as const);

/**
 * Builds the playback of a node's local view. It depends only on `seen`, so other nodes' state cannot leak into it.
 *
 * @param from the time of the first step to show. Earlier steps only determine the state in which the node begins.
 * @param sheets if given, the view is played on a sheet.
 */
export function localPlayback<V extends ProtocolTypes>(
  seen: TracedRun<V>,
  you: NodeId,
  phrases: Partial<Phrasebook<V>>,
  from: Time = 0,
  sheets?: SheetRecorder,
): Playback {
  const { names, events } = seen.trace;
  const store = new Store(phrases, names);
  const nodes = knownNodes(you, seen);
  const lanes = new Map(nodes.map((node, lane) => [node, lane]));
  const kept = new Set([events.length - 1]);
  const all = stepsOf(seen, { store, phrases, lanes, kept, milestones: [] });
  const steps = all.filter(({ event }) => events[event]!.at >= from || kept.has(event));
  const earlierCards = new Map(all.slice(0, -steps.length).flatMap(({ move }) => move.cards ?? []));
  return {
    title: `You are ${names[you]}.`,
    lanes: nodes.map((node) => names[node]!),
    others: names.length - nodes.length,
    you: nodes.indexOf(you),
    isFog: true,
    beginning: nodes.map((node, lane) => earlierCards.get(lane) ?? initialCard(seen, node, store)),
    situations: [
      ...steps.map(({ move, event }, index) => ({
        moves: [{ ...move, to: index + 1, clock: events[event]!.at }],
      })),
      { moves: [] },
    ],
    cards: store.cards.map(withoutThresholds),
    letters: store.letters,
    values: store.values,
    ...(sheets && { votes: sheets.seenBy(you, seen.trace, steps) }),
  };
}

/** A game often asks whether the votes so far are enough, which a tally's empty seats would give away. */
function withoutThresholds(card: PlayerCard): PlayerCard {
  const { picture } = card;
  const hide = ([label, glyph]: DrawnFact): DrawnFact => [
    label,
    typeof glyph === "object" && "tally" in glyph ? { tally: glyph.tally } : glyph,
  ];
  return picture
    ? { ...card, picture: { ...picture, disk: picture.disk.map(hide), memory: picture.memory.map(hide) } }
    : card;
}

/** The nodes to draw in a local view: all of a small cluster, or else the first few that the node communicated with. */
function knownNodes<V extends ProtocolTypes>(you: NodeId, { trace }: TracedRun<V>): readonly NodeId[] {
  const all = [...trace.names.keys()];
  if (all.length <= maxLanes) return all;
  const met = trace.events.flatMap((event) =>
    event.kind === "send" ? [event.to] : event.kind === "deliver" ? [event.from] : [],
  );
  return [...new Set([you, ...met])].slice(0, maxLanes).toSorted((a, b) => a - b);
}
