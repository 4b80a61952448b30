import {
  dataKey,
  isStartCrash,
  type ScriptAction,
  type ProtocolTypes,
} from "../../../src/protocols/core/index.ts";
import type {
  Explorer,
  Limits,
  Ending,
  Report,
  Sighting,
  Violation,
} from "../../../src/engine/check/report.ts";
import {
  constraintOf,
  namesOf,
  type Model,
  type Span,
  type SystemState,
} from "../../../src/protocols/core/model.ts";
import { initialStateOutsideError } from "../../../src/engine/check/step-fault.ts";
import {
  isQuiescent,
  isNoOp,
  isWithin,
  successors,
  type Successor,
} from "../../../src/engine/check/reference/actions.ts";
import { boundsIn, pacesOf } from "../../../src/engine/check/time/clocks.ts";
import { initialOutcome, outcomeAfter, type Outcome } from "../../../src/engine/check/reference/semantics.ts";

interface Found<V extends ProtocolTypes> {
  readonly state: SystemState<V>;
  readonly depth: number;
  readonly parent: Found<V> | null;
  readonly action: ScriptAction<V> | null;
}

/**
 * A textbook breadth-first search with copied states and text keys, about 200 times slower than the engine. Tests and
 * benchmarks compare the engine with it.
 */
export function naiveExplorer<V extends ProtocolTypes>(model: Model<V>, limits: Limits = {}): Explorer<V> {
  return new Naive(model, limits);
}

class Naive<V extends ProtocolTypes> implements Explorer<V> {
  readonly #model: Model<V>;
  readonly #limits: Limits;
  readonly #seen = new Set<string>();
  readonly #queue: Found<V>[] = [];
  readonly #sightings: { -readonly [Key in keyof Sighting<V>]: Sighting<V>[Key] }[];
  #next = 0;
  #generated = 0;
  #outside = 0;
  #bytes = 0;
  #handlerCalls = 0;
  #ended: Ending = "unfinished";
  #violation: Violation<V> | null = null;

  constructor(model: Model<V>, limits: Limits) {
    const { protocol } = model;
    const step: typeof protocol.step = (...inputs) => {
      this.#handlerCalls++;
      return protocol.step(...inputs);
    };
    this.#model = { ...model, protocol: { ...protocol, step } };
    this.#limits = limits;
    this.#sightings = (model.sometimes ?? []).map(({ name }) => ({ name, witness: null }));
    const ways = model.time && pacesOf(namesOf(model).length, boundsIn(model.time));
    for (const paces of ways ?? [undefined]) {
      const initial = model.startAfter
        ? outcomeAfter(this.#model, model.startAfter)
        : initialOutcome(this.#model, paces);
      if (!isWithin(this.#model, initial.state)) throw initialStateOutsideError(model.within!.name);
      this.#arrive(initial, { state: initial.state, depth: 1, parent: null, action: null });
    }
  }

  advance(states: number): boolean {
    for (let count = 0; count < states && this.#ended === "unfinished"; count++) {
      const found = this.#queue[this.#next];
      if (found === undefined) this.#ended = "exhausted";
      else if (found.depth >= (this.#limits.depth ?? Infinity)) this.#ended = "depth limit";
      else if (this.#seen.size >= (this.#limits.states ?? Infinity)) this.#ended = "state limit";
      else if (this.#bytes > (this.#limits.memory ?? 2 ** 31)) this.#ended = "memory limit";
      else if (this.#limits.shouldStop?.() === true) this.#ended = "stopped";
      else {
        this.#next++;
        this.#expand(found);
      }
    }
    return this.#ended === "unfinished";
  }

  report(): Report<V> {
    return {
      states: this.#seen.size,
      generated: this.#generated,
      depth: this.#queue.at(-1)?.depth ?? 0,
      ended: this.#ended,
      outside: this.#outside,
      deadMessages: "kept",
      violation: this.#violation,
      sometimes: this.#sightings,
      // Only tests use this search, and they do not need these fields.
      gaps: [],
      readsClock: false,
      growth: null,
      handlerCalls: this.#handlerCalls,
      bytes: this.#bytes,
    };
  }

  #expand(found: Found<V>): void {
    const isBeyond = constraintOf(this.#model)?.holds(found.state) === false;
    if (isBeyond) this.#outside++;
    if (isBeyond && found.state.startCrashes === undefined) return;
    for (const step of successors(this.#model, found.state)) {
      const { outcome, action } = step;
      if (isBeyond && !isStartCrash(action)) continue;
      if (this.#violation !== null) return;
      if (isNoOp(this.#model, found.state, step)) this.#lookOut(outcome, childOf(found, step));
      else if (isWithin(this.#model, outcome.state)) this.#arrive(outcome, childOf(found, step));
      else this.#outside++;
    }
    if (isBeyond) return;
    for (const { name, holds, whenever } of this.#model.eventually ?? []) {
      if (whenever !== undefined || holds(found.state) || !isQuiescent(this.#model, found.state)) continue;
      const problem = `the system becomes quiescent, and "${name}" has not happened`;
      this.#violate({ kind: "eventually", property: name, problem, script: scriptTo(found) });
    }
  }

  #arrive(outcome: Outcome<V>, found: Found<V>): void {
    this.#generated++;
    this.#lookOut(outcome, found);
    const key = dataKey(relative(this.#model, outcome.state));
    if (!this.#seen.has(key)) {
      this.#seen.add(key);
      this.#queue.push(found);
      this.#bytes += 2 * key.length;
    }
    if (outcome.broken !== null) {
      this.#violate({ kind: "always", ...outcome.broken, script: scriptTo(found) });
    }
  }

  #lookOut({ seen, state }: Outcome<V>, found: Found<V>): void {
    for (const [index, sometimes] of (this.#model.sometimes ?? []).entries()) {
      const sighting = this.#sightings[index]!;
      if (sighting.witness !== null) continue;
      const holds =
        "event" in sometimes
          ? seen.some(({ node, event }) => sometimes.event(node, event))
          : sometimes.state(state);
      if (holds) sighting.witness = scriptTo(found);
    }
  }

  #violate(violation: Violation<V>): void {
    this.#violation ??= violation;
    this.#ended = "violation";
  }
}

/** A run without an end needs no date: times count from now on. */
function relative<V extends ProtocolTypes>(
  { time: bounds }: Model<V>,
  state: SystemState<V>,
): SystemState<V> {
  const { time } = state;
  if (time === undefined || bounds!.until !== undefined) return state;
  const { now } = time;
  const since = <One extends Span>(one: One): One => ({
    ...one,
    earliest: one.earliest - now,
    latest: one.latest === null ? null : one.latest - now,
  });
  const { rings, arrivals, ...rest } = time;
  return {
    ...state,
    time: { ...rest, now: 0, clocks: [], rings: rings.map(since), arrivals: arrivals.map(since) },
  };
}

const childOf = <V extends ProtocolTypes>(parent: Found<V>, { action, outcome }: Successor<V>): Found<V> => ({
  state: outcome.state,
  depth: parent.depth + 1,
  parent,
  action,
});

function scriptTo<V extends ProtocolTypes>(found: Found<V>): readonly ScriptAction<V>[] {
  const script: ScriptAction<V>[] = [];
  for (let at: Found<V> | null = found; at !== null; at = at.parent) {
    if (at.action !== null) script.unshift(at.action);
  }
  return script;
}
