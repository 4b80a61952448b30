import {
  type ProtocolTypes,
  constraintOf,
  invariantsOf,
  reversedCopy,
  type Model,
  type StatePredicate,
  type SystemState,
} from "../../../protocols/core/index.ts";
import { checkpoint, unlessInterrupted } from "../interruption.ts";
import { brokenInvariant, type Broken } from "../observe.ts";
import { keyOrderFault } from "../step-fault.ts";
import { muted } from "../surroundings.ts";
import { workMeter } from "../work-meter.ts";
import { VectorTable } from "./collections.ts";
import type { Hosts } from "./hosts.ts";

/** The first evaluations are repeated with reversed keys, and later ones are sampled. */
const reversedFirst = 200;
const reversedEvery = 256;

/**
 * A memoised predicate on global states. Most predicates read only the nodes, so states with the same hosts share a
 * result and the rest of the state need not be decoded.
 */
export class CachedPredicate<V extends ProtocolTypes> {
  readonly #hosts: Hosts<V>;
  readonly #name: string;
  readonly #test: StatePredicate<V>;
  #evaluations = 0;
  readonly #nodes = new VectorTable();
  /** Results by the id of the host vector; missing where the predicate read more than the nodes. */
  readonly #known: boolean[] = [];
  /** Whether the predicate has ever read the state's `time`, its `inFlight` and its `faultsLeft`. */
  readsTime = false;
  readsMessages = false;
  readsFaults = false;

  constructor(hosts: Hosts<V>, name: string, test: StatePredicate<V>) {
    this.#hosts = hosts;
    this.#name = name;
    this.#test = test;
  }

  /**
   * @param hosts the host of each node.
   * @param decode decodes the whole state.
   */
  holdsIn(hosts: Int32Array, decode: () => SystemState<V>): boolean {
    const nodes = this.#nodes.id(hosts);
    const known = this.#known[nodes];
    if (known !== undefined) return known;
    let isDecoded = false;
    const holdsIn = this.evaluate(hosts, () => {
      isDecoded = true;
      return decode();
    });
    if (!isDecoded) this.#known[nodes] = holdsIn;
    return holdsIn;
  }

  /**
   * Evaluates the predicate without the cache.
   * @throws ModelFault if the answer depends on the order of keys.
   */
  evaluate(hosts: Int32Array, decode: () => SystemState<V>): boolean {
    const nodes = Array.from(hosts, (host) => this.#hosts.view(host));
    workMeter()?.charge("read", this.#hosts.sizeOf(hosts));
    const answer = this.#ask(nodes, decode);
    if (++this.#evaluations > reversedFirst && this.#evaluations % reversedEvery !== 0) return answer;
    const again = unlessInterrupted(() => {
      checkpoint();
      return muted(() => this.#ask(reversedCopy(nodes), () => reversedCopy(decode())));
    });
    if (again === !answer) throw keyOrderFault(this.#name);
    return answer;
  }

  #ask(nodes: SystemState<V>["nodes"], decode: () => SystemState<V>): boolean {
    let whole: SystemState<V> | null = null;
    const rest = (): SystemState<V> => (whole ??= decode());
    const readTime = (): SystemState<V>["time"] => {
      this.readsTime = true;
      return rest().time;
    };
    const readMessages = (): SystemState<V>["inFlight"] => {
      this.readsMessages = true;
      return rest().inFlight;
    };
    const readFaults = (): SystemState<V>["faultsLeft"] => {
      this.readsFaults = true;
      return rest().faultsLeft;
    };
    return this.#test({
      nodes,
      get inFlight() {
        return readMessages();
      },
      get requestsLeft() {
        return rest().requestsLeft;
      },
      get awaited() {
        return rest().awaited ?? [];
      },
      get faultsLeft() {
        return readFaults();
      },
      get memories() {
        return rest().memories;
      },
      get time() {
        return readTime();
      },
    } as SystemState<V>);
  }
}

/** A model's predicates on states: its invariants, its constraint, and its `sometimes` properties on states. */
export class StatePredicates<V extends ProtocolTypes> {
  readonly #invariants: readonly { readonly name: string; readonly predicate: CachedPredicate<V> }[];
  readonly #constraint: CachedPredicate<V> | null;
  /** Keyed by index in `model.sometimes`. */
  readonly sometimes: ReadonlyMap<number, CachedPredicate<V>>;

  constructor(model: Model<V>, hosts: Hosts<V>) {
    this.#invariants = invariantsOf(model).map(({ name, holds }) => ({
      name,
      predicate: new CachedPredicate(hosts, name, holds),
    }));
    const constraint = constraintOf(model);
    this.#constraint = constraint && new CachedPredicate(hosts, constraint.name, constraint.holds);
    this.sometimes = new Map(
      [...(model.sometimes ?? []).entries()].flatMap(([index, sometimes]) =>
        "state" in sometimes
          ? [[index, new CachedPredicate(hosts, sometimes.name, sometimes.state)] as const]
          : [],
      ),
    );
  }

  get hasInvariants(): boolean {
    return this.#invariants.length > 0;
  }

  get readsTime(): boolean {
    return this.#predicates.some((predicate) => predicate.readsTime);
  }

  get readsMessages(): boolean {
    return this.#predicates.some((predicate) => predicate.readsMessages);
  }

  get readsFaults(): boolean {
    return this.#predicates.some((predicate) => predicate.readsFaults);
  }

  get #predicates(): readonly CachedPredicate<V>[] {
    const invariants = this.#invariants.map(({ predicate }) => predicate);
    return [...invariants, ...this.sometimes.values(), ...(this.#constraint ? [this.#constraint] : [])];
  }

  /** The first invariant that is false in this state. */
  broken(hosts: Int32Array, decode: () => SystemState<V>): Broken | null {
    const found = this.#invariants.find(({ predicate }) => !predicate.holdsIn(hosts, decode));
    return found === undefined ? null : brokenInvariant(found.name);
  }

  /** The first false invariant, or else the constraint if that is false, or else null. Bypasses the cache. */
  firstFalse(
    hosts: Int32Array,
    decode: () => SystemState<V>,
  ): { readonly name: string } | "constraint" | null {
    const broken = this.#invariants.find(({ predicate }) => !predicate.evaluate(hosts, decode));
    return broken ?? (this.#constraint?.evaluate(hosts, decode) === false ? "constraint" : null);
  }

  /** Whether the state satisfies the constraint, and so may be expanded. */
  isWithin(hosts: Int32Array, decode: () => SystemState<V>): boolean {
    return this.#constraint?.holdsIn(hosts, decode) ?? true;
  }
}
