import type { Protocol, ProtocolTypes } from "../../protocols/core/index.ts";
import type { SavedSearch } from "./engine/saved-format.ts";
import type { Explorer, Report } from "./report.ts";
import { AbandonedSpeculation, speculations } from "./speculation.ts";

/** A step that sleeps forever looks like a suspended process, so the retries are limited. */
const maxRetries = 3;

const withoutSpeculation = (problem: string): string =>
  `The model's code ${problem} when the checker tried repeated and reordered messages, so the exact search started again, alone and with all messages.`;

/**
 * Keeps speculative steps (see ./speculation.ts) from influencing the verdict. If one exceeds a limit, or may be the only step that
 * depends on the clock, a search that takes no such steps decides instead.
 */
export class Fallback<V extends ProtocolTypes> implements Explorer<V> {
  readonly #speculative: () => Explorer<V>;
  readonly #plain: () => Explorer<V>;
  #current: Explorer<V>;
  /** A finished search that depends on the clock. Its verdict stands as soon as the plain search does so too. */
  #doubted: Explorer<V> | undefined;
  #hasSpeculated: boolean;
  #hasFallenBack = false;
  #warning: string | undefined;
  #retries = 0;

  /** @param isResumed whether the search continues a saved one, which may have taken speculative steps. */
  constructor(speculative: () => Explorer<V>, plain: () => Explorer<V>, isResumed: boolean) {
    this.#hasSpeculated = isResumed;
    this.#speculative = speculative;
    this.#plain = plain;
    this.#current = this.#begin();
  }

  /** Resuming a saved search repeats its analysis at once. */
  #begin(): Explorer<V> {
    try {
      return this.#speculative();
    } catch (error) {
      return this.#after(error);
    }
  }

  #after(error: unknown): Explorer<V> {
    if (!(error instanceof AbandonedSpeculation)) throw error;
    return error.wasSuspended && this.#retries++ < maxRetries
      ? this.#begin()
      : this.#fallBack("took too much time or memory");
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
      const { ended, readsClock } = this.#current.report();
      if (ended !== "exhausted" || !readsClock) return false;
      [this.#doubted, this.#current] = [this.#current, this.#fallBack("read `context.now`")];
    } catch (error) {
      this.#current = this.#after(error);
    }
    return this.advance(states);
  }

  report(): Report<V> {
    return { ...(this.#warning && { warning: this.#warning }), ...this.#current.report() };
  }

  save(): SavedSearch | null {
    return this.#current.save?.() ?? null;
  }

  askAgain(protocol: Protocol<V>): void {
    this.#current.askAgain?.(protocol);
  }
}
