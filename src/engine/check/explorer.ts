import type { Protocol, ScriptAction, Vocabulary } from "../../protocols/core/index.ts";
import type { Model, SystemState } from "../../protocols/core/model.ts";
import { gapsIn, growthIn, type Looks } from "./engine/diagnosis.ts";
import { warningAbout } from "./engine/limits.ts";
import { ProtocolSpace } from "./engine/protocol-space.ts";
import { QuotientSpace } from "./engine/quotient-space.ts";
import { ChangedModelError, dataOf, restore, tablesOf, type SavedSearch } from "./engine/saved-search.ts";
import { coreFor, Search, type Interest } from "./engine/search.ts";
import { sourcesOf } from "./engine/sources.ts";
import { sinkOf } from "./engine/space.ts";
import type { StateRules } from "./engine/state-questions.ts";
import { stay, type Arrival } from "./engine/state-store.ts";
import { guarded, type GuardedModel } from "./guards.ts";
import { unlessInterrupted } from "./interruption.ts";
import { LivenessExplorer } from "./liveness/liveness-explorer.ts";
import { outcomeAfter } from "./reference/semantics.ts";
import type { Explorer, Limits, Report, StateSource, Violation } from "./report.ts";
import { requireValid } from "./validate.ts";
import { StepFault } from "./step-fault.ts";
import { whileWatched } from "./surroundings.ts";
import { TimedSpace } from "./time/timed-space.ts";

/**
 * Begins a search. It expands no state before the first `advance`.
 *
 * @param saved a search that was saved: go on with it.
 * @throws RangeError if the model or the limits are invalid.
 * @throws ChangedModelError if the saved search is one of another model.
 */
export function explorer<V extends Vocabulary>(
  model: Model<V>,
  limits: Limits = {},
  saved?: SavedSearch,
): Explorer<V> {
  requireValid(model, limits);
  const asksEventually = (model.eventually?.length ?? 0) > 0;
  if (saved !== undefined && model.time !== undefined) {
    throw new ChangedModelError("the model has got `time` since the search was saved; begin a new search.");
  }
  if (saved !== undefined && asksEventually) {
    throw new ChangedModelError(
      "`eventually` of the model has changed since the search was saved; begin a new search.",
    );
  }
  const safety = new SafetyExplorer(model, limits, saved);
  return asksEventually ? new LivenessExplorer(model, limits, safety) : safety;
}

/** Explores the model until all states are seen, a property is broken or a limit is reached. */
export function explore<V extends Vocabulary>(model: Model<V>, limits: Limits = {}): Report<V> {
  const search = explorer(model, limits);
  while (search.advance(10_000));
  return search.report();
}

/** From so many states on, the report says what multiplies them. */
const manyStates = 100_000;

/** A search, and what it takes. */
interface Attempt<V extends Vocabulary> {
  readonly model: GuardedModel<V>;
  readonly space: ProtocolSpace<V> | TimedSpace<V>;
  readonly search: Search<ScriptAction<V>>;
  readonly sightings: StateSightings<V>;
  /** Whether the search renames nodes, because of the model's symmetry. */
  readonly isRenamed: boolean;
  readonly looks: Looks;
}

/**
 * A breadth-first search of all states of a model, with or without `time`.
 *
 * The first attempt has coarse states: messages that change nothing need not arrive, and states with `time` have no date. If the
 * model's code looks at what is left out, the search begins again with exact states.
 */
export class SafetyExplorer<V extends Vocabulary> implements Explorer<V> {
  readonly #author: Model<V>;
  readonly #limits: Limits;
  #attempt: Attempt<V>;
  /** Null until the search has ended. */
  #gaps: readonly string[] | null = null;
  /** What grows while a long search goes on, and at how many states to look again. */
  #growth: string | null = null;
  #nextLook = 2_000;
  #sources: readonly StateSource[] | undefined;
  #unmet: { readonly property: string; readonly state: number } | null = null;

  /** @throws ChangedModelError if the saved search is one of another model. */
  constructor(author: Model<V>, limits: Limits, saved?: SavedSearch) {
    this.#author = author;
    this.#limits = limits;
    this.#attempt = this.#begin(saved?.seesMessages === true || author.time?.until !== undefined, saved);
  }

  #begin(isExact: boolean, saved?: SavedSearch): Attempt<V> {
    const model = guarded(this.#author);
    const { time, symmetry, eventually } = model;
    const core = coreFor(this.#limits);
    const space =
      time === undefined ? new ProtocolSpace(model, isExact, core) : new TimedSpace(model, isExact, core);
    const isRenamed = symmetry !== undefined && space instanceof ProtocolSpace;
    const searched = isRenamed ? new QuotientSpace(model, symmetry, space) : space;
    const sightings = new StateSightings(model, space.parts.rules);
    const interest: Interest = {
      isNew: sightings.areWanted
        ? (vector, length, arrival) =>
            sightings.lookAt(space.hostsOf(vector), () => space.view(vector.subarray(0, length)), arrival)
        : undefined,
      isExpanded:
        eventually === undefined ? undefined : (vector, _length, state) => this.#rest(vector, state),
    };
    const search = new Search<ScriptAction<V>>(searched, this.#limits, interest, core);
    if (saved !== undefined) {
      this.#watched(() => {
        // The initial state is among the saved ones.
        searched.begin(sinkOf(() => undefined));
        restore(model, space.parts, saved);
      });
      search.resume(saved.states);
      for (const [index, arrival] of saved.stateSightings) sightings.arrivals.set(index, arrival);
    }
    return { model, space, search, sightings, isRenamed, looks: [] };
  }

  save(): SavedSearch | null {
    const { model, space, search, sightings } = this.#attempt;
    if (space instanceof TimedSpace) return null;
    const states = search.save();
    return (
      states && {
        format: "paxoslab-search",
        version: 1,
        model: dataOf(model),
        tables: tablesOf(space.parts),
        states,
        stateSightings: [...sightings.arrivals],
        ...(space.seesMessages && { seesMessages: true }),
      }
    );
  }

  advance(states: number): boolean {
    return this.#watched(() => {
      let isGoing = this.#expand(states);
      if (this.#attempt.space.isTooCoarse) {
        this.#attempt = this.#begin(true);
        isGoing = this.#expand(states);
      }
      const { search } = this.#attempt;
      if (isGoing && search.states >= this.#nextLook) {
        this.#growth = this.#growthSoFar(this.#attempt.looks);
        this.#nextLook = 2 * search.states;
      }
      if (!isGoing && this.#gaps === null) this.#lookBack();
      return isGoing;
    });
  }

  /** @throws StepFault with a shortest run to the faulty step. */
  #expand(states: number): boolean {
    const { space, search } = this.#attempt;
    try {
      return search.advance(states);
    } catch (error) {
      if (!(error instanceof StepFault)) throw error;
      const { state } = search.arrival;
      throw error.after(state < 0 ? [] : search.scriptTo({ state, ...space.current }));
    }
  }

  askAgain(protocol: Protocol<V>): void {
    this.#watched(() => this.#attempt.space.parts.stepper.askAgain(protocol));
  }

  #watched<T>(work: () => T): T {
    return this.#limits.surroundings === "not watched" ? work() : whileWatched(work);
  }

  /** Finds what needs a search that has ended. */
  #lookBack(): void {
    const { model, space, search } = this.#attempt;
    const checkPremises = (): true => {
      space.parts.stepper.askAgain();
      space.parts.observers.requireBlindness();
      return true;
    };
    const areChecked = unlessInterrupted(checkPremises, this.#limits.shouldStop) ?? false;
    if (!areChecked && search.ended === "exhausted") search.ended = "stopped";
    const { ended, states, outsideSteps: outside } = search;
    this.#gaps = ended === "exhausted" ? gapsIn(model, space.parts, { states, outside }) : [];
    this.#growth = ended === "exhausted" || ended === "violation" ? null : this.#growthSoFar();
  }

  /** With `time`, every field that holds a date grows: that is no fault. */
  #growthSoFar(looks?: Looks): string | null {
    const { model, space, search } = this.#attempt;
    return space instanceof TimedSpace ? null : growthIn(model, space.parts, search.sample("spread"), looks);
  }

  /** What multiplies the states, if a limit has ended the search or it has seen many. */
  #sourcesOfStates(): readonly StateSource[] | undefined {
    const { model, space, search } = this.#attempt;
    if (this.#gaps === null || search.ended === "violation" || space instanceof TimedSpace) return undefined;
    if (search.ended === "exhausted" && search.states < manyStates) return undefined;
    return (this.#sources ??= sourcesOf(model, space.parts, search.sample("first")));
  }

  report(): Report<V> {
    const { space, search, sightings } = this.#attempt;
    const { waiting, ended, omissionProbability } = search;
    const sources = this.#sourcesOfStates();
    const warning = warningAbout(this.#limits);
    return {
      states: search.states,
      generated: search.generated,
      depth: search.depth,
      ended,
      ...(waiting && ended !== "violation" && { waiting }),
      ...(omissionProbability > 0 && { omissionProbability }),
      outside: search.outsideSteps,
      ...space.report(),
      violation: this.#violation(),
      sometimes: sightings.report(search),
      gaps: this.#gaps ?? [],
      growth: this.#growth,
      ...(sources && { sources }),
      ...(warning && { warning }),
      handlerCalls: space.parts.stepper.calls,
      bytes: search.bytes,
    };
  }

  #violation(): Violation<V> | null {
    const { model, search, isRenamed } = this.#attempt;
    if (this.#unmet !== null) {
      const { property, state } = this.#unmet;
      const problem = `a run comes to rest, and "${property}" has not happened`;
      return { kind: "eventually", property, problem, script: search.scriptTo(stay(state)) };
    }
    if (search.violation === null) return null;
    const { property, problem, arrival } = search.violation;
    const script = search.scriptTo(arrival);
    return {
      kind: "always",
      property,
      problem: isRenamed ? outcomeAfter(model, script).broken!.problem : problem,
      script,
    };
  }

  /** Ends the search if a run comes to rest in this state, and an `eventually` has not happened. */
  #rest(vector: Int32Array, state: number): void {
    const { model, space, search } = this.#attempt;
    if (!space.isAtRest || search.violation !== null) return;
    const view = space.view(vector);
    const unmet = model.eventually?.find(({ holds, whenever }) => whenever === undefined && !holds(view));
    if (unmet === undefined) return;
    this.#unmet = { property: unmet.name, state };
    search.ended = "violation";
  }
}

/** The first state for each *sometimes* property of states. The search itself finds those of events. */
class StateSightings<V extends Vocabulary> {
  readonly #properties: NonNullable<GuardedModel<V>["sometimes"]>;
  readonly #questions: StateRules<V>["sometimes"];
  /** By the property's index in the model. */
  readonly arrivals = new Map<number, Arrival>();

  constructor(model: GuardedModel<V>, { sometimes }: StateRules<V>) {
    this.#properties = model.sometimes ?? [];
    this.#questions = sometimes;
  }

  /** Whether the model has such a property. */
  get areWanted(): boolean {
    return this.#questions.size > 0;
  }

  /** @param hosts of the nodes. @param decode gives the whole state. */
  lookAt(hosts: Int32Array, decode: () => SystemState<V>, arrival: Arrival): void {
    for (const [index, question] of this.#questions) {
      if (!this.arrivals.has(index) && question.answer(hosts, decode)) this.arrivals.set(index, arrival);
    }
  }

  /** All *sometimes* properties, each with a shortest run to it. */
  report(search: Search<ScriptAction<V>>): Report<V>["sometimes"] {
    return this.#properties.map(({ name }, index) => {
      const arrival = search.sightings.get(index) ?? this.arrivals.get(index);
      return { name, witness: arrival === undefined ? null : search.scriptTo(arrival) };
    });
  }
}
