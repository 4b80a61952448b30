import {
  forServers,
  isKnownPure,
  MergedOrders,
  namesOf,
  type Model,
  type Protocol,
  type ProtocolTypes,
  type Script,
} from "../../protocols/core/index.ts";
import type { SavedSearch } from "./engine/saved-format.ts";
import { ChangedModelError } from "./engine/saved-search.ts";
import type { Explorer, RecordedCalls, Report } from "./report.ts";
import { StepFault } from "./step-fault.ts";

type Begin<V extends ProtocolTypes> = (model: Model<V>, saved: SavedSearch | undefined) => Explorer<V>;

const statesThatShowKeys = 10_000;

const discardedSearch =
  "The saved search left out the order of a collection or of a record's keys, which can make a difference. The search started again.";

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
    this.#orders = new MergedOrders(saved?.orders, saved?.keyOrders);
    try {
      this.#start(saved);
    } catch (error) {
      if (saved === undefined || saved.keyOrders !== undefined || !this.#isAboutKeys(error)) throw error;
      this.#migrate(saved);
    }
  }

  advance(states: number): boolean {
    return this.#unlessRefuted(() => this.#current.advance(states)) ?? true;
  }

  report(): Report<V> {
    const report = this.#current.report();
    const { violation, sometimes } = report;
    return {
      ...(this.#warning && { warning: this.#warning }),
      ...report,
      violation: violation && { ...violation, script: this.#asSent(violation.script) },
      sometimes: sometimes.map((one) => ({ ...one, witness: one.witness && this.#asSent(one.witness) })),
    };
  }

  save(): SavedSearch | null {
    const [saved, { kept, keys, steps }] = [this.#current.save?.() ?? null, this.#orders];
    return saved && steps > 0 ? { ...saved, orders: [...kept], keyOrders: keys.save() } : saved;
  }

  get calls(): RecordedCalls<V> | undefined {
    return this.#current.calls;
  }

  askAgain(protocol: Protocol<V>): void {
    this.#current.askAgain?.(this.#merging(protocol));
  }

  /** A search that was saved without the usual orders of keys gets them from the beginning of a new one. */
  #migrate(saved: SavedSearch): void {
    this.#orders = new MergedOrders(saved.orders);
    this.#start();
    this.advance(statesThatShowKeys);
    if (this.#warning !== undefined) return;
    try {
      this.#start(saved);
    } catch (error) {
      if (!this.#isAboutKeys(error)) throw error;
      this.#warning = discardedSearch;
    }
  }

  #isAboutKeys(error: unknown): boolean {
    return error instanceof ChangedModelError && this.#orders.keys.hasNotes;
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
      if (orders.needed === null)
        throw error instanceof StepFault && error.script ? error.after(this.#asSent(error.script)) : error;
    }
    if (this.#isResumed) this.#warning = discardedSearch;
    this.#orders = new MergedOrders([...orders.kept, orders.needed]);
    this.#start();
    return undefined;
  }

  /** No other host knows the notes on the order of a message's keys. */
  #asSent<T extends ProtocolTypes>(script: Script<T>): Script<T> {
    const { keys, steps } = this.#orders;
    if (steps === 0) return script;
    return script.map((action) => ({
      ...action,
      ...("message" in action && { message: keys.asSent(action.message) }),
      ...("request" in action && { request: keys.asSent(action.request) }),
    }));
  }

  /** The library's own protocols are no classes. A context passes through any wrapper, and belongs to the engine. */
  #merging(original: Protocol<V>): Protocol<V> {
    if (isKnownPure(original)) return original;
    const [protocol, twins] = [forServers(original, namesOf(this.#model).length), this.#orders];
    twins.keys.learn(this.#model.requests);
    return {
      ...protocol,
      name: protocol.name,
      initial: (self) => protocol.initial(self),
      step(state, input, context) {
        const { steps } = twins;
        const result = protocol.step(state, input, Object.assign(context, { twins }));
        // A node that runs no class, such as a client, may write to one that does.
        if (steps > 0 && twins.steps === steps) twins.keys.learn(result?.effects);
        return result;
      },
    };
  }
}
