import {
  emptyArray,
  endOf,
  executeOnce,
  fromIndex,
  initialCopy,
  itemAt,
  withItem,
  withoutItem,
  type ClientCommand,
  type Executed,
  type NodeId,
  type StateMachine,
  type ServiceCopy,
  type SparseArray,
} from "../core/index.ts";

/** Identifies a log entry. By the Log Matching Property, two entries with the same index and term are identical. */
export interface Position {
  /** The first entry has index 1. */
  readonly index: number;
  readonly term: number;
}

/** A log entry. Its index and term together identify it. */
export interface Entry<C = unknown> {
  /** The term of the leader that created it. */
  readonly term: number;
  readonly content: Content<C>;
}

/** What a log entry holds. */
export type Content<C = unknown> =
  /** The entry with which a leader begins its term (section 8). */
  | { readonly kind: "no-op" }
  | (ClientCommand<C> & { readonly kind: "command" })
  /** A membership change, which takes effect as soon as it is appended (thesis, section 4.1). */
  | { readonly kind: "configuration"; readonly members: readonly NodeId[] };

/** The entries after `base`, which is the last entry that log compaction has discarded. */
export interface Log<C = unknown> {
  readonly base: Position;
  /** Indexed by log index. */
  readonly entries: SparseArray<Entry<C>>;
}

export const emptyLog: Log<never> = { base: { index: 0, term: 0 }, entries: emptyArray };

export function lastIndex({ base, entries }: Log): number {
  return Math.max(endOf(entries) - 1, base.index);
}

export function lastOf(log: Log): Position {
  const index = lastIndex(log);
  return { index, term: termAt(log, index)! };
}

/** The term of the entry at this index, or null if the index is beyond the end of the log or before its base. */
export function termAt({ base, entries }: Log, index: number): number | null {
  return index === base.index ? base.term : (itemAt(entries, index)?.term ?? null);
}

/** Up to `maxCount` entries, starting at this index. */
export function entriesFrom<C>(log: Log<C>, index: number, maxCount: number): readonly Entry<C>[] {
  const length = Math.max(0, Math.min(maxCount, lastIndex(log) - index + 1));
  return Array.from({ length }, (_, offset) => itemAt(log.entries, index + offset)!);
}

export function appended<C>(log: Log<C>, entry: Entry<C>): Log<C> {
  return { ...log, entries: withItem(log.entries, lastIndex(log) + 1, entry) };
}

/** Deletes the entry at this index and all that follow it. */
export function truncated<C>(log: Log<C>, index: number): Log<C> {
  let { entries } = log;
  for (let last = lastIndex(log); last >= index; last--) entries = withoutItem(entries, last);
  return entries === log.entries ? log : { ...log, entries };
}

/** Log compaction: discards the entries up to and including `base`, which a snapshot covers. */
export function compacted<C>({ entries }: Log<C>, base: Position): Log<C> {
  return { base, entries: fromIndex(entries, base.index + 1) };
}

/** The first index with the same term as this one. Binary search works because terms never decrease along a log. */
export function firstOfTerm(log: Log, index: number): number {
  const term = termAt(log, index)!;
  let [before, at] = [log.base.index, index];
  while (at - before > 1) {
    const middle = Math.floor((before + at) / 2);
    if (termAt(log, middle)! < term) before = middle;
    else at = middle;
  }
  return at;
}

/** The last index, up to `maxIndex`, whose term is at most `term`. */
export function lastNotAbove(log: Log, term: number, maxIndex: number): number {
  let [at, after] = [log.base.index, Math.min(maxIndex, lastIndex(log)) + 1];
  while (after - at > 1) {
    const middle = Math.floor((at + after) / 2);
    if (termAt(log, middle)! <= term) at = middle;
    else after = middle;
  }
  return at;
}

/**
 * The state machine after the entries up to `lastApplied`. A snapshot is a saved replica, whose `lastApplied` and
 * `lastTerm` are the paper's lastIncludedIndex and lastIncludedTerm.
 */
export interface Replica<S = unknown, R = unknown> extends ServiceCopy<S, R> {
  /** The index of the highest entry that has been applied. */
  readonly lastApplied: number;
  /** The term of that entry. */
  readonly lastTerm: number;
  /** The last committed configuration. */
  readonly members: readonly NodeId[];
}

/** The replica before any entry has been applied. */
export function blank<S, C, R>(service: StateMachine<S, C, R>, members: readonly NodeId[]): Replica<S, R> {
  return { lastApplied: 0, lastTerm: 0, ...initialCopy(service), members };
}

/**
 * The paper's commitIndex. It needs no field of its own, because a server applies every entry in the step in which it
 * learns that the entry is committed. Invariant: between steps, commitIndex equals lastApplied.
 */
export function commitIndexOf({ replica }: { readonly replica: Replica }): number {
  return replica.lastApplied;
}

export function positionOf({ lastApplied, lastTerm }: Replica): Position {
  return { index: lastApplied, term: lastTerm };
}

/** The replica after it has applied an entry, and the commands that this executed. */
export interface Execution<S = unknown, C = unknown, R = unknown> {
  readonly replica: Replica<S, R>;
  readonly executed: readonly Executed<C, R>[];
}

/** Applies the next committed log entry to the state machine. */
export function execute<S, C, R>(
  replica: Replica<S, R>,
  { term, content }: Entry<C>,
  machine: StateMachine<S, C, R>,
): Execution<S, C, R> {
  const next = { ...replica, lastApplied: replica.lastApplied + 1, lastTerm: term };
  switch (content.kind) {
    case "no-op":
      return { replica: next, executed: [] };
    case "configuration":
      return { replica: { ...next, members: content.members }, executed: [] };
    case "command": {
      const { executed, ...after } = executeOnce(replica, [content], machine);
      return { replica: { ...next, ...after }, executed };
    }
  }
}
