/**
 * Keeps the order of the keys in a class's records, which a search would lose when it stores a state or a message.
 *
 * Most records, such as a ballot, always have their keys in the same order, so this remembers the first order in which it meets each
 * set of keys. Only a record in another order needs a note, which makes its state or message a different one.
 */
import {
  compareData,
  fieldOf,
  isObject,
  isPlainObject,
  maxDepth,
  orderKey,
  PlainDataError,
  sameData,
} from "../data/index.ts";
import type { Effect, Input, ProtocolTypes, Transition } from "../protocol.ts";
import { isIndex, namedKeysOf, withKeysLast, type Fields } from "./notes.ts";

type V = ProtocolTypes;
type Path = readonly (string | number)[];
type Note = readonly [path: Path, keys: readonly string[]];
type UsualOrder = readonly [set: string, keys: readonly string[]];

/** A node of a trie of the orders that have been met, in which a record is looked up without building a string. */
interface Shape {
  readonly next: Map<string, Shape>;
  usual?: readonly string[];
  isUsual?: boolean;
}

export class KeyOrders {
  readonly #usual: Map<string, readonly string[]>;
  readonly #shapes: Shape = { next: new Map() };
  /** Many steps share their state or their input. */
  readonly #restored = new WeakMap<object, Fields>();

  /** Whether any record has been in an unusual order. */
  hasNotes = false;

  /** @param saved the result of {@link save}. */
  constructor(saved: readonly UsualOrder[] = []) {
    this.#usual = new Map(saved);
  }

  save(): readonly UsualOrder[] {
    return [...this.#usual];
  }

  /** Meets data that a class may be given later, while it is still in its true order. */
  learn(data: unknown): void {
    this.#collect(data, [], []);
  }

  /** Takes a step on the data in its true order, and returns the result with notes. */
  step(
    state: Fields,
    input: Input<V>,
    take: (state: Fields, input: Input<V>) => Transition<V>,
  ): Transition<V> {
    const before = this.#inTrueOrder(state, "fields");
    const result = take(before, this.#inputInTrueOrder(input));
    const effects = result.effects.map((effect) => this.#notedEffect(effect));
    if (result.state === before) return { state, effects };
    const after = { ...this.#noted(result.state as Fields, "fields") };
    // The search need not store a field again if it gets its own object back.
    for (const name in before) if (after[name] === before[name]) after[name] = state[name];
    return { state: after, effects };
  }

  /** A message or a request that a search has stored, as it was sent. */
  asSent(data: unknown): unknown {
    return isObject(data) && isPlainObject(data) ? this.#inTrueOrder(data, "record") : data;
  }

  #inputInTrueOrder(input: Input<V>): Input<V> {
    if (input.kind === "message") return { ...input, message: this.asSent(input.message) };
    if (input.kind === "request") return { ...input, request: this.asSent(input.request) };
    if (input.kind !== "start" || !isObject(input.persisted)) return input;
    return { ...input, persisted: this.#inTrueOrder(input.persisted, "fields") };
  }

  #notedEffect(effect: Effect<V>): Effect<V> {
    if (effect.kind === "send")
      return { ...effect, message: this.#noted(effect.message as Fields, "record") };
    if (effect.kind === "persist") return { ...effect, value: this.#noted(effect.value as Fields, "fields") };
    return effect;
  }

  /** @param root the order of an instance's own `fields` is its constructor's, and needs no note. */
  #noted(data: Fields, root: "fields" | "record"): Fields {
    const [notes, path]: [Note[], string[]] = [[], []];
    if (root === "record") this.#collect(data, path, notes);
    else for (const name in data) this.#visit(data[name], name, path, notes);
    if (notes.length === 0) return data;
    this.hasNotes = true;
    return { ...data, [orderKey]: JSON.stringify(notes.sort(compareData)) };
  }

  #collect(data: unknown, path: (string | number)[], notes: Note[]): void {
    if (!isObject(data)) return;
    if (path.length > maxDepth) throw new PlainDataError("an object that contains itself");
    if (Array.isArray(data)) for (let at = 0; at < data.length; at++) this.#visit(data[at], at, path, notes);
    else if (isPlainObject(data)) {
      if (this.#shapeOf(data).isUsual === false) notes.push([[...path], namedKeysOf(data)]);
      for (const key in data) this.#visit(fieldOf(data, key), key, path, notes);
    }
  }

  #visit(part: unknown, key: string | number, path: (string | number)[], notes: Note[]): void {
    if (!isObject(part)) return;
    path.push(key);
    this.#collect(part, path, notes);
    path.pop();
  }

  #inTrueOrder(stored: Fields, root: "fields" | "record"): Fields {
    const known = this.#restored.get(stored);
    if (known !== undefined) return known;
    const { [orderKey]: notes, ...data } = stored;
    const restored = this.#inUsualOrder(data, root) as Fields;
    for (const [path, keys] of notes === undefined ? [] : (JSON.parse(notes as string) as Note[]))
      withKeysLast(
        path.reduce((part, step) => part[step] as Fields, restored),
        keys,
      );
    this.#restored.set(stored, restored);
    return restored;
  }

  #inUsualOrder(data: unknown, root: "fields" | "record" = "record"): unknown {
    if (!isObject(data)) return data;
    if (Array.isArray(data)) return data.map((item) => this.#inUsualOrder(item));
    if (!isPlainObject(data)) return data;
    // Assigning to this key would set the prototype.
    if (Object.hasOwn(data, "__proto__")) {
      const parts = Object.entries(data).map(([key, part]) => [key, this.#inUsualOrder(part)]);
      return withKeysLast(Object.fromEntries(parts) as Fields, this.#shapeOf(data).usual!);
    }
    const copy: Fields = {};
    if (root === "record") for (const key of this.#shapeOf(data).usual!) copy[key] = null;
    for (const key in data) copy[key] = this.#inUsualOrder(fieldOf(data, key));
    return copy;
  }

  #shapeOf(record: Fields): Shape {
    // Messages of two kinds may well have the same fields in different orders.
    const kind = typeof record["kind"] === "string" ? record["kind"] : "";
    let shape = after(this.#shapes, kind);
    for (const key in record)
      if (fieldOf(record, key) !== undefined && !isIndex(key)) shape = after(shape, key);
    if (shape.usual !== undefined) return shape;
    const keys = namedKeysOf(record);
    const set = JSON.stringify([kind, ...keys.toSorted()]);
    const usual = this.#usual.get(set) ?? keys;
    this.#usual.set(set, usual);
    return Object.assign(shape, { usual, isUsual: sameData(usual, keys) });
  }
}

const after = ({ next }: Shape, key: string): Shape =>
  next.get(key) ?? next.set(key, { next: new Map() }).get(key)!;
