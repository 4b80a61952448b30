import {
  explore,
  explorer,
  type Limits,
  type Model,
  type Report,
} from "../../../../src/engine/check/index.ts";
import type { Random } from "../../../../src/protocols/core/index.ts";
import { livenessOf, statesOf, stepsToViolation, type Found } from "../plain-search.ts";
import { effects, type Draft, type EventKind } from "../tiny-protocols.ts";
import { anyDraft, anyMonitor, eventKinds, perturbed, symmetricDraft } from "./drafts.ts";
import { invariantOf, livenessModel, modelOf, monitorOf, type IsWrong, type Named } from "./models.ts";

/** A model, and what the plain search, which knows none of its declarations, says about it. */
export interface Case {
  readonly model: Model<Named>;
  readonly search: () => Report<Named>;
  /** As {@link ./compare.ts} words the verdict of the checker. */
  readonly expected: string;
  /** Whether a declaration may be false, so that the checker may refuse the model. */
  readonly mayRefuse?: boolean;
  /** Whether a limit may end the search before its verdict. */
  readonly mayStop?: boolean;
  /** Whether the run of a violation need not be a shortest one. */
  readonly mayBeLonger?: boolean;
  /** Only where the checker leaves out no states. */
  readonly states?: number;
}

/** Small enough to compare many protocols, and large enough for something to happen. */
const size = { least: 6, most: 150 };

/** Draws until a draft has a suitable size. */
function drawn<T extends Draft>(draw: () => T, mustBeCut = false): readonly [T, readonly Found[]] {
  for (;;) {
    const draft = draw();
    const found = statesOf(draft, size.most);
    if (found === null || found.length < size.least) continue;
    if (!mustBeCut || found.some(({ isBeyond }) => isBeyond)) return [draft, found];
  }
}

/** A faulty checker may find infinitely many states. */
const unwatched: Limits = { surroundings: "not watched", states: 20 * size.most };

function safetyCase(model: Model<Named>, found: readonly Found[], isWrong?: IsWrong): Case {
  const steps = stepsToViolation(found, isWrong);
  const expected = steps === null ? "held" : `violated after ${steps}`;
  return { model, search: () => explore(model, unwatched), expected };
}

const livenessCase = (model: Model<Named>, draft: Draft, found: readonly Found[], limits = {}): Case => ({
  model,
  search: () => explore(model, { ...unwatched, ...limits }),
  expected: livenessOf(found, draft),
});

/** Picks a question so that the verdicts which are possible among these states are equally likely. */
function withRareVerdict(random: Random, draft: Draft, found: readonly Found[]): Draft {
  const questions = [0, 1, 2].map((wanted) => ({ ...draft, wanted, due: random.integer(-1, 2) }));
  return random.pick([...new Map(questions.map((one) => [livenessOf(found, one), one])).values()]);
}

function constrained(random: Random, isLimited: boolean): Case {
  const [first, found] = drawn(
    () => ({
      ...anyDraft(random),
      constraint: random.pick(["few messages", "few messages", "the last node stays up"] as const),
      manyMessages: random.integer(2, 4),
    }),
    true,
  );
  const draft = withRareVerdict(random, first, found);
  const limits = isLimited ? { states: random.integer(2, found.length) } : {};
  return {
    ...livenessCase(livenessModel(draft), draft, found, limits),
    mayStop: isLimited,
    states: found.length,
  };
}

/** The checker looks for endless runs in a partial graph from 5,000 states on. */
function large(random: Random): Case {
  for (;;) {
    const base: Draft = { ...anyDraft(random, 3), constraint: "few messages" };
    for (let manyMessages = 3, before = 0; manyMessages < 12; manyMessages++) {
      const found = statesOf({ ...base, manyMessages }, 25_000);
      if (found === null || found.length < Math.max(100, 1.5 * before)) break;
      before = found.length;
      if (found.length <= 10_000) continue;
      const draft = withRareVerdict(random, { ...base, manyMessages }, found);
      return {
        ...livenessCase(livenessModel(draft), draft, found, { states: 50_000 }),
        states: found.length,
      };
    }
  }
}

const monitored = (random: Random, draft: Draft): Draft => ({
  ...draft,
  monitor: anyMonitor(random, draft.nodes),
});

/** A false declaration hides one of the events that the monitor needs. */
function hiding(random: Random, key: "watches" | "sees", isTrue: boolean): Case {
  const [draft, found] = drawn(() => monitored(random, anyDraft(random)));
  const needs = (node: number, kind: EventKind): boolean => draft.monitor![node]![kind] !== undefined;
  const needed = eventKinds.filter((kind) => draft.monitor!.some((_, node) => needs(node, kind)));
  const [hidden, at] = [isTrue ? null : random.pick(needed), random.integer(0, draft.nodes - 1)];
  const declaration =
    key === "watches"
      ? { watches: needed.filter((kind) => kind !== hidden) }
      : {
          sees: (node: number, { kind }: { kind: EventKind }) =>
            needs(node, kind) && !(node === at && kind === hidden),
        };
  const model = { ...modelOf(draft), properties: [{ ...monitorOf(draft), ...declaration }] };
  return { ...safetyCase(model, found), mayRefuse: !isTrue };
}

const flaws = ["step", "idsUnder", "property", "invariant", "constraint"] as const;

function symmetric(random: Random, isTrue: boolean): Case {
  const flaw = isTrue ? null : random.pick(flaws);
  const hasIds = flaw === "idsUnder" || random.chance(0.5);
  const hasMonitor = flaw === "property" || (flaw !== "invariant" && random.chance(0.5));
  const [draft, found] = drawn((): Draft => {
    const equal = symmetricDraft(random, hasIds);
    const monitor = anyMonitor(random, equal.nodes);
    return {
      ...(flaw === "step" ? perturbed(random, equal) : equal),
      ...(hasMonitor && { monitor: flaw === "property" ? monitor : monitor.map(() => monitor[0]!) }),
      ...(flaw === "constraint" && {
        constraint: "the last node stays up",
        crashes: { ...equal.crashes, most: 1 },
      }),
    };
  });
  const [node, quiet] = [random.integer(0, draft.nodes - 1), random.chance(0.5)];
  const isWrong: IsWrong = (moods, messages) =>
    (!quiet || messages === 0) &&
    (flaw === "invariant"
      ? moods[node] === draft.wanted && moods.some((mood) => mood !== draft.wanted)
      : moods.every((mood) => mood !== null && mood === (hasIds ? moods[0] : draft.wanted)));
  const watches = eventKinds.filter((kind) => draft.monitor?.some((row) => row[kind] !== undefined));
  const model: Model<Named> = {
    ...modelOf(draft),
    ...(hasMonitor
      ? { properties: [{ ...monitorOf(draft), watches }] }
      : { invariants: [invariantOf(isWrong, quiet)] }),
    sometimes: [
      { name: "word 1 is sent", event: (_, event) => event.kind === "send" && event.message === 1 },
    ],
    symmetry: {
      nodes: [...Array(draft.nodes).keys()],
      idsUnder: hasIds && flaw !== "idsUnder" ? ["mood"] : [],
    },
  };
  return { ...safetyCase(model, found, hasMonitor ? undefined : isWrong), mayRefuse: !isTrue };
}

/** A random monitor often depends on when the listener takes its steps. */
function listening(random: Random): Case {
  const [draft, found] = drawn((): Draft => {
    const base = anyDraft(random, random.integer(2, 3));
    const listener = base.nodes - 1;
    const firstOfListener = (listener * base.table.length) / base.nodes;
    return monitored(random, {
      ...base,
      table: base.table.map((entry, at) =>
        at < firstOfListener ? entry : { ...entry, effects: entry.effects.map(() => effects.decide) },
      ),
      asked: base.asked.filter((node) => node !== listener),
      crashes: { ...base.crashes, most: 0 },
      constraint: "none",
    });
  });
  const model = { ...modelOf(draft), properties: [monitorOf(draft)], listeners: [draft.nodes - 1] };
  return { ...safetyCase(model, found), mayBeLonger: true };
}

/** Node 0 counts the expiries of its timer. The declaration is false if it gives up after some of them. */
function counting(random: Random, isTrue: boolean): Case {
  const [first, found] = drawn((): Draft => {
    const base = anyDraft(random);
    const patience = isTrue ? {} : { patience: random.integer(1, 4) };
    return { ...base, crashes: { ...base.crashes, most: 0 }, timers: "any moment", ...patience };
  });
  const draft = isTrue ? withRareVerdict(random, first, found) : first;
  const model: Model<Named> = {
    ...livenessModel(draft, random.integer(0, 1)),
    counters: ["round"],
    within: { name: "a few rounds", state: ({ round = 0 }) => round < 3 },
  };
  return { ...livenessCase(model, draft, found), mayRefuse: !isTrue };
}

/** Saves a search of one draft and resumes it with another. No change shows in the source text of a function. */
function resumed(random: Random, isTrue: boolean): Case {
  const [draft, found] = drawn(() => monitored(random, anyDraft(random)));
  const changes: readonly (() => Draft)[] = [
    () => perturbed(random, draft),
    () => monitored(random, draft),
    () => ({ ...draft, wanted: (draft.wanted + 1) % 3 }),
    () => ({ ...draft, manyMessages: 2 }),
  ];
  const isWrongIn =
    ({ wanted }: Draft): IsWrong =>
    (moods) =>
      wanted > 0 && moods[0] === wanted;
  const modelFor = (one: Draft): Model<Named> => ({
    ...modelOf(one),
    properties: [monitorOf(one)],
    invariants: [invariantOf(isWrongIn(one), false)],
  });
  const first = explorer(modelFor(isTrue ? draft : random.pick(changes)()), {
    ...unwatched,
    states: random.integer(3, found.length),
  });
  while (first.advance(1_000));
  if (first.report().ended !== "state limit") return resumed(random, isTrue);
  const model = modelFor(draft);
  const search = (): Report<Named> => {
    const second = explorer(model, unwatched, first.save!()!);
    while (second.advance(1_000));
    return second.report();
  };
  return { ...safetyCase(model, found, isWrongIn(draft)), search, mayRefuse: !isTrue };
}

export const kinds = {
  "constraint and eventually": (random) => constrained(random, false),
  "constraint, eventually and a limit": (random) => constrained(random, true),
  "true watches": (random) => hiding(random, "watches", true),
  "false watches": (random) => hiding(random, "watches", false),
  "true sees": (random) => hiding(random, "sees", true),
  "false sees": (random) => hiding(random, "sees", false),
  "true symmetry": (random) => symmetric(random, true),
  "false symmetry": (random) => symmetric(random, false),
  listeners: listening,
  "true counters": (random) => counting(random, true),
  "false counters": (random) => counting(random, false),
  "resumed unchanged": (random) => resumed(random, true),
  "resumed after a change": (random) => resumed(random, false),
  "above 10,000 states": large,
} satisfies Record<string, (random: Random) => Case>;

export type Kind = keyof typeof kinds;
