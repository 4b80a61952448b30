import {
  sameData,
  formatValue,
  type NodeId,
  type ProtocolTypes,
  namesOf,
  type Model,
  type Symmetry,
} from "../../../protocols/core/index.ts";
import { SymmetryError } from "../step-fault.ts";
import { forgotten } from "./hosts.ts";
import type { SearchTables } from "./search-tables.ts";

/** Applies node permutations to the ids of local states, hosts, events, monitor states and budgets. */
export class Renaming<V extends ProtocolTypes> {
  /** The first is the identity. */
  readonly permutations: readonly Permutation[];
  /** For each permutation, the index of its inverse. */
  readonly inverse: readonly number[];
  /** The indices of the adjacent transpositions, which generate all other permutations. */
  readonly swaps: readonly number[];
  readonly #tables: SearchTables<V>;
  readonly #keys: ReadonlySet<string>;
  readonly #hosts: PermutationCache;
  readonly #locals: PermutationCache;
  readonly #events: PermutationCache;
  readonly #memories: PermutationCache;
  readonly #budgets: PermutationCache;

  constructor(model: Model<V>, { nodes, idsUnder }: Symmetry, tables: SearchTables<V>) {
    this.permutations = permutationsOf([...namesOf(model).keys()], nodes);
    const numbers = new Map(this.permutations.map((permutation, nth) => [permutation.join(), nth]));
    const numberOf = (permutation: Permutation): number => numbers.get(permutation.join())!;
    this.inverse = this.permutations.map((one) => numberOf(one.map((_, node) => one.indexOf(node))));
    this.#tables = tables;
    this.#keys = new Set(idsUnder);
    const factors = this.permutations.map((permutation) => factorsOf(permutation, nodes, numberOf));
    this.swaps = [...factors.keys()].filter((nth) => nth > 0 && factors[nth] === null);
    this.#hosts = new PermutationCache(factors, (id, nth) => this.#host(id, this.permutations[nth]!));
    this.#locals = new PermutationCache(factors, (id, nth) => this.#local(id, nth));
    this.#events = new PermutationCache(factors, (id, nth) => this.#event(id, this.permutations[nth]!));
    this.#memories = new PermutationCache(factors, (id, nth) =>
      this.#monitorState(id, this.permutations[nth]!),
    );
    this.#budgets = new PermutationCache(factors, (id, nth) =>
      tables.budgets.permuted(id, nth, this.permutations[nth]!),
    );
    tables.budgets.images = this.permutations.map((permutation) => this.#imageOfRequests(model, permutation));
  }

  /**
   * For each request, the index of the request to which the permutation maps it.
   * @throws RangeError if there is none.
   */
  #imageOfRequests(
    { requests = [], requestOrder = "any" }: Model<V>,
    permutation: Permutation,
  ): readonly number[] {
    const free = new Set(requests.keys());
    return requests.map(({ node, request }) => {
      const wanted = { node: permutation[node]!, request: this.#renamed(request, permutation) };
      const atNode = [...free].filter((position) => requests[position]!.node === wanted.node);
      const candidates = requestOrder === "any" ? atNode : atNode.slice(0, 1);
      const image = candidates.find((position) => sameData(requests[position]!.request, wanted.request));
      if (image !== undefined && free.delete(image)) return image;
      throw new RangeError(
        `With model.symmetry, node ${node} gets ${formatValue(request)}, so node ${wanted.node} must get ${formatValue(wanted.request)}` +
          `${requestOrder === "any" ? "" : " at the same position in its list"}: add that request, or leave symmetry out.`,
      );
    });
  }

  get bytes(): number {
    const tables = [this.#hosts, this.#locals, this.#events, this.#memories, this.#budgets];
    return tables.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  /** The id of this local state after the permutation. */
  local(id: number, nth: number): number {
    return this.#locals.get(id, nth);
  }

  host(id: number, nth: number): number {
    return this.#hosts.get(id, nth);
  }

  event(id: number, nth: number): number {
    return this.#events.get(id, nth);
  }

  monitorState(id: number, nth: number): number {
    return this.#memories.get(id, nth);
  }

  budget(id: number, nth: number): number {
    return this.#budgets.get(id, nth);
  }

  #local(id: number, nth: number): number {
    const { locals } = this.#tables;
    const [host, ...messages] = locals.whole(id);
    const renamed = messages.map((message) => this.event(message, nth));
    return locals.id(
      this.#hosts.get(host!, nth),
      renamed.sort((a, b) => a - b),
      // Keep dead messages here. The symmetry check verifies separately that a message is dead at a node exactly if its image is
      // dead at the image of that node.
      true,
    );
  }

  #host(id: number, permutation: Permutation): number {
    const { hosts } = this.#tables;
    const { node, isUp, state, disk, timers } = hosts.value(id);
    const target = permutation[node]!;
    if (disk === forgotten) return hosts.forgotten(target);
    return hosts.id({
      node: target,
      isUp,
      state: isUp ? hosts.states.id(this.#renamed(hosts.states.value(state), permutation)) : state,
      disk: hosts.disks.id(this.#renamed(hosts.disks.value(disk), permutation)),
      timers,
    });
  }

  #event(id: number, permutation: Permutation): number {
    const event = this.#tables.events.value(id);
    const node = permutation[event.node]!;
    const renamed = {
      ...event,
      node,
      ...(event.kind === "request" && { request: this.#renamed(event.request, permutation) }),
      ...(event.kind === "message" && {
        from: permutation[event.from]!,
        message: this.#renamed(event.message, permutation),
      }),
    };
    return this.#tables.events.id(renamed);
  }

  #monitorState(id: number, permutation: Permutation): number {
    const { monitors } = this.#tables;
    return monitors.id(monitors.memories(id).map((monitorState) => this.#renamed(monitorState, permutation)));
  }

  #renamed<T>(data: T, permutation: Permutation): T {
    return renameData(data, this.#keys, permutation);
  }
}

/**
 * Caches the image of each id under each permutation. Only adjacent transpositions rename data; all others are composed
 * from them.
 */
class PermutationCache {
  readonly #count: number;
  readonly #factors: readonly (Factors | null)[];
  readonly #work: (id: number, nth: number) => number;
  /** The id + 1, or 0 if not computed yet. */
  #known: Int32Array;

  constructor(factors: readonly (Factors | null)[], work: (id: number, nth: number) => number) {
    this.#count = factors.length;
    this.#factors = factors;
    this.#work = work;
    this.#known = new Int32Array(1024 * this.#count);
  }

  get bytes(): number {
    return this.#known.byteLength;
  }

  get(id: number, nth: number): number {
    const known = this.#known[id * this.#count + nth] ?? 0;
    return known > 0 ? known - 1 : this.#find(id, nth);
  }

  #find(id: number, nth: number): number {
    const factors = this.#factors[nth]!;
    const found =
      factors === null ? this.#work(id, nth) : this.get(this.get(id, factors.first), factors.next);
    const at = id * this.#count + nth;
    if (at >= this.#known.length) {
      const longer = new Int32Array(2 * at);
      longer.set(this.#known);
      this.#known = longer;
    }
    this.#known[at] = found + 1;
    return found;
  }
}

/** A copy of plain data with the node ids under these keys permuted. */
function renameData<T>(data: T, keys: ReadonlySet<string>, permutation: Permutation): T {
  if (typeof data !== "object" || data === null) return data;
  if (Array.isArray(data)) return data.map((item) => renameData<unknown>(item, keys, permutation)) as T;
  const entries = Object.entries(data).map(([key, value]: [string, unknown]) => [
    key,
    keys.has(key) ? renameIds(key, value, permutation) : renameData(value, keys, permutation),
  ]);
  return Object.fromEntries(entries) as T;
}

function renameIds(key: string, value: unknown, permutation: Permutation): unknown {
  const refuse = (): never => {
    throw new SymmetryError(
      `model.symmetry.idsUnder names ${JSON.stringify(key)}, which holds ${formatValue(value)}. ` +
        "Symmetry supports only the id of a node, a sorted list of ids, or null there: store the ids in that form, or leave symmetry out.",
    );
  };
  const renamed = (id: unknown): number => (typeof id === "number" ? permutation[id] : undefined) ?? refuse();
  if (value === null || value === undefined) return value;
  if (!Array.isArray(value)) return renamed(value);
  // The renamed list is sorted, so reject an unsorted list, whose order would be lost.
  if (value.some((id, at) => id < value[at - 1])) refuse();
  return value.map(renamed).sort((a, b) => a - b);
}

/** Maps each node id to its new id. */
export type Permutation = readonly NodeId[];

/** All permutations of `allNodes` that move only nodes in `group`. The first is the identity. */
function permutationsOf(allNodes: readonly NodeId[], group: readonly NodeId[]): readonly Permutation[] {
  return orderingsOf(group).map((targets) =>
    allNodes.map((node) => (group.includes(node) ? targets[group.indexOf(node)]! : node)),
  );
}

/** A permutation as a product: the adjacent transposition `first`, followed by `next`. */
interface Factors {
  readonly first: number;
  readonly next: number;
}

/** Factors a permutation into two simpler ones. Returns null for the identity and for adjacent transpositions. */
function factorsOf(
  permutation: Permutation,
  group: readonly NodeId[],
  numberOf: (one: Permutation) => number,
): Factors | null {
  const neighbours = group.toSorted((a, b) => a - b);
  // As in bubble sort, swapping two neighbours that are out of order removes one inversion.
  const index = neighbours.findIndex(
    (node, nth) => permutation[node]! > permutation[neighbours[nth + 1] ?? -1]!,
  );
  if (index === -1) return null;
  const [a, b] = [neighbours[index]!, neighbours[index + 1]!];
  const exchange = permutation.map((_, node) => (node === a ? b : node === b ? a : node));
  const next = numberOf(exchange.map((node) => permutation[node]!));
  return next === 0 ? null : { first: numberOf(exchange), next };
}

function orderingsOf(items: readonly NodeId[]): readonly (readonly NodeId[])[] {
  if (items.length === 0) return [[]];
  return items.flatMap((first) =>
    orderingsOf(items.filter((item) => item !== first)).map((rest) => [first, ...rest]),
  );
}
