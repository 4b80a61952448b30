import type { ProtocolTypes } from "../../../protocols/core/index.ts";
import type { SearchTables } from "../engine/search-tables.ts";
import { PairMap } from "../engine/collections.ts";

/**
 * Normalises states by lowering all of the model's `counters` until the smallest is 0. A duel with ever higher ballots,
 * such as (5, 6), (7, 8), …, then becomes a cycle through (0, 1).
 *
 * This preserves all runs. Adding the same offset to every counter is a bijection on states that commutes with every
 * step, so a state and its normal form are bisimilar. ./counter-check.ts tests that premise.
 */
export class RelativeStates<V extends ProtocolTypes> {
  readonly #tables: SearchTables<V>;
  readonly #keys: ReadonlySet<string>;
  readonly #min: Record<Kind, number[]> = { host: [], event: [], memory: [] };
  readonly #shifted: Record<Kind, PairMap> = {
    host: new PairMap(),
    event: new PairMap(),
    memory: new PairMap(),
  };

  constructor(tables: SearchTables<V>, keys: readonly string[]) {
    this.#tables = tables;
    this.#keys = new Set(keys);
  }

  /** Normalises a flat vector in place and returns the offset that was subtracted. */
  lower(vector: Int32Array): number {
    const { length } = vector;
    const { nodes, monitorSlot, base, kind } = this.#tables;
    let min = this.#minCounterOf("memory", vector[monitorSlot]!);
    for (let slot = 0; slot < nodes; slot++) min = Math.min(min, this.#minCounterOf("host", vector[slot]!));
    for (let slot = base; slot < length; slot++)
      min = Math.min(min, this.#minCounterOf("event", vector[slot]!));
    if (min === 0 || min === Infinity) return 0;
    vector[monitorSlot] = this.#raise("memory", vector[monitorSlot]!, -min);
    for (let slot = 0; slot < nodes; slot++) vector[slot] = this.#raise("host", vector[slot]!, -min);
    for (let slot = base; slot < length; slot++) vector[slot] = this.event(vector[slot]!, -min);
    if (kind !== "fifo") vector.subarray(base).sort();
    return min;
  }

  /** The event with `by` added to its counters. */
  event(id: number, by: number): number {
    return this.#raise("event", id, by);
  }

  /** The event shifted so that its own smallest counter is 0. */
  normalisedEvent(id: number): number {
    const min = this.#minCounterOf("event", id);
    return min === Infinity ? id : this.event(id, -min);
  }

  #minCounterOf(kind: Kind, id: number): number {
    return (this.#min[kind][id] ??= minCounter(this.#dataOf(kind, id), this.#keys));
  }

  #raise(kind: Kind, id: number, by: number): number {
    if (by === 0) return id;
    const known = this.#shifted[kind].get(id, by);
    if (known >= 0) return known;
    const found = this.#idOf(kind, id, by);
    this.#shifted[kind].add(id, by, found);
    return found;
  }

  #dataOf(kind: Kind, id: number): unknown {
    const { hosts, events, monitors } = this.#tables;
    switch (kind) {
      case "host":
        return hosts.view(id);
      case "event":
        return events.value(id);
      case "memory":
        return monitors.memories(id);
    }
  }

  #idOf(kind: Kind, id: number, by: number): number {
    const { hosts, events, monitors } = this.#tables;
    const change = <T>(data: T): T => shiftCounters(data, this.#keys, by);
    switch (kind) {
      case "host": {
        const host = hosts.value(id);
        const state = host.isUp ? hosts.states.id(change(hosts.states.value(host.state))) : host.state;
        return hosts.id({ ...host, state, disk: hosts.disks.id(change(hosts.disks.value(host.disk))) });
      }
      case "event":
        return events.id(change(events.value(id)));
      case "memory":
        return monitors.id(change(monitors.memories(id)));
    }
  }
}

type Kind = "host" | "event" | "memory";

/** A copy of plain data with `by` added to the numbers under these keys. */
export function shiftCounters<T>(data: T, keys: ReadonlySet<string>, by: number): T {
  if (by === 0 || typeof data !== "object" || data === null) return data;
  if (Array.isArray(data)) return data.map((item) => shiftCounters<unknown>(item, keys, by)) as T;
  const entries = Object.entries(data).map(([key, value]: [string, unknown]) => [
    key,
    keys.has(key) && typeof value === "number" ? value + by : shiftCounters(value, keys, by),
  ]);
  return Object.fromEntries(entries) as T;
}

/** The smallest number under any of these keys; Infinity if there is none. */
function minCounter(data: unknown, keys: ReadonlySet<string>): number {
  if (typeof data !== "object" || data === null) return Infinity;
  if (Array.isArray(data)) return Math.min(...data.map((item) => minCounter(item, keys)));
  const min = Object.entries(data).map(([key, value]: [string, unknown]) =>
    keys.has(key) && typeof value === "number" ? value : minCounter(value, keys),
  );
  return Math.min(...min);
}

/** The data shifted so that its smallest counter is 0. */
export function normalised<T>(data: T, keys: ReadonlySet<string>): T {
  const min = minCounter(data, keys);
  return min === Infinity ? data : shiftCounters(data, keys, -min);
}
