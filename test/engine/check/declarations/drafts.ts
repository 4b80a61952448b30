import type { Random } from "../../../../src/protocols/core/index.ts";
import {
  alarm,
  column,
  columns,
  effects,
  moods,
  words,
  type Draft,
  type Entry,
  type EventKind,
} from "../tiny-protocols.ts";

const times = <T>(length: number, item: (index: number) => T): T[] =>
  Array.from({ length }, (_, index) => item(index));

const anyMood = (random: Random): number => random.integer(0, moods - 1);

function anyEntry(random: Random, nodes: number, mood: number): Entry {
  if (random.chance(0.25)) return { mood, effects: [] };
  const effect = (): number =>
    random.chance(0.2) ? effects.setTimer : random.integer(0, effects.send + nodes * words - 1);
  return { mood: anyMood(random), effects: times(random.integer(0, 2), effect) };
}

/** Like `draft` of ../tiny-protocols.ts, but from a seed, several times faster, and with unlimited duplication. */
export const anyDraft = (random: Random, nodes = random.integer(1, 3)): Draft => ({
  nodes,
  table: times(nodes * columns * moods, (index) => anyEntry(random, nodes, index % moods)),
  network: {
    kind: random.pick(["unordered", "unordered", "fifo", "set"] as const),
    loss: random.pick([0, 0, 0, 1]),
    duplication: random.pick([0, 0, 0, 1, Infinity]),
  },
  crashes: {
    most: random.pick([0, 0, 1]),
    strikes: random.pick(["within steps", "between steps"] as const),
    restart: random.pick(["maybe never", "sooner or later"] as const),
  },
  timers: random.pick(["any moment", "any moment", "when quiet", "off"] as const),
  asked: times(nodes, (node) => node).filter(() => random.chance(0.5)),
  wanted: anyMood(random),
  due: random.integer(-1, moods - 1),
  constraint: random.pick(["none", "none", "few messages"] as const),
});

/** The same draft with a few other entries. */
export const perturbed = (random: Random, draft: Draft): Draft => ({
  ...draft,
  table: draft.table.map((entry, index) =>
    random.chance(0.08) ? anyEntry(random, draft.nodes, index % moods) : entry,
  ),
});

/** Nodes that all follow the same rules. @param hasIds whether a mood is the id of a node, such as a leader. */
export function symmetricDraft(random: Random, hasIds: boolean): Draft {
  const base = anyDraft(random, hasIds ? moods : random.integer(2, 3));
  const everybody = times(base.nodes, (node) => node);
  const rules = times(columns * moods, (index) => anyEntry(random, 3, index % moods));
  const entryFor = (node: number, input: number, mood: number): Entry => {
    // With ids, a rule knows three nodes: this one, the one that its mood names, and the third.
    const named = input === column.start ? node : mood;
    const roles = named === node ? [node, node, node] : [node, named, 3 - node - named];
    const rule = rules[input * moods + (hasIds ? Number(named !== node) : mood)]!;
    const others = everybody.filter((other) => other !== node);
    const receivers = [[node], others, hasIds ? [roles[1]!] : []];
    const sends = (code: number): readonly number[] =>
      receivers[Math.floor(code / words)]!.map((to) => effects.send + to * words + (code % words));
    return {
      mood: hasIds ? roles[rule.mood]! : rule.mood,
      effects: rule.effects.flatMap((code) => (code < effects.send ? [code] : sends(code - effects.send))),
    };
  };
  const table = everybody.flatMap((node) =>
    times(columns * moods, (index) => entryFor(node, Math.floor(index / moods), index % moods)),
  );
  // The first start is the one step that need not be symmetric: it lets the nodes name each other.
  const firstMoods = everybody.map(() => anyMood(random));
  const isStart = (index: number): boolean => Math.floor(index / moods) % columns === column.start;
  const namesOthers = hasIds && base.crashes.most === 0;
  return {
    ...base,
    table: table.map((entry, index) =>
      namesOthers && isStart(index)
        ? { ...entry, mood: firstMoods[Math.floor(index / (columns * moods))]! }
        : entry,
    ),
    network: { ...base.network, kind: random.pick(["unordered", "set"] as const) },
    crashes: { ...base.crashes, strikes: "between steps" },
    asked: random.pick([[], everybody]),
  };
}

export const eventKinds: readonly EventKind[] = [
  "start",
  "message",
  "timer",
  "request",
  "persist",
  "send",
  "set-timer",
  "cancel-timer",
  "decide",
];

/** A monitor of three kinds of events. Only its highest level can raise the alarm, so that many protocols never do. */
export function anyMonitor(random: Random, nodes: number): NonNullable<Draft["monitor"]> {
  const kinds = random.shuffle(eventKinds).slice(0, 3);
  const next = (): readonly number[] =>
    times(alarm, (level) => random.integer(Math.max(0, level - 1), level + 1));
  return times(nodes, () =>
    Object.fromEntries(kinds.filter((_, at) => at === 0 || random.chance(0.7)).map((kind) => [kind, next()])),
  );
}
