import TinyQueue from "tinyqueue";
import { canonicalKey, type Candidate, type Shortcut } from "./specification.ts";

/** A queue item, with bounds on the times at which it was enqueued and dequeued. */
interface Item {
  readonly value: unknown;
  readonly enqueue: Candidate;
  /** Null if the item is never dequeued. */
  dequeue: Candidate | null;
  /** The latest time at which it can have been enqueued: the return of its enqueue or, if that is earlier, of its dequeue. */
  addedBy: number;
  /** The earliest time at which it can have been dequeued, or Infinity if it never is. */
  takenFrom: number;
  /** The latest time at which it can have been dequeued, or Infinity if it never is. */
  takenBy: number;
}

type Access = { readonly adds: unknown } | "takes";

/**
 * Linearizes a queue history without a search, provided that each item is enqueued once and that dequeues find the queue empty
 * only at the end.
 *
 * Such a history is linearizable unless one item is enqueued before another but dequeued after it. (Henzinger, Sezgin and
 * Vafeiadis, *Aspect-Oriented Linearizability Proofs*, 2013.) A pending dequeue may have removed any item, so pending dequeues
 * are used to account for the items that must have been removed because a later item was dequeued. The items with the earliest
 * deadlines are assigned first.
 */
export function orderOfItems(accessOf: (operation: unknown) => Access): Shortcut {
  return (calls) => {
    const items = new Map<unknown, Item>();
    const taking: Candidate[] = [];
    for (const call of calls) {
      const access = accessOf(call.operation);
      if (access === "takes") {
        taking.push(call);
        continue;
      }
      const key = canonicalKey(access.adds);
      if (items.has(key)) return "does not apply";
      const never = { dequeue: null, takenFrom: Infinity, takenBy: Infinity };
      items.set(key, { value: access.adds, enqueue: call, addedBy: call.until, ...never });
    }

    // Dequeues that found the queue empty are placed last, provided that nothing was enqueued after them.
    const empty = taking.filter(({ observed }) => observed !== null && observed.result === null);
    const end = Math.min(...empty.map(({ until }) => until));
    const isEarlier = ({ enqueue }: Item): boolean =>
      enqueue.from <= end && (!enqueue.isRequired || empty.every(({ from }) => enqueue.until < from));
    const isLast = taking.every(({ from }) => from <= end) && [...items.values()].every(isEarlier);
    if (!isLast) return "does not apply";

    const pendingDequeues: Candidate[] = [];
    let isImpossible = false;
    for (const call of taking) {
      if (call.observed === null) {
        if (call.isRequired) return "does not apply";
        pendingDequeues.push(call);
        continue;
      }
      if (call.observed.result === null) continue;
      const item = items.get(canonicalKey(call.observed.result));
      if (item === undefined || item.dequeue !== null || call.until < item.enqueue.from) isImpossible = true;
      else take(item, call, call.until);
    }
    const present = [...items.values()].filter(
      ({ enqueue, dequeue }) => enqueue.isRequired || dequeue !== null,
    );
    if (isImpossible || !takeUrgent(present, pendingDequeues, end)) return "impossible";
    const line = fifoOrder(present);
    const order = line && interleave(line);
    if (line === null) return "impossible";
    return order === null ? "does not apply" : [...order, ...empty];
  };
}

function take(item: Item, dequeue: Candidate, until: number): void {
  item.dequeue = dequeue;
  item.addedBy = Math.min(item.addedBy, until);
  item.takenFrom = Math.max(dequeue.from, item.enqueue.from);
  // Keep the bound finite, so that the item sorts before those that are never dequeued.
  item.takenBy = Math.min(until, Number.MAX_VALUE);
}

/**
 * Assigns the items that must have been removed to pending dequeues. Returns false if there are too few, or they start
 * too late.
 *
 * @param end - the time by which the queue must be empty, or Infinity.
 */
function takeUrgent(items: readonly Item[], pendingDequeues: readonly Candidate[], end: number): boolean {
  const later = items
    .filter(({ dequeue }) => dequeue !== null)
    .sort((a, b) => b.enqueue.from - a.enqueue.from);
  // An item's deadline is the earliest removal of any item that was enqueued after it.
  let [deadline, next] = [end, 0];
  const urgent: { readonly item: Item; readonly deadline: number }[] = [];
  for (const item of items.filter(({ dequeue }) => dequeue === null).sort((a, b) => b.addedBy - a.addedBy)) {
    while (next < later.length && later[next]!.enqueue.from > item.addedBy) {
      deadline = Math.min(deadline, later[next++]!.takenBy);
    }
    if (deadline < Infinity) urgent.push({ item, deadline });
  }
  const byFrom = pendingDequeues.toSorted((a, b) => a.from - b.from);
  return urgent
    .sort((a, b) => a.deadline - b.deadline)
    .every(({ item, deadline }, index) => {
      const dequeue = byFrom[index];
      if (dequeue === undefined || dequeue.from > deadline) return false;
      // Ignore the dequeue's own deadline for now. If there is no order even without it, there is none with it, and if there is
      // one, `interleave` checks the deadline.
      take(item, { ...dequeue, observed: { result: item.value } }, Infinity);
      return true;
    });
}

/** Sorts the items into FIFO order, or returns null if two of them contradict each other. */
function fifoOrder(items: readonly Item[]): readonly Item[] | null {
  const byStart = items.toSorted((a, b) => a.enqueue.from - b.enqueue.from);
  const byAdded = items.toSorted((a, b) => a.addedBy - b.addedBy);
  const byTaken = items.toSorted((a, b) => a.takenBy - b.takenBy);
  /** The items that may come next, because no remaining item was certainly enqueued before them. */
  const ready = new TinyQueue<Item>([], (a, b) => a.takenFrom - b.takenFrom);
  const placed = new Set<Item>();
  let [started, added, taken] = [0, 0, 0];
  while (placed.size < items.length) {
    while (placed.has(byAdded[added]!)) added++;
    while (placed.has(byTaken[taken]!)) taken++;
    const { addedBy } = byAdded[added]!;
    while (started < items.length && byStart[started]!.enqueue.from <= addedBy)
      ready.push(byStart[started++]!);
    const next = ready.pop()!;
    if (next.takenFrom > byTaken[taken]!.takenBy) return null;
    placed.add(next);
  }
  return [...placed];
}

/** Interleaves the enqueues and dequeues, each as early as possible. Returns null if a dequeue would miss its deadline. */
function interleave(line: readonly Item[]): readonly Candidate[] | null {
  const order: Candidate[] = [];
  const waiting: { readonly at: number; readonly dequeue: Candidate }[] = [];
  let [added, taken, first] = [-Infinity, -Infinity, 0];
  for (const { enqueue, dequeue, takenFrom } of line) {
    added = Math.max(added, enqueue.from);
    while (first < waiting.length && waiting[first]!.at < added) order.push(waiting[first++]!.dequeue);
    order.push(enqueue);
    if (dequeue === null) continue;
    taken = Math.max(taken, takenFrom, added);
    if (taken > dequeue.until) return null;
    waiting.push({ at: taken, dequeue });
  }
  return [...order, ...waiting.slice(first).map(({ dequeue }) => dequeue)];
}
