import type { Vocabulary } from "../../../protocols/core/index.ts";
import type { Parts } from "../engine/parts.ts";
import { PairMap } from "../engine/collections.ts";

/**
 * Normalises states by lowering all of the model's `counters` until the smallest is 0. A duel with ever higher ballots,
 * such as (5, 6), (7, 8), …, then becomes a cycle through (0, 1).
 *
 * This preserves all runs. Adding the same offset to every counter is a bijection on states that commutes with every
 * step, so a state and its normal form are bisimilar. ./counter-check.ts tests that premise.
 */
export class RelativeStates<V extends Vocabulary> {
  readonly #parts: Parts<V>;
  readonly #keys: ReadonlySet<string>;
  readonly #least: Record<Kind, number[]> = { host: [], event: [], memory: [] };
  readonly #raised: Record<Kind, PairMap> = {
    host: new PairMap(),
    event: new PairMap(),
    memory: new PairMap(),
  };

  constructor(parts: Parts<V>, keys: readonly string[]) {
    this.#parts = parts;
    this.#keys = new Set(keys);
  }

  /** Normalises a flat vector in place and returns the offset that was subtracted. */
  lower(vector: Int32Array): number {
    const { length } = vector;
    const { nodes, memorySlot, base, kind } = this.#parts;
    let least = this.#leastOf("memory", vector[memorySlot]!);
    for (let slot = 0; slot < nodes; slot++) least = Math.min(least, this.#leastOf("host", vector[slot]!));
    for (let slot = base; slot < length; slot++)
      least = Math.min(least, this.#leastOf("event", vector[slot]!));
    if (least === 0 || least === Infinity) return 0;
    vector[memorySlot] = this.#raise("memory", vector[memorySlot]!, -least);
    for (let slot = 0; slot < nodes; slot++) vector[slot] = this.#raise("host", vector[slot]!, -least);
    for (let slot = base; slot < length; slot++) vector[slot] = this.event(vector[slot]!, -least);
    if (kind !== "fifo") vector.subarray(base).sort();
    return least;
  }

  /** The event with `by` added to its counters. */
  event(id: number, by: number): number {
    return this.#raise("event", id, by);
  }

  /** The event shifted so that its own smallest counter is 0. */
  loweredEvent(id: number): number {
    const least = this.#leastOf("event", id);
    return least === Infinity ? id : this.event(id, -least);
  }

  #leastOf(kind: Kind, id: number): number {
    return (this.#least[kind][id] ??= leastIn(this.#dataOf(kind, id), this.#keys));
  }

  #raise(kind: Kind, id: number, by: number): number {
    if (by === 0) return id;
    const known = this.#raised[kind].get(id, by);
    if (known >= 0) return known;
    const found = this.#idOf(kind, id, by);
    this.#raised[kind].add(id, by, found);
    return found;
  }

  #dataOf(kind: Kind, id: number): unknown {
    const { hosts, events, observers } = this.#parts;
    switch (kind) {
      case "host":
        return hosts.view(id);
      case "event":
        return events.value(id);
      case "memory":
        return observers.memories(id);
    }
  }

  #idOf(kind: Kind, id: number, by: number): number {
    const { hosts, events, observers } = this.#parts;
    const change = <T>(data: T): T => raised(data, this.#keys, by);
    switch (kind) {
      case "host": {
        const host = hosts.value(id);
        const state = host.isUp ? hosts.states.id(change(hosts.states.value(host.state))) : host.state;
        return hosts.id({ ...host, state, disk: hosts.disks.id(change(hosts.disks.value(host.disk))) });
      }
      case "event":
        return events.id(change(events.value(id)));
      case "memory":
        return observers.id(change(observers.memories(id)));
    }
  }
}

type Kind = "host" | "event" | "memory";

/** A copy of plain data with `by` added to the numbers under these keys. */
export function raised<T>(data: T, keys: ReadonlySet<string>, by: number): T {
  if (by === 0 || typeof data !== "object" || data === null) return data;
  if (Array.isArray(data)) return data.map((item) => raised<unknown>(item, keys, by)) as T;
  const entries = Object.entries(data).map(([key, value]: [string, unknown]) => [
    key,
    keys.has(key) && typeof value === "number" ? value + by : raised(value, keys, by),
  ]);
  return Object.fromEntries(entries) as T;
}

/** The smallest number under any of these keys; Infinity if there is none. */
function leastIn(data: unknown, keys: ReadonlySet<string>): number {
  if (typeof data !== "object" || data === null) return Infinity;
  if (Array.isArray(data)) return Math.min(...data.map((item) => leastIn(item, keys)));
  const least = Object.entries(data).map(([key, value]: [string, unknown]) =>
    keys.has(key) && typeof value === "number" ? value : leastIn(value, keys),
  );
  return Math.min(...least);
}

/** The data shifted so that its smallest counter is 0. */
export function lowered<T>(data: T, keys: ReadonlySet<string>): T {
  const least = leastIn(data, keys);
  return least === Infinity ? data : raised(data, keys, -least);
}
