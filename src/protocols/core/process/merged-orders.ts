/**
 * Lets a search merge the states of a class that differ only in the order of a collection.
 *
 * A merged state stands for all orders. That is sound as long as every step from it does the same in each of them, which is so if the
 * step never iterates over the collection, and is otherwise established by taking the step in every order. If the results differ, or
 * the orders are too many to try, the search must start again and keep the order in that place.
 */
import { copyOf, sameData } from "../data/index.ts";
import type { Chooser, Context, Input, ProtocolTypes, Transition, Twins } from "../protocol.ts";
import { KeyOrders } from "./key-orders.ts";
import type { Fields, Orders } from "./notes.ts";
import type { Program } from "./program.ts";
import { quietly } from "./quietly.ts";

type V = ProtocolTypes;

/** The most orders in which one step is taken, which are those of four entries. */
const maxOrders = 24;

export class MergedOrders implements Twins {
  /** The places that keep their order. */
  readonly kept: ReadonlySet<string>;
  /** The first other place whose order has turned out to matter. From then on, the results of steps prove nothing. */
  needed: string | null = null;
  /** The order of the keys in other records is always kept. */
  readonly keys: KeyOrders;
  /** The steps that a class has taken. */
  steps = 0;

  constructor(kept: Iterable<string> = [], keyOrders?: ReturnType<KeyOrders["save"]>) {
    this.kept = new Set(kept);
    this.keys = new KeyOrders(keyOrders);
  }

  step(program: Program, state: Fields, input: Input<V>, context: Context): Transition<V> {
    this.steps++;
    if (input.kind === "start") this.keys.learn(Object.values(program.initial(context.self)));
    const resultIn = (trial: Trial): Transition<V> =>
      this.keys.step(state, input, (...given) => program.step(...given, trial.context, trial));
    const first = new Trial(this.kept, context);
    try {
      const result = resultIn(first);
      if (first.iterated.size > 0 && this.needed === null) {
        const isSameIn = (trial: Trial): boolean =>
          sameData(resultIn(trial), result) && sameData(trial.offered, first.offered);
        this.needed = quietly(() => this.#placeThatMatters(first, isSameIn));
      }
      return result;
    } catch (error) {
      // Another order may not throw, and some built-in functions reject a watched collection.
      this.needed ??= first.collections[0]?.place ?? null;
      throw error;
    }
  }

  #placeThatMatters(first: Trial, isSameIn: (trial: Trial) => boolean): string | null {
    const { collections } = first;
    const iterated = new Set(first.iterated);
    const sizeOf = (number: number): number => collections[number]!.size;
    // In another order, the step may iterate over a further collection.
    for (let count = 0; count < iterated.size;) {
      count = iterated.size;
      const numbers = [...iterated].sort((a, b) => sizeOf(b) - sizeOf(a) || a - b);
      const total = numbers.reduce((product, number) => product * factorial(sizeOf(number)), 1);
      if (total > maxOrders) return collections[numbers[0]!]!.place;
      for (let combination = 1; combination < total; combination++) {
        const ranks = ranksOf(combination, numbers, sizeOf);
        const trial = first.again(ranks);
        // Fewer collections are reordered first, so the last one in this combination is to blame.
        if (!succeeds(() => isSameIn(trial))) return collections[[...ranks.keys()].at(-1)!]!.place;
        for (const number of trial.iterated) iterated.add(number);
      }
    }
    return null;
  }
}

const factorial = (count: number): number => (count <= 1 ? 1 : count * factorial(count - 1));

/** The nonzero digits of a number in a mixed radix, each of which is the rank of one collection's permutation. */
function ranksOf(combination: number, numbers: readonly number[], sizeOf: (number: number) => number) {
  const ranks = new Map<number, number>();
  let rest = combination;
  for (const number of numbers) {
    const radix = factorial(sizeOf(number));
    if (rest % radix > 0) ranks.set(number, rest % radix);
    rest = Math.floor(rest / radix);
  }
  return ranks;
}

function permuted<T>(sorted: readonly T[], rank: number): readonly T[] {
  const [left, result]: [T[], T[]] = [[...sorted], []];
  for (let rest = rank; left.length > 0; rest = Math.floor(rest / (left.length + 1)))
    result.push(left.splice(rest % left.length, 1)[0]!);
  return result;
}

/** The step did not throw in the sorted order, so throwing is a difference. */
function succeeds(check: () => boolean): boolean {
  try {
    return check();
  } catch {
    return false;
  }
}

/** The members of a `Set` or `Map` that say nothing about its order. */
const orderless = new Set<PropertyKey>([
  ..."size has get set add delete clear getOrInsert getOrInsertComputed constructor".split(" "),
  Symbol.toStringTag,
]);

/** One run of a step, which numbers the collections as they are restored, and watches them. */
class Trial implements Orders {
  readonly collections: { readonly place: string; readonly size: number }[] = [];
  readonly iterated = new Set<number>();
  /** The options of each call of `choose`. */
  readonly offered: unknown[] = [];
  readonly context: Context;
  readonly #kept: ReadonlySet<string>;
  readonly #outer: Context;
  readonly #ranks: ReadonlyMap<number, number> | undefined;
  readonly #chosen: number[];
  #targets: Map<object, object> | undefined;

  constructor(
    kept: ReadonlySet<string>,
    outer: Context,
    ranks?: ReadonlyMap<number, number>,
    chosen: number[] = [],
  ) {
    [this.#kept, this.#outer, this.#ranks, this.#chosen] = [kept, outer, ranks, chosen];
    this.context = new RepeatableContext(outer, (options) => {
      const nth = this.offered.push(copyOf(options)) - 1;
      return options[(chosen[nth] ??= ranks ? 0 : options.indexOf(outer.choose!(options)))]!;
    });
  }

  /** A trial with the same choices, and these orders. */
  again(ranks: ReadonlyMap<number, number>): Trial {
    return new Trial(this.#kept, this.#outer, ranks, this.#chosen);
  }

  keeps(place: string): boolean {
    return this.#kept.has(place);
  }

  restore(place: string, sorted: readonly unknown[], make: (entries: readonly unknown[]) => object): object {
    const number = this.collections.push({ place, size: sorted.length }) - 1;
    const rank = this.#ranks?.get(number);
    const target = make(rank === undefined ? sorted : permuted(sorted, rank));
    const note = (): void => void this.iterated.add(number);
    const isCollection = target instanceof Set || target instanceof Map;
    if (isCollection && target.constructor !== Set && target.constructor !== Map) {
      // The methods of a subclass can iterate unseen.
      note();
      return target;
    }
    const watched = new Proxy(target, isCollection ? watchingMembers(note) : watchingKeys(note));
    (this.#targets ??= new Map()).set(watched, target);
    return watched;
  }

  unwatched<T extends object>(collection: T): T {
    return (this.#targets?.get(collection) ?? collection) as T;
  }
}

/** Reads the clock only on demand, as a context must. */
class RepeatableContext implements Context {
  readonly self: number;
  readonly choose: Chooser | undefined;
  readonly #outer: Context;

  constructor(outer: Context, choose: Chooser) {
    this.self = outer.self;
    this.choose = outer.choose && choose;
    this.#outer = outer;
  }

  get now(): Context["now"] {
    return this.#outer.now;
  }
}

const watchingKeys = (note: () => void): ProxyHandler<object> => ({
  ownKeys: (target) => (note(), Reflect.ownKeys(target)),
});

const watchingMembers = (note: () => void): ProxyHandler<object> => ({
  get(target, key, watched: unknown) {
    if (!orderless.has(key)) note();
    const member: unknown = Reflect.get(target, key);
    if (typeof member !== "function" || key === "constructor") return member;
    return (...given: unknown[]): unknown => {
      const result: unknown = Reflect.apply(member, target, given);
      return result === target ? watched : result;
    };
  },
});
