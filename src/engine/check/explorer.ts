import {
  sizeOf,
  type Protocol,
  type ScriptAction,
  type ProtocolTypes,
  type Model,
} from "../../protocols/core/index.ts";
import { withServerRequests } from "./clients.ts";
import { findCoverageGaps, findUnboundedGrowth, type GrowthCache } from "./engine/diagnosis.ts";
import { createCore, defaultMemory, limitWarning } from "./engine/limits.ts";
import { maxAnalysedPairs } from "./engine/live-message-analysis.ts";
import { mayDelayListeners } from "./engine/listener-check.ts";
import {
  assumptionsOfSteps,
  checkPremises,
  exactSymmetry,
  unsoundReductions,
  without,
} from "./engine/premises.ts";
import { ProtocolSpace } from "./engine/protocol-space.ts";
import { QuotientSpace } from "./engine/quotient-space.ts";
import {
  recheckStates,
  ChangedModelError,
  requireSameData,
  restore,
  toSavedSearch,
} from "./engine/saved-search.ts";
import type { Analysis, Reduction, SavedSearch } from "./engine/saved-format.ts";
import { Search, type SearchHooks } from "./engine/search.ts";
import { findExplosionSources } from "./engine/explosion-sources.ts";
import { successorSink } from "./engine/space.ts";
import { StateWitnesses } from "./engine/state-witnesses.ts";
import { pathEndAt } from "./engine/state-store.ts";
import type { SymmetryCheck } from "./engine/symmetry-check.ts";
import { Fallback } from "./fallback.ts";
import { guarded, type GuardedModel } from "./guards.ts";
import { unlessInterrupted } from "./interruption.ts";
import { LivenessExplorer } from "./liveness/liveness-explorer.ts";
import { OrderRefinement } from "./orders.ts";
import { outcomeAfter } from "./reference/semantics.ts";
import type { Explorer, Limits, Report, StateSource, Violation, RecordedCalls } from "./report.ts";
import { requireValid } from "./validate.ts";
import { StepFault } from "./step-fault.ts";
import { modelCalls, muted, whileWatched } from "./surroundings.ts";
import { TimedSpace } from "./time/timed-space.ts";

/**
 * Creates a search. No state is expanded before the first call of `advance`.
 * @param saved a saved search to resume.
 * @throws RangeError if the model or the limits are invalid.
 * @throws ChangedModelError if the saved search belongs to a different model.
 */
export function explorer<V extends ProtocolTypes>(
  model: Model<V>,
  limits: Limits = {},
  saved?: SavedSearch,
): Explorer<V> {
  requireValid(model, limits);
  const asksEventually = (model.eventually?.length ?? 0) > 0;
  if (saved !== undefined && model.time !== undefined) {
    throw new ChangedModelError(
      "`time` has been added to the model since the search was saved; start a new search.",
    );
  }
  if (saved !== undefined && asksEventually) {
    throw new ChangedModelError(
      "`eventually` of the model has changed since the search was saved; start a new search.",
    );
  }
  const begin = (merged: Model<V>, resumed: SavedSearch | undefined): Explorer<V> =>
    asksEventually
      ? new LivenessExplorer(merged, limits, new SafetyExplorer(merged, limits))
      : withFallback(
          merged,
          limits,
          () => new SafetyExplorer(merged, limits, resumed),
          resumed !== undefined,
        );
  return new OrderRefinement(model, begin, saved);
}

/** Backs a search that takes speculative steps with one that does not. */
export const withFallback = <V extends ProtocolTypes>(
  model: Model<V>,
  limits: Limits,
  begin: () => Explorer<V>,
  isResumed = false,
): Explorer<V> =>
  new Fallback(begin, () => new SafetyExplorer(model, limits, undefined, ["dead messages"]), isResumed);

/** Explores a model until all states have been visited, a property is violated or a limit is reached. */
export function explore<V extends ProtocolTypes>(model: Model<V>, limits: Limits = {}): Report<V> {
  const search = explorer(withServerRequests(model), limits);
  while (search.advance(10_000));
  return search.report();
}

/** From this many states on, the report lists the sources of state explosion. */
const manyStates = 100_000;

/** The number of states at which to first look for an unbounded field. */
const firstCheckAt = 2_000;

/** The number of expanded states at which to look for an endless path. */
const pathCheckAt = 5_000;

/** An incomplete dead-message analysis continues whenever this many more states have been expanded. */
const analysisPeriod = 2 ** 15;
/** How far it may then go. A pair costs as much as a hundred states, and the longer an analysis runs, the less likely it is to end. */
const pairsAfter = (generated: number): number => Math.floor(20 * Math.sqrt(generated));

const discardedSearch =
  "The saved search did not cover crashes during a node's first start, so its verdict would have been incomplete. The search started again.";

/** One attempt at the search, with a particular set of reductions. */
interface SearchAttempt<V extends ProtocolTypes> {
  readonly model: GuardedModel<V>;
  readonly space: ProtocolSpace<V> | TimedSpace<V>;
  readonly search: Search<ScriptAction<V>>;
  readonly witnesses: StateWitnesses<V>;
  /** Null unless symmetry reduction is in use. */
  readonly symmetry: SymmetryCheck<V> | null;
  /** Whether it resumes a saved search that could be compared with the model only in part. */
  readonly isUnconfirmed: boolean;
  readonly cache: GrowthCache;
}

/**
 * A breadth-first search for safety violations in a model, with or without `time`.
 *
 * The first attempt uses coarse states: no-op deliveries are skipped, and timed states do not include the absolute
 * time. If the model's code reads what was left out, the search restarts with exact states. It also restarts without
 * any reduction whose premise cannot be confirmed.
 */
export class SafetyExplorer<V extends ProtocolTypes> implements Explorer<V> {
  readonly #original: Model<V>;
  readonly #limits: Limits;
  #attempt: SearchAttempt<V>;
  /** The attempt that takes over when its dead-message analysis is complete; null if that analysis has given up for good. */
  #nextAttempt: SearchAttempt<V> | null | undefined;
  /** In tenths of a unit, so that sums are exact. */
  #effort = 0;
  /** The reductions that have been abandoned. */
  #disabledReductions: readonly Reduction[];
  #assumptions: readonly string[] = [];
  /** Null until the search has ended. */
  #gaps: readonly string[] | null = null;
  /** The warning about an unbounded field, if any. It is computed again when the search has `#nextCheckAt` states. */
  #growth: string | null = null;
  #nextCheckAt = firstCheckAt;
  #sources: readonly StateSource[] | undefined;
  #hasDiscardedSaved = false;
  #unmet: { readonly property: string; readonly state: number } | null = null;

  /** @throws ChangedModelError if the saved search belongs to a different model. */
  constructor(original: Model<V>, limits: Limits, saved?: SavedSearch, disabled: readonly Reduction[] = []) {
    this.#original = original;
    this.#limits = limits;
    this.#disabledReductions =
      saved === undefined ? [...unsoundReductions(original), ...disabled] : (saved.without ?? []);
    this.#attempt = this.#begin(saved?.seesMessages === true || original.time?.until !== undefined, saved);
  }

  #begin(
    isExact: boolean,
    saved?: SavedSearch,
    analysis: Analysis = saved ? (saved.analysis ?? "uncounted") : "limited",
  ): SearchAttempt<V> {
    const model = guarded(without(this.#original, this.#disabledReductions));
    const { time, eventually } = model;
    const symmetry = exactSymmetry(model);
    const core = createCore(this.#limits);
    const space =
      time === undefined
        ? new ProtocolSpace(model, isExact, core, analysis)
        : new TimedSpace(model, isExact, core);
    const isRenamed = symmetry !== undefined && space instanceof ProtocolSpace;
    const quotient = isRenamed ? new QuotientSpace(model, symmetry, space) : null;
    const searched = quotient ?? space;
    const check = quotient?.check ?? null;
    const witnesses = new StateWitnesses(model, space.tables.rules);
    const hooks: SearchHooks = {
      onDiscovered: witnesses.areWanted
        ? (vector, length, arrival) =>
            witnesses.lookAt(space.hostsOf(vector), () => space.view(vector.subarray(0, length)), arrival)
        : undefined,
      onExpanded:
        eventually === undefined
          ? undefined
          : (vector, _length, state) => this.#checkQuiescent(vector, state),
    };
    const search = new Search<ScriptAction<V>>(searched, this.#limits, hooks, core);
    if (saved !== undefined && space instanceof ProtocolSpace) {
      requireSameData(model, saved);
      // The initial state is among the saved ones.
      this.#watched(() => searched.begin(successorSink(() => undefined)));
      if (space.startLevels > 0 && !saved.tables.budgets.some(({ startCrashes }) => startCrashes)) {
        this.#hasDiscardedSaved = true;
        return this.#begin(isExact);
      }
      this.#watched(() => {
        restore(space.tables, saved);
        recheckStates(model, space, saved, witnesses, check);
      });
      search.resume(saved.states);
    }
    const isUnconfirmed = saved !== undefined && saved.digests === undefined;
    return { model, space, search, witnesses, symmetry: check, isUnconfirmed, cache: [] };
  }

  save(): SavedSearch | null {
    const { model, space, search, witnesses, isUnconfirmed } = this.#attempt;
    if (space instanceof TimedSpace) return null;
    const states = search.save();
    if (states === null) return null;
    const { digests, ...saved } = toSavedSearch(model, space, states, witnesses);
    return { ...saved, ...(digests && !isUnconfirmed && { digests }), without: this.#disabledReductions };
  }

  /** The work done so far, weighted so that a unit takes about a microsecond. */
  get effort(): number {
    return this.#effort / 10;
  }

  /** Whether the frontier is still growing. */
  get isGrowing(): boolean {
    return this.#attempt.search.waiting?.isGrowing !== false;
  }

  /**
   * Does a part of the dead-message analysis that the first `advance` would otherwise do all at once. Returns whether more is left.
   * @param pairs how far to take it, counted from its beginning.
   */
  prepare(pairs: number): boolean {
    const { space } = this.#attempt;
    if (space instanceof TimedSpace || pairs > space.firstPairs) return false;
    return this.#watched(() => this.#metered(() => this.#analyse(space, pairs))) === false;
  }

  /** Returns whether the analysis is complete, or undefined if it was stopped or has used its part of the memory. */
  #analyse(space: ProtocolSpace<V>, pairs: number): boolean | undefined {
    const { memory = defaultMemory, shouldStop } = this.#limits;
    return unlessInterrupted(
      () => space.analyse(pairs),
      () => space.bytes > memory / 8 || shouldStop?.() === true,
    );
  }

  advance(states: number): boolean {
    return this.#watched(() => {
      // The analysis continues at fixed points of the search, so that the result does not depend on the caller's batches.
      for (let left = states; ;) {
        const { search } = this.#attempt;
        const period = search.expanded < pathCheckAt ? pathCheckAt : analysisPeriod;
        const batch = Math.min(left, period - (search.expanded % period));
        if (!this.#advanceBy(batch)) return false;
        if (search.expanded % analysisPeriod === 0) this.#continueAnalysis();
        if ((left -= batch) <= 0) return true;
      }
    });
  }

  /** Gives an incomplete dead-message analysis more work as the search grows, and starts again with its result. */
  #continueAnalysis(): void {
    const { space, search } = this.#attempt;
    if (space instanceof TimedSpace || !space.hasIncompleteAnalysis || space.analysisKind !== "limited")
      return;
    const pairs = pairsAfter(search.generated);
    if (pairs < space.firstPairs || this.#nextAttempt === null) return;
    const next = (this.#nextAttempt ??= this.#begin(false, undefined, "complete"));
    const isComplete = muted(() =>
      this.#analyse(next.space as ProtocolSpace<V>, Math.min(pairs, maxAnalysedPairs)),
    );
    if (isComplete === true) this.#restart(next);
    else if (isComplete === undefined || pairs >= maxAnalysedPairs) this.#nextAttempt = null;
  }

  #advanceBy(states: number): boolean {
    let canContinue = this.#expand(states);
    if (this.#attempt.space.isTooCoarse) {
      this.#attempt = this.#begin(true);
      canContinue = this.#expand(states);
    }
    const { search, symmetry } = this.#attempt;
    if (symmetry?.dropsLiveMessages === true) return this.#beginWithout("dead messages");
    if (canContinue && this.#isOnEndlessPath()) [search.ended, canContinue] = ["depth limit", false];
    if (canContinue && search.states >= this.#nextCheckAt) {
      this.#growth = this.#growthSoFar(this.#attempt.cache);
      this.#nextCheckAt = 2 * search.states;
    }
    if (canContinue || this.#gaps !== null) return canContinue;
    return this.#runFinalChecks() ? false : this.#beginWithout("listeners");
  }

  /** Whether the search follows a single path on which a state gets longer, so that it would take quadratic time to fill the memory. */
  #isOnEndlessPath(): boolean {
    const { model, space, search } = this.#attempt;
    const bounds = [model.within, model.constraint, this.#limits.depth, this.#limits.states];
    if (search.expanded !== pathCheckAt || bounds.some((bound) => bound !== undefined)) return false;
    const { values } = space.tables.hosts.states;
    const [first, last] = [values.slice(0, 16), values.slice(-16)].map((some) =>
      Math.max(...some.map((state) => sizeOf(state, new WeakMap()))),
    );
    return Math.min(search.depth, last! - first!) > pathCheckAt / 5 && this.#growthSoFar() !== null;
  }

  /** Restarts the search without a reduction. Returns true, as `advance` does when states are left. */
  #beginWithout(reduction: Reduction): true {
    const { space } = this.#attempt;
    this.#disabledReductions = [...this.#disabledReductions, reduction];
    this.#restart(this.#begin(space instanceof ProtocolSpace && space.seesMessages));
    return true;
  }

  #restart(attempt: SearchAttempt<V>): void {
    [this.#attempt, this.#nextAttempt] = [attempt, undefined];
    [this.#gaps, this.#assumptions, this.#growth, this.#nextCheckAt] = [null, [], null, firstCheckAt];
  }

  #expand(states: number): boolean {
    return this.#metered(() => this.#attempt.search.advance(states));
  }

  /**
   * Runs work on the current attempt, and adds its effort.
   * @throws StepFault with a shortest run to the faulty step.
   */
  #metered<T>(work: () => T): T {
    const { space, search, symmetry } = this.#attempt;
    const [generated, calls, steps] = [search.generated, modelCalls(), space.tables.stepper.calls];
    try {
      return work();
    } catch (error) {
      if (!(error instanceof StepFault)) throw error;
      const { state } = search.arrival;
      const { actionCode: how, actionId: what } = space.current;
      throw error.after(state < 0 ? [] : search.scriptTo({ state, how, what }));
    } finally {
      // Symmetry and invariants take each successor out of WebAssembly.
      const weight = symmetry !== null || space.tables.rules.hasInvariants ? 4 : 1;
      this.#effort +=
        weight * (search.generated - generated) +
        20 * (modelCalls() - calls) +
        80 * (space.tables.stepper.calls - steps);
    }
  }

  /** The assumptions that the steps taken so far would add to a verdict. */
  assumptionsSoFar(): readonly string[] {
    const { model, space } = this.#attempt;
    return this.#watched(() => unlessInterrupted(() => assumptionsOfSteps(model, space.tables)) ?? []);
  }

  get calls(): RecordedCalls<V> {
    return this.#attempt.space.tables.calls;
  }

  askAgain(protocol: Protocol<V>): void {
    this.#watched(() => this.#attempt.space.tables.stepper.askAgain(protocol));
  }

  #watched<T>(work: () => T): T {
    return this.#limits.surroundings === "not watched" ? work() : whileWatched(work);
  }

  /** Runs the checks that need a finished search. Returns false if the `listeners` reduction turns out to be unsound. */
  #runFinalChecks(): boolean {
    const { model, space, search, isUnconfirmed } = this.#attempt;
    const { states, outsideSteps: outside } = search;
    const checked = unlessInterrupted(() => {
      const isExhausted = search.ended === "exhausted";
      const isWatched = this.#limits.surroundings !== "not watched";
      const violated = search.violation?.property;
      const assumptions = checkPremises(model, space, { isExhausted, violated, isWatched, isUnconfirmed });
      // Compute the gaps first: the listener check passes extra events to the properties, which would then seem to have occurred.
      const gaps = isExhausted ? findCoverageGaps(model, space.tables, { states, outside }) : [];
      const delaysListeners = isExhausted && space instanceof ProtocolSpace && model.listeners !== undefined;
      return { assumptions, gaps, isSound: !delaysListeners || mayDelayListeners(space.tables) };
    }, this.#limits.shouldStop);
    if (checked === undefined && search.ended === "exhausted") search.ended = "stopped";
    const hasVerdict = search.ended === "exhausted" || search.ended === "violation";
    this.#gaps = checked?.gaps ?? [];
    this.#assumptions = hasVerdict ? (checked?.assumptions ?? []) : [];
    this.#growth = hasVerdict ? null : this.#growthSoFar();
    return checked?.isSound ?? true;
  }

  /** With `time`, every timestamp grows, so growth is not reported. */
  #growthSoFar(cache?: GrowthCache): string | null {
    const { model, space, search } = this.#attempt;
    return space instanceof TimedSpace
      ? null
      : findUnboundedGrowth(model, space.tables, search.sample("spread"), cache);
  }

  /** The sources of state explosion, if the search was large or was stopped by a limit. */
  #sourcesOfStates(): readonly StateSource[] | undefined {
    const { model, space, search } = this.#attempt;
    if (this.#gaps === null || search.ended === "violation" || space instanceof TimedSpace) return undefined;
    if (search.ended === "exhausted" && search.states < manyStates) return undefined;
    return (this.#sources ??= findExplosionSources(model, space.tables, search.sample("first")));
  }

  report(): Report<V> {
    const { space, search, witnesses } = this.#attempt;
    const { waiting, ended, omissionProbability } = search;
    const sources = this.#sourcesOfStates();
    const warning = this.#hasDiscardedSaved ? discardedSearch : limitWarning(this.#limits);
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
      sometimes: witnesses.report(search),
      gaps: this.#gaps ?? [],
      ...(this.#assumptions.length > 0 && { assumptions: this.#assumptions }),
      growth: this.#growth,
      ...(sources && { sources }),
      ...(warning && { warning }),
      handlerCalls: space.tables.stepper.calls,
      bytes: search.bytes,
    };
  }

  #violation(): Violation<V> | null {
    const { model, search, symmetry } = this.#attempt;
    if (this.#unmet !== null) {
      const { property, state } = this.#unmet;
      const problem = `the system becomes quiescent, and "${property}" has not happened`;
      return { kind: "eventually", property, problem, script: search.scriptTo(pathEndAt(state)) };
    }
    if (search.violation === null) return null;
    const { property, problem, arrival } = search.violation;
    const script = search.scriptTo(arrival);
    // With symmetry, replay the script. The real node ids change the message, and perhaps which symmetric invariant is false.
    const broken = symmetry === null ? { property, problem } : outcomeAfter(model, script).broken!;
    return { kind: "always", ...broken, script };
  }

  /** Ends the search if this state is quiescent (a deadlock) and an `eventually` property is not satisfied in it. */
  #checkQuiescent(vector: Int32Array, state: number): void {
    const { model, space, search } = this.#attempt;
    if (!space.isQuiescent || search.violation !== null) return;
    const view = space.view(vector);
    const unmet = model.eventually?.find(({ holds, whenever }) => whenever === undefined && !holds(view));
    if (unmet === undefined) return;
    this.#unmet = { property: unmet.name, state };
    search.ended = "violation";
  }
}
