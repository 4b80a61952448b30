import {
  forServers,
  isKnownPure,
  MergedOrders,
  namesOf,
  type Model,
  type Protocol,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import type { SavedSearch } from "./engine/saved-format.ts";
import type { Explorer, RecordedCalls, Report } from "./report.ts";

type Begin<V extends ProtocolTypes> = (model: Model<V>, saved: SavedSearch | undefined) => Explorer<V>;

const discardedSearch =
  "The saved search left out the order of a collection, on which a step has turned out to depend. The search started again.";

/**
 * Runs a search that merges the states of a class which differ only in the order of their collections (see {@link MergedOrders}).
 * Whenever an order turns out to matter, it starts again and keeps that one too. It adds only the first that the search meets, so that
 * the result does not depend on how the caller divides the work.
 */
export class OrderRefinement<V extends ProtocolTypes> implements Explorer<V> {
  readonly #model: Model<V>;
  readonly #begin: Begin<V>;
  readonly #isResumed: boolean;
  #orders: MergedOrders;
  #current!: Explorer<V>;
  #warning: string | undefined;

  constructor(model: Model<V>, begin: Begin<V>, saved?: SavedSearch) {
    [this.#model, this.#begin, this.#isResumed] = [model, begin, saved !== undefined];
    this.#orders = new MergedOrders(saved?.orders);
    this.#start(saved);
  }

  advance(states: number): boolean {
    return this.#unlessRefuted(() => this.#current.advance(states)) ?? true;
  }

  report(): Report<V> {
    return { ...(this.#warning && { warning: this.#warning }), ...this.#current.report() };
  }

  save(): SavedSearch | null {
    const [saved, { kept }] = [this.#current.save?.() ?? null, this.#orders];
    return saved && kept.size > 0 ? { ...saved, orders: [...kept] } : saved;
  }

  get calls(): RecordedCalls<V> | undefined {
    return this.#current.calls;
  }

  askAgain(protocol: Protocol<V>): void {
    this.#current.askAgain?.(this.#merging(protocol));
  }

  #start(saved?: SavedSearch): void {
    this.#unlessRefuted(() => {
      this.#current = this.#begin({ ...this.#model, protocol: this.#merging(this.#model.protocol) }, saved);
    });
  }

  /** Returns undefined if the search has started again. What it had found or thrown may then belong to no run. */
  #unlessRefuted<T>(work: () => T): T | undefined {
    const orders = this.#orders;
    try {
      const result = work();
      if (orders.needed === null) return result;
    } catch (error) {
      if (orders.needed === null) throw error;
    }
    if (this.#isResumed) this.#warning = discardedSearch;
    this.#orders = new MergedOrders([...orders.kept, orders.needed]);
    this.#start();
    return undefined;
  }

  /** The library's own protocols are no classes. A context passes through any wrapper, and belongs to the engine. */
  #merging(original: Protocol<V>): Protocol<V> {
    if (isKnownPure(original)) return original;
    const [protocol, twins] = [forServers(original, namesOf(this.#model).length), this.#orders];
    return {
      ...protocol,
      name: protocol.name,
      initial: (self) => protocol.initial(self),
      step: (state, input, context) => protocol.step(state, input, Object.assign(context, { twins })),
    };
  }
}
