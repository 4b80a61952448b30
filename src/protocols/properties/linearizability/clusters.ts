import { sameData } from "../../core/index.ts";
import { canonicalKey, type Candidate, type Observed, type Shortcut } from "./specification.ts";

/** The value that an operation reads from a register and the value that it writes. Either or both may be absent. */
export interface Access {
  readonly reads?: unknown;
  readonly writes?: unknown;
}

/** A write and all the reads of its value. `next` is the compare-and-set that replaces the value, if there is one. */
interface Cluster {
  readonly write: Write;
  readonly reads: Candidate[];
  next: Candidate | null;
}

/** Null stands for the implicit write of the initial value. */
type Write = Candidate | null;
type Accesses = ReadonlyMap<Candidate, Access>;
type Clusters = ReadonlyMap<Write, Cluster>;

/**
 * Linearizes a register history in O(n log n) steps, provided that every value that is read was written only once, so
 * that each read identifies its write. (Gibbons and Korach, *Testing Shared Memories*, 1997.)
 *
 * A write and its reads form a *cluster*, which no other write may interrupt. A pending write whose value is never read
 * is assumed not to have happened.
 *
 * @param accessOf - returns null for an operation that depends on the value in some other way.
 * @param resultOf - the result of a read that finds this value. By default it is the value itself.
 */
export function orderOfClusters(
  accessOf: (operation: unknown, observed: Observed<unknown>) => Access | null,
  resultOf: (operation: unknown, value: unknown) => unknown = (_, value) => value,
): Shortcut {
  const order: Shortcut = (tasks, initial) => {
    const unknown = tasks.find(({ isRequired, observed }) => isRequired && observed === null);
    if (unknown !== undefined) return withSomeResult(unknown, tasks, initial);
    const accesses = new Map<Candidate, Access>();
    for (const task of tasks) {
      const access = accessOf(task.operation, task.observed);
      if (access === null) return "does not apply";
      accesses.set(task, access);
    }
    const clusters = clustersIn(accesses, writersIn(accesses, initial));
    if (typeof clusters === "string") return clusters;
    const chains = chainsOf(clusters);
    return chains === null ? "impossible" : (inOrder(chains) ?? "impossible");
  };

  /**
   * Handles a read that must take effect but has no observed result, by trying each value that it could have returned. The
   * candidates are the values that were not certainly overwritten before the read was invoked.
   */
  const withSomeResult = (
    unknown: Candidate,
    tasks: readonly Candidate[],
    initial: unknown,
  ): ReturnType<Shortcut> => {
    const { refused, from } = unknown;
    const written = tasks.flatMap((task) => {
      const access = accessOf(task.operation, task.observed);
      return access !== null && "writes" in access ? [{ task, value: access.writes }] : [];
    });
    const replaced = Math.max(
      ...written.map(({ task }) => (task.isRequired && task.until < from ? task.from : -Infinity)),
    );
    const recent = written.filter(({ task }) => task.until >= replaced).map(({ value }) => value);
    for (const value of replaced === -Infinity ? [initial, ...recent] : recent) {
      const result = resultOf(unknown.operation, value);
      const access = accessOf(unknown.operation, { result });
      if (access === null || "writes" in access || !("reads" in access)) return "does not apply";
      if (refused.some((other) => sameData(other, result))) continue;
      const found = order(
        tasks.map((task) => (task === unknown ? { ...task, observed: { result } } : task)),
        initial,
      );
      if (found !== "impossible") return found;
    }
    return "impossible";
  };
  return order;
}

/** The calls that may have written each value. */
function writersIn(accesses: Accesses, initial: unknown): ReadonlyMap<unknown, readonly Write[]> {
  const writers = new Map<unknown, Write[]>([[canonicalKey(initial), [null]]]);
  for (const [task, access] of accesses) {
    if (!("writes" in access)) continue;
    const key = canonicalKey(access.writes);
    const others = writers.get(key);
    if (others === undefined) writers.set(key, [task]);
    else others.push(task);
  }
  return writers;
}

function clustersIn(
  accesses: Accesses,
  writers: ReadonlyMap<unknown, readonly Write[]>,
): Clusters | "impossible" | "does not apply" {
  const clusters = new Map<Write, Cluster>([[null, { write: null, reads: [], next: null }]]);
  const happened = [...accesses.keys()].filter(({ isRequired }) => isRequired);
  const isListed = new Set(happened);
  let isImpossible = false;
  const clusterOf = (write: Write): Cluster => {
    const cluster = clusters.get(write) ?? { write, reads: [], next: null };
    clusters.set(write, cluster);
    return cluster;
  };
  // The list grows during the loop: a write whose value was read has taken effect, and may itself have read a value.
  for (const task of happened) {
    const access = accesses.get(task)!;
    const isWrite = "writes" in access;
    if (isWrite) clusterOf(task);
    if (!("reads" in access)) continue;
    const [write, ...others] = writers.get(canonicalKey(access.reads)) ?? [];
    if (others.length > 0) return "does not apply";
    if (write === undefined) {
      isImpossible = true;
      continue;
    }
    if (write !== null && !isListed.has(write)) {
      isListed.add(write);
      happened.push(write);
    }
    const cluster = clusterOf(write);
    if (!isWrite) cluster.reads.push(task);
    else if (cluster.next === null) cluster.next = task;
    else isImpossible = true;
  }
  return isImpossible ? "impossible" : clusters;
}

/** Clusters that are linked by compare-and-set operations, and which no other write may therefore interrupt. */
interface Chain {
  readonly tasks: readonly Candidate[];
  /** The earliest return among its calls. */
  readonly until: number;
  /** The latest invocation among its calls. */
  readonly from: number;
}

/** Links clusters into chains. Returns null if a chain contradicts real time or contains a cycle. */
function chainsOf(clusters: Clusters): readonly Chain[] | null {
  const joined = new Set([...clusters.values()].map(({ next }) => next).filter((next) => next !== null));
  const chains: Chain[] = [];
  let count = 0;
  for (const [write, first] of clusters) {
    if (write !== null && joined.has(write)) continue;
    const groups: Candidate[][] = [];
    for (let cluster: typeof first | undefined = first; cluster !== undefined; count++) {
      groups.push(cluster.write === null ? [] : [cluster.write], cluster.reads);
      cluster = cluster.next === null ? undefined : clusters.get(cluster.next);
    }
    if (!canFollow(groups)) return null;
    const tasks = groups.flatMap((group) => group.toSorted((a, b) => a.from - b.from));
    const until = write === null ? -Infinity : Math.min(...tasks.map((task) => task.until));
    chains.push({ tasks, until, from: tasks.reduce((last, { from }) => Math.max(last, from), -Infinity) });
  }
  // Any cluster that is not in a chain is part of a cycle.
  return count === clusters.size ? chains : null;
}

/**
 * Orders the chains, or returns null if no order exists. A chain must precede another if one of its calls returned before one of
 * the other's calls was invoked.
 *
 * These constraints can be met unless they form a cycle, and it is enough to look for cycles of two chains. In a longer cycle,
 * the chain with the earliest return must precede all the others, so it forms a cycle of two with its own predecessor.
 */
function inOrder(chains: readonly Chain[]): readonly Candidate[] | null {
  const byFrom = chains.toSorted((a, b) => a.from - b.from);
  const byUntil = chains.toSorted((a, b) => a.until - b.until);
  const placed = new Set<Chain>();
  const order: Candidate[] = [];
  let [earliest, first] = [0, 0];
  while (placed.size < chains.length) {
    while (placed.has(byFrom[earliest]!)) earliest++;
    while (placed.has(byUntil[first]!)) first++;
    let next = byFrom[earliest]!;
    const returned = byUntil[first]!;
    if (next.from > returned.until) {
      // Only the chain with the earliest return can come next. If a call of another chain returns before this chain's last
      // invocation, each of the two must precede the other, and there is no order.
      let second = first + 1;
      while (second < chains.length && placed.has(byUntil[second]!)) second++;
      if (second < chains.length && byUntil[second]!.until < returned.from) return null;
      next = returned;
    }
    placed.add(next);
    order.push(...next.tasks);
  }
  return order;
}

/** Whether real time allows every call in each group to take effect after all calls in the preceding groups. */
export function canFollow(
  groups: readonly (readonly { readonly from: number; readonly until: number }[])[],
): boolean {
  let latest = -Infinity;
  return groups.every((group) => {
    const isPossible = group.every(({ until }) => until >= latest);
    for (const { from } of group) latest = Math.max(latest, from);
    return isPossible;
  });
}
