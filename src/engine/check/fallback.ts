import type { Protocol, ProtocolTypes } from "../../protocols/core/index.ts";
import type { SavedSearch } from "./engine/saved-format.ts";
import type { Explorer, Report, RecordedCalls } from "./report.ts";
import { AbandonedSpeculation, speculations } from "./speculation.ts";
import { muted } from "./surroundings.ts";

/** A search that takes only the steps of real runs. */
type PlainSearch<V extends ProtocolTypes> = Explorer<V> & { assumptionsSoFar(): readonly string[] };

/** How many states to expand in search of a run that needs an assumption. If that settles nothing, the assumption stays. */
const maxStatesForAssumptions = 2 ** 18;

const withoutSpeculation = (problem: string): string =>
  `The model's code ${problem} when the checker tried repeated and reordered messages, so the exact search started again, alone and with all messages.`;

/**
 * Keeps speculative steps (see ./speculation.ts) from influencing the verdict. If one exceeds a limit, or may be the only step that
 * depends on the clock or needs an assumption, a search that takes no such steps decides instead.
 */
export class Fallback<V extends ProtocolTypes> implements Explorer<V> {
  readonly #plain: () => PlainSearch<V>;
  readonly #isResumed: boolean;
  #current: Explorer<V>;
  /** A finished search that depends on the clock. Its verdict stands as soon as the plain search does so too. */
  #doubted: Explorer<V> | undefined;
  #hasSpeculated: boolean;
  #hasFallenBack = false;
  #warning: string | undefined;
  /** Replaces the assumptions of a finished search that has taken speculative steps. */
  #assumptions: readonly string[] | undefined;

  /** @param isResumed whether the search continues a saved one, which may have taken speculative steps. */
  constructor(speculative: () => Explorer<V>, plain: () => PlainSearch<V>, isResumed: boolean) {
    this.#hasSpeculated = this.#isResumed = isResumed;
    this.#plain = plain;
    try {
      // Resuming a saved search repeats its analysis at once.
      this.#current = speculative();
    } catch (error) {
      this.#current = this.#after(error);
    }
  }

  #after(error: unknown): Explorer<V> {
    if (!(error instanceof AbandonedSpeculation)) throw error;
    return this.#fallBack("took too much time or memory");
  }

  #fallBack(problem: string): Explorer<V> {
    [this.#hasFallenBack, this.#warning] = [true, withoutSpeculation(problem)];
    return this.#plain();
  }

  advance(states: number): boolean {
    try {
      const before = speculations();
      const canContinue = this.#current.advance(states);
      this.#hasSpeculated ||= speculations() > before;
      if (this.#doubted !== undefined && this.#current.report().readsClock) {
        [this.#current, this.#doubted, this.#warning] = [this.#doubted, undefined, undefined];
        return false;
      }
      if (canContinue || this.#hasFallenBack || !this.#hasSpeculated) return canContinue;
      const { ended, readsClock, assumptions } = this.#current.report();
      if (ended !== "exhausted") return false;
      if (!readsClock) {
        if (assumptions && !this.#isResumed) this.#assumptions ??= muted(() => this.#neededOf(assumptions));
        return false;
      }
      [this.#doubted, this.#current] = [this.#current, this.#fallBack("read `context.now`")];
    } catch (error) {
      this.#current = this.#after(error);
    }
    return true;
  }

  /** Searches without speculation until runs have needed all these assumptions, which usually takes a few states. */
  #neededOf(assumptions: readonly string[]): readonly string[] {
    const plain = this.#plain();
    for (let batch = 16; batch < maxStatesForAssumptions; batch *= 2) {
      if (!plain.advance(batch)) {
        const { ended, assumptions: needed = [] } = plain.report();
        return ended === "exhausted" ? needed : assumptions;
      }
      const needed = plain.assumptionsSoFar();
      if (assumptions.every((one) => needed.includes(one))) break;
    }
    return assumptions;
  }

  report(): Report<V> {
    const { assumptions: own = [], ...report } = this.#current.report();
    const assumptions = this.#assumptions ?? own;
    return {
      ...(this.#warning && { warning: this.#warning }),
      ...report,
      ...(assumptions.length > 0 && { assumptions }),
    };
  }

  save(): SavedSearch | null {
    return this.#current.save?.() ?? null;
  }

  get calls(): RecordedCalls<V> | undefined {
    return this.#current.calls;
  }

  askAgain(protocol: Protocol<V>): void {
    this.#current.askAgain?.(protocol);
  }
}
