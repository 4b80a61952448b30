import {
  createRandom,
  type Random,
  type Script,
  type ProtocolTypes,
  type Model,
} from "../../../protocols/core/index.ts";
import { stepKind, crashStride } from "../engine/step-kind.ts";
import type { NumberedStep } from "../engine/space.ts";
import { guarded } from "../guards.ts";
import { checkpoint } from "../interruption.ts";
import { requireValid } from "../validate.ts";
import { Cursor } from "./cursor.ts";

/** The number of runs to sample, and the maximum length of each. */
const sample = 200;
const maxSteps = 60;

/** Some runs of a model, and how often each kind of step was taken in a sample of runs. */
export interface TypicalRuns<V extends ProtocolTypes> {
  readonly scripts: readonly Script<V>[];
  /** The size of the sample. */
  readonly sample: number;
  readonly steps: readonly StepCount[];
}

/** The number of runs that took a kind of step, such as `message query`, `timer retry` or `a crash`. */
export interface StepCount {
  readonly kind: string;
  readonly runs: number;
}

/** Samples runs with uniformly random steps, and greedily picks those that show the most kinds of step not shown before. */
export function typicalRuns<V extends ProtocolTypes>(
  model: Model<V>,
  count: number,
  seed = 1,
): TypicalRuns<V> {
  requireValid(model, {});
  const cursor = new Cursor(guarded(model));
  const random = createRandom(seed);
  const runs = Array.from({ length: sample }, () => {
    const steps = randomRun(cursor, random);
    return { steps, kinds: new Set(steps.map((step) => kindOf(cursor, step))) };
  });
  const known = [...cursor.space.tables.events.values.keys()].map((actionId) =>
    kindOfEvent(cursor, actionId),
  );
  const kinds = new Set([...known.filter((kind) => kind !== null), ...runs.flatMap((run) => [...run.kinds])]);
  const shown = new Set<string>();
  const chosen = Array.from({ length: Math.min(count, sample) }, () => {
    const countUnseenKinds = (run: (typeof runs)[number]): number =>
      [...run.kinds].filter((kind) => !shown.has(kind)).length;
    const best = runs.reduce((a, b) => (countUnseenKinds(b) > countUnseenKinds(a) ? b : a));
    runs.splice(runs.indexOf(best), 1);
    for (const kind of best.kinds) shown.add(kind);
    return best;
  });
  const all = [...runs, ...chosen];
  return {
    scripts: chosen.map(({ steps }) => cursor.script(steps)),
    sample,
    steps: [...kinds]
      .map((kind) => ({ kind, runs: all.filter((run) => run.kinds.has(kind)).length }))
      .sort((a, b) => b.runs - a.runs || (a.kind < b.kind ? -1 : 1)),
  };
}

function randomRun<V extends ProtocolTypes>(cursor: Cursor<V>, random: Random): readonly NumberedStep[] {
  const { choices } = cursor;
  const steps: NumberedStep[] = [];
  for (let state = cursor.start; steps.length < maxSteps;) {
    checkpoint();
    cursor.withFaultContext(steps, () => cursor.expand(state));
    if (choices.count === 0) break;
    const choice = random.integer(0, choices.count - 1);
    steps.push(choices.step(choice));
    state = choices.state(choice);
  }
  return steps;
}

function kindOf<V extends ProtocolTypes>(cursor: Cursor<V>, { actionCode, actionId }: NumberedStep): string {
  switch (actionCode % crashStride) {
    case stepKind.crash:
      return "a crash";
    case stepKind.drop:
      return "a message is lost";
    case stepKind.duplicate:
      return "a message is duplicated";
    default:
      return kindOfEvent(cursor, actionId) ?? "a restart";
  }
}

function kindOfEvent<V extends ProtocolTypes>(cursor: Cursor<V>, actionId: number): string | null {
  const event = cursor.space.tables.events.value(actionId);
  switch (event.kind) {
    case "message":
      return `message ${nameOf(event.message)}`;
    case "timer":
      return `timer ${event.timer}`;
    case "request":
      return `request ${nameOf(event.request)}`;
    case "restart":
      return null;
  }
}

/** The name by which messages are grouped: the message itself if it is a string, and otherwise its `kind`. */
function nameOf(data: unknown): string {
  if (typeof data === "string") return `“${data}”`;
  const { kind } = Object(data) as { readonly kind?: unknown };
  return typeof kind === "string" ? kind : "";
}
