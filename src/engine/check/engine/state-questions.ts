import {
  type Vocabulary,
  constraintOf,
  invariantsOf,
  type Model,
  type StatePredicate,
  type SystemState,
} from "../../../protocols/core/index.ts";
import { brokenInvariant, type Broken } from "../observe.ts";
import { VectorTable } from "./collections.ts";
import type { Hosts } from "./hosts.ts";

/**
 * A memoised predicate on global states. Most predicates read only the nodes, so states with the same hosts share a
 * result and the rest of the state need not be decoded.
 */
export class StateQuestion<V extends Vocabulary> {
  readonly #hosts: Hosts<V>;
  readonly #ask: StatePredicate<V>;
  readonly #nodes = new VectorTable();
  /** Results by the id of the host vector; missing where the predicate read more than the nodes. */
  readonly #known: boolean[] = [];
  /** Whether the predicate has ever read `time`, and `inFlight`. */
  looksAtTime = false;
  looksAtMessages = false;

  constructor(hosts: Hosts<V>, ask: StatePredicate<V>) {
    this.#hosts = hosts;
    this.#ask = ask;
  }

  /**
   * @param hosts the host of each node.
   * @param decode decodes the whole state.
   */
  answer(hosts: Int32Array, decode: () => SystemState<V>): boolean {
    const nodes = this.#nodes.id(hosts);
    const known = this.#known[nodes];
    if (known !== undefined) return known;
    let isDecoded = false;
    const answer = this.evaluate(hosts, () => {
      isDecoded = true;
      return decode();
    });
    if (!isDecoded) this.#known[nodes] = answer;
    return answer;
  }

  /** Evaluates the predicate without the cache. */
  evaluate(hosts: Int32Array, decode: () => SystemState<V>): boolean {
    let whole: SystemState<V> | null = null;
    const rest = (): SystemState<V> => (whole ??= decode());
    const lookAtTime = (): SystemState<V>["time"] => {
      this.looksAtTime = true;
      return rest().time;
    };
    const lookAtMessages = (): SystemState<V>["inFlight"] => {
      this.looksAtMessages = true;
      return rest().inFlight;
    };
    return this.#ask({
      nodes: Array.from(hosts, (host) => this.#hosts.view(host)),
      get inFlight() {
        return lookAtMessages();
      },
      get requestsLeft() {
        return rest().requestsLeft;
      },
      get awaited() {
        return rest().awaited ?? [];
      },
      get faultsLeft() {
        return rest().faultsLeft;
      },
      get memories() {
        return rest().memories;
      },
      get time() {
        return lookAtTime();
      },
    } as SystemState<V>);
  }
}

/** A model's predicates on states: its invariants, its constraint, and its `sometimes` properties on states. */
export class StateRules<V extends Vocabulary> {
  readonly #invariants: readonly { readonly name: string; readonly question: StateQuestion<V> }[];
  readonly #constraint: StateQuestion<V> | null;
  /** Keyed by index in `model.sometimes`. */
  readonly sometimes: ReadonlyMap<number, StateQuestion<V>>;

  constructor(model: Model<V>, hosts: Hosts<V>) {
    this.#invariants = invariantsOf(model).map(({ name, holds }) => ({
      name,
      question: new StateQuestion(hosts, holds),
    }));
    const constraint = constraintOf(model);
    this.#constraint = constraint && new StateQuestion(hosts, constraint.holds);
    this.sometimes = new Map(
      [...(model.sometimes ?? []).entries()].flatMap(([index, sometimes]) =>
        "state" in sometimes ? [[index, new StateQuestion(hosts, sometimes.state)] as const] : [],
      ),
    );
  }

  get hasInvariants(): boolean {
    return this.#invariants.length > 0;
  }

  get looksAtTime(): boolean {
    return this.#questions.some((question) => question.looksAtTime);
  }

  get looksAtMessages(): boolean {
    return this.#questions.some((question) => question.looksAtMessages);
  }

  get #questions(): readonly StateQuestion<V>[] {
    const invariants = this.#invariants.map(({ question }) => question);
    return [...invariants, ...this.sometimes.values(), ...(this.#constraint ? [this.#constraint] : [])];
  }

  /** The first invariant that is false in this state. */
  broken(hosts: Int32Array, decode: () => SystemState<V>): Broken | null {
    const found = this.#invariants.find(({ question }) => !question.answer(hosts, decode));
    return found === undefined ? null : brokenInvariant(found.name);
  }

  /** The first false invariant, or else the constraint if that is false, or else null. Bypasses the cache. */
  firstFalse(
    hosts: Int32Array,
    decode: () => SystemState<V>,
  ): { readonly name: string } | "constraint" | null {
    const broken = this.#invariants.find(({ question }) => !question.evaluate(hosts, decode));
    return broken ?? (this.#constraint?.evaluate(hosts, decode) === false ? "constraint" : null);
  }

  /** Whether the state satisfies the constraint, and so may be expanded. */
  isWithin(hosts: Int32Array, decode: () => SystemState<V>): boolean {
    return this.#constraint?.answer(hosts, decode) ?? true;
  }
}
