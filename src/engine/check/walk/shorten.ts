import type { ProtocolTypes } from "../../../protocols/core/index.ts";
import { type NumberedStep, type Sink, type Space } from "../engine/space.ts";
import { Search } from "../engine/search.ts";
import { pathEndAt } from "../engine/state-store.ts";
import { checkpoint, unlessInterrupted } from "../interruption.ts";
import type { Violation } from "../report.ts";
import type { Cursor, WalkViolation } from "./cursor.ts";

/** A run that ends with a violation. */
export interface ViolatingRun {
  readonly steps: readonly NumberedStep[];
  readonly violation: WalkViolation;
}

/** The state limit for the search among a run's own steps. */
const maxStates = 20_000;

/** Shrinks a run, and returns it as a violation with a script. */
export function shortViolation<V extends ProtocolTypes>(cursor: Cursor<V>, run: ViolatingRun): Violation<V> {
  const { steps, violation } = shorten(cursor, run);
  const { kind, property, problem } = violation;
  return { kind, property, problem, script: cursor.script(steps) };
}

/** Shrinks a run while it still violates the same property. If interrupted, it returns the shortest run found so far. */
function shorten<V extends ProtocolTypes>(cursor: Cursor<V>, run: ViolatingRun): ViolatingRun {
  const shorter = removeNeedlessSteps(cursor, run);
  return unlessInterrupted(() => searchAmongSteps(cursor, shorter)) ?? shorter;
}

/**
 * Delta debugging (Zeller and Hildebrandt, *Simplifying and Isolating Failure-Inducing Input*, 2002): removes ever
 * smaller parts of the run while it still violates the property. Steps that depended on a removed part are dropped too.
 */
function removeNeedlessSteps<V extends ProtocolTypes>(cursor: Cursor<V>, run: ViolatingRun): ViolatingRun {
  let shortest = run;
  for (let part = Math.ceil(run.steps.length / 2); part > 0;) {
    const { steps, violation } = shortest;
    let shorter: ViolatingRun | null = null;
    // Start from the end, because fewer steps depend on late ones.
    for (let end = steps.length; end > 0 && shorter === null; end -= part) {
      const start = Math.max(0, end - part);
      const rest = steps.toSpliced(start, end - start);
      const found = unlessInterrupted(() => replay(cursor, rest, violation.property));
      if (found === undefined) return shortest;
      if (found !== null && found.steps.length < steps.length) shorter = found;
    }
    if (shorter !== null) shortest = shorter;
    else part = part === 1 ? 0 : Math.ceil(part / 2);
  }
  return shortest;
}

/** Replays those of the steps that are enabled, until the property is violated. Returns null if it never is, or another is first. */
function replay<V extends ProtocolTypes>(
  cursor: Cursor<V>,
  steps: readonly NumberedStep[],
  property: string,
): ViolatingRun | null {
  const taken: NumberedStep[] = [];
  let state = cursor.start;
  for (let next = 0; ;) {
    checkpoint();
    const violation = cursor.expand(state);
    if (violation?.property === property) {
      return { steps: violation.step === null ? taken : [...taken, violation.step], violation };
    }
    const { choices } = cursor;
    let choice = -1;
    while (choice < 0 && next < steps.length) {
      const step = steps[next++]!;
      choice = choices.find(step);
      if (choice < 0) choice = choices.findAlike(step, (other) => cursor.shape(other));
    }
    if (choice < 0 || choices.violating.includes(choice)) return null;
    taken.push(choices.step(choice));
    state = choices.state(choice);
  }
}

/** A shortest violating run that uses only steps of this run, in any order; null if none is found within the limits. */
function searchAmongSteps<V extends ProtocolTypes>(
  cursor: Cursor<V>,
  { steps, violation }: ViolatingRun,
): ViolatingRun | null {
  const among = new RestrictedSpace(cursor, steps, violation.property);
  const search = new Search(
    among,
    { depth: steps.length, states: maxStates },
    {
      onExpanded(_vector, _length, state) {
        const { violation: found } = among;
        if (found === null) return;
        shorter = { steps: search.scriptTo(pathEndAt(state)), violation: found };
        search.ended = "violation";
      },
    },
  );
  let shorter = null as ViolatingRun | null;
  while (search.advance(1_000));
  if (shorter === null) return null;
  const last = shorter.violation.step;
  return last === null ? shorter : { ...shorter, steps: [...shorter.steps, last] };
}

/** The state space restricted to a given set of steps. */
class RestrictedSpace<V extends ProtocolTypes> implements Space<NumberedStep> {
  readonly #cursor: Cursor<V>;
  readonly #steps: ReadonlySet<string>;
  readonly #property: string;
  /** The violation in the last expanded state or in a step from it. */
  violation: WalkViolation | null = null;

  constructor(cursor: Cursor<V>, steps: readonly NumberedStep[], property: string) {
    this.#cursor = cursor;
    this.#steps = new Set(steps.map(keyOf));
    this.#property = property;
  }

  get bytes(): number {
    return this.#cursor.space.bytes;
  }

  begin(sink: Sink): void {
    const { start } = this.#cursor;
    sink.offer(start, start.length, -1, -1);
  }

  expand(vector: Int32Array, length: number, sink: Sink): void {
    const violation = this.#cursor.expand(vector.slice(0, length));
    this.violation = violation?.property === this.#property ? violation : null;
    const { choices } = this.#cursor;
    for (let choice = 0; choice < choices.count; choice++) {
      const step = choices.step(choice);
      if (!this.#steps.has(keyOf(step)) || choices.violating.includes(choice)) continue;
      const state = choices.state(choice);
      sink.offer(state, state.length, step.actionCode, step.actionId);
    }
  }

  script(steps: readonly NumberedStep[]): readonly NumberedStep[] {
    return steps;
  }
}

const keyOf = ({ actionCode, actionId }: NumberedStep): string => `${actionCode} ${actionId}`;
