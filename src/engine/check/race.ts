import type { Model, Protocol, ProtocolTypes } from "../../protocols/core/index.ts";
import { formatCount } from "../../text/index.ts";
import { defaultMemory, limitWarning } from "./engine/limits.ts";
import { exactSymmetry } from "./engine/premises.ts";
import type { SavedSearch } from "./engine/saved-format.ts";
import { explorer, SafetyExplorer, withFallback } from "./explorer.ts";
import { interruptWhen } from "./interruption.ts";
import { OrderRefinement } from "./orders.ts";
import { Inconclusive, LimitReached } from "./reduced/clouds.ts";
import { ReducedSearch } from "./reduced/reduced-search.ts";
import { withWitnesses, type Explorer, type Limits, type Report, type RecordedCalls } from "./report.ts";
import { ModelFault, SymmetryError } from "./step-fault.ts";
import { muted, whileWatched } from "./surroundings.ts";
import { requireValid } from "./validate.ts";

/**
 * How the searches share a thread, in units of effort that take about a microsecond. Effort is counted and not timed, so the same
 * search decides on every machine.
 */
const schedule = {
  turn: 10_000,
  /** The exact search starts alone, and finishes small models. */
  headStart: 60_000,
  /** Then the reduced search runs alone, which is enough for most of the others. */
  sprint: 550_000,
  /** When the reduced search has found a violation, the exact search gets this long to find a shortest counterexample. */
  shortening: 700_000,
};

/**
 * The effort of the reduced search for each unit of the exact one, after the sprint. It tends to lose once the exact search is past its
 * widest level. Until then it wins on a message set, where the two consider the same runs, but elsewhere gains less from symmetry.
 */
function shareOfReduced<V extends ProtocolTypes>(model: Model<V>, isGrowing: boolean): number {
  if (isGrowing && model.network?.kind === "set") return 8;
  return isGrowing && exactSymmetry(model) === undefined ? 1 : 0.2;
}

/** The length of a turn while the exact search is still in its dead-message analysis. */
const pairsPerTurn = 1_000;

/** The part of the memory limit that the reduced search may use in addition. */
const memoryShare = 1 / 2;

/**
 * Like {@link explorer}, but lets the reduced search take turns with the exact one if it is sound for the model.
 * @param needsShortest whether only the exact search may report a violation.
 */
export function racingExplorer<V extends ProtocolTypes>(
  model: Model<V>,
  limits: Limits,
  needsShortest: boolean,
): Explorer<V> {
  const isReducible = [
    model.time,
    model.constraint,
    model.startAfter,
    model.eventually?.[0],
    limits.depth,
  ].every((part) => part === undefined);
  if (!isReducible) return explorer(model, limits);
  requireValid(model, limits);
  return new OrderRefinement(model, (merged) =>
    withFallback(merged, limits, () => new Race(merged, limits, needsShortest)),
  );
}

/** Runs the exact and the reduced search in turns, until one has a verdict or the exact one reaches a limit. */
class Race<V extends ProtocolTypes> implements Explorer<V> {
  readonly #model: Model<V>;
  readonly #limits: Limits;
  readonly #exact: SafetyExplorer<V>;
  readonly #needsShortest: boolean;
  #reduced: ReducedSearch<V> | undefined;
  /** The reduced search gets a second try without inferred filters and `symmetry`, unless it was too large even with them. */
  #isFirstTry = true;
  /** Why the symmetry could not be confirmed. That is no error, because the reduced search also takes steps that no run does. */
  #asymmetry: string | undefined;
  #verdict: Report<V> | undefined;
  /** Why the reduced search has dropped out. */
  #note: string | undefined;
  /** The effort that the reduced search may have spent by now. */
  #allowed = 0;
  /** How far the dead-message analysis of the exact search has come; Infinity once that search has started. */
  #pairs = 0;
  /** The current turn of the exact search: its length in states, how many of them are left, and its effort before. */
  #turn = { states: 16, left: 16, since: 0 };
  /** The effort at which the exact search yields to a verdict of the reduced one. */
  #endsAt = Infinity;

  constructor(model: Model<V>, limits: Limits, needsShortest: boolean) {
    this.#model = model;
    this.#limits = limits;
    this.#exact = new SafetyExplorer(model, limits);
    this.#needsShortest = needsShortest;
  }

  /** The turns do not depend on how the caller divides the work, which varies with the speed of the machine. */
  advance(states: number): boolean {
    if (this.#note !== undefined) return this.#exact.advance(states);
    for (let left = states; left > 0 && this.#turn.since < this.#endsAt;) {
      if (this.#isReducedDue) {
        whileWatched(() => this.#advanceReduced());
        left -= this.#turn.states;
        continue;
      }
      if (this.#exact.prepare((this.#pairs += pairsPerTurn))) {
        this.#endTurn(this.#turn.states);
        left -= this.#turn.states;
        continue;
      }
      this.#pairs = Infinity;
      const batch = Math.min(left, this.#turn.left);
      if (!this.#exact.advance(batch)) return false;
      left -= batch;
      if ((this.#turn.left -= batch) === 0) this.#endTurn();
    }
    return this.#turn.since < this.#endsAt;
  }

  get #isReducedDue(): boolean {
    const isRunning = this.#verdict === undefined && this.#note === undefined;
    return isRunning && (this.#reduced?.effort ?? 0) < this.#allowed && this.#limits.shouldStop?.() !== true;
  }

  /** @param length the length of the next turn. By default it is adjusted to the effort of this one. */
  #endTurn(length?: number): void {
    const { effort, isGrowing } = this.#exact;
    const spent = Math.max(1, effort - this.#turn.since);
    const states = length ?? Math.ceil(this.#turn.states * Math.min(2, schedule.turn / spent));
    this.#turn = { states, left: states, since: effort };
    if (this.#allowed > 0) this.#allowed += spent * shareOfReduced(this.#model, isGrowing);
    else if (effort >= schedule.headStart) this.#allowed = schedule.sprint;
  }

  #advanceReduced(): void {
    const { states, memory = defaultMemory, shouldStop = () => false } = this.#limits;
    const { symmetry, ...asymmetric } = this.#model;
    const model = this.#isFirstTry ? this.#model : asymmetric;
    const reduced = (this.#reduced ??= muted(() => new ReducedSearch(model, states, this.#isFirstTry)));
    try {
      if (!interruptWhen(shouldStop, () => reduced.advance(schedule.turn))) this.#accept(reduced.report());
      else if (reduced.report().bytes > memoryShare * memory)
        throw new LimitReached("it reached its memory limit");
    } catch (error) {
      if (!(error instanceof Inconclusive)) throw error;
      const mayDiffer = symmetry !== undefined || error.cause instanceof ModelFault;
      if (!this.#isFirstTry || !mayDiffer || error instanceof LimitReached)
        return this.#dropOut(
          [`The reduced search gave up, because ${error.message}.`, ...reduced.advice()].join(" "),
        );
      if (error.cause instanceof SymmetryError)
        this.#asymmetry = `The reduced search started again without \`symmetry\`. ${error.message}`;
      [this.#isFirstTry, this.#reduced] = [false, undefined];
    }
  }

  #accept(report: Report<V>): void {
    const { violation } = report;
    if (violation !== null && this.#needsShortest) {
      return this.#dropOut(
        `The reduced search found a run of ${formatCount(violation.script.length, "step")} that violates "${violation.property}", but it may not be a shortest one. ` +
          'To see it, leave out --no-walk or `walks: "off"`.',
      );
    }
    this.#verdict = report;
    this.#endsAt = this.#turn.since + (violation === null ? 0 : schedule.shortening);
  }

  #dropOut(note: string): void {
    this.#note = note;
    this.#reduced = undefined;
  }

  report(): Report<V> {
    const exact = this.#exact.report();
    if (exact.ended === "exhausted" || exact.violation !== null) return exact;
    if (this.#verdict !== undefined) {
      // The witnesses of the exact search are shortest ones.
      const sometimes = withWitnesses(exact.sometimes, this.#verdict.sometimes);
      const warning = limitWarning(this.#limits) ?? this.#asymmetry;
      return { ...this.#verdict, sometimes, ...(warning && { warning }) };
    }
    if (this.#note !== undefined) return { ...exact, notes: [this.#note, ...(exact.notes ?? [])] };
    if (this.#reduced === undefined) return exact;
    const { states, sometimes } = this.#reduced.report();
    const notes = exact.ended === "unfinished" ? [] : [...this.#reduced.advice(), ...(exact.notes ?? [])];
    return {
      ...exact,
      ...(notes.length > 0 && { notes }),
      reducedStates: states,
      sometimes: withWitnesses(exact.sometimes, sometimes),
    };
  }

  save(): SavedSearch | null {
    return this.#exact.save();
  }

  get calls(): RecordedCalls<V> {
    return this.#verdict === undefined ? this.#exact.calls : this.#reduced!.calls;
  }

  askAgain(protocol: Protocol<V>): void {
    this.#exact.askAgain(protocol);
    if (this.#verdict !== undefined) whileWatched(() => this.#reduced!.askAgain(protocol));
  }
}
