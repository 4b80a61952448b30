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
  type Service,
  type ServiceCopy,
  type SparseArray,
} from "../core/index.ts";

/** Which entry of a log: two entries with the same index and term are the same (the Log Matching Property). */
export interface Position {
  /** From 1 on. */
  readonly index: number;
  readonly term: number;
}

export interface Entry<C = unknown> {
  /** The term of the leader that created it. */
  readonly term: number;
  readonly content: Content<C>;
}

export type Content<C = unknown> =
  /** The first entry of a leader (section 8). */
  | { readonly kind: "no-op" }
  | (ClientCommand<C> & { readonly kind: "command" })
  /** The members from this entry on, even before it is committed (thesis, section 4.1). */
  | { readonly kind: "configuration"; readonly members: readonly NodeId[] };

/** The entries after `base`. A snapshot replaces all entries up to `base`. */
export interface Log<C = unknown> {
  readonly base: Position;
  /** By index. */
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

/** Null if the log ends before the index, or was cut after it. */
export function termAt({ base, entries }: Log, index: number): number | null {
  return index === base.index ? base.term : (itemAt(entries, index)?.term ?? null);
}

/** At most so many entries from this index on. */
export function entriesFrom<C>(log: Log<C>, index: number, most: number): readonly Entry<C>[] {
  const length = Math.max(0, Math.min(most, lastIndex(log) - index + 1));
  return Array.from({ length }, (_, nth) => itemAt(log.entries, index + nth)!);
}

export function appended<C>(log: Log<C>, entry: Entry<C>): Log<C> {
  return { ...log, entries: withItem(log.entries, lastIndex(log) + 1, entry) };
}

/** Without the entries from this index on. */
export function truncated<C>(log: Log<C>, index: number): Log<C> {
  let { entries } = log;
  for (let last = lastIndex(log); last >= index; last--) entries = withoutItem(entries, last);
  return entries === log.entries ? log : { ...log, entries };
}

/** Without the entries up to this one, which a snapshot replaces. */
export function compacted<C>({ entries }: Log<C>, base: Position): Log<C> {
  return { base, entries: fromIndex(entries, base.index + 1) };
}

/** The first index with the same term as this index, by binary search: terms never decrease along a log. */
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

/** The last index up to `most` whose term is at most this one. */
export function lastNotAbove(log: Log, term: number, most: number): number {
  let [at, after] = [log.base.index, Math.min(most, lastIndex(log)) + 1];
  while (after - at > 1) {
    const middle = Math.floor((at + after) / 2);
    if (termAt(log, middle)! <= term) at = middle;
    else after = middle;
  }
  return at;
}

/** The state after the entries up to `lastApplied`. A snapshot is a replica that was kept. */
export interface Replica<S = unknown, R = unknown> extends ServiceCopy<S, R> {
  /** Also the `commitIndex`: committed entries are applied at once. */
  readonly lastApplied: number;
  /** The term of the entry there. */
  readonly lastTerm: number;
  /** The last committed configuration. */
  readonly members: readonly NodeId[];
}

export function blank<S, C, R>(service: Service<S, C, R>, members: readonly NodeId[]): Replica<S, R> {
  return { lastApplied: 0, lastTerm: 0, ...initialCopy(service), members };
}

export function positionOf({ lastApplied, lastTerm }: Replica): Position {
  return { index: lastApplied, term: lastTerm };
}

export interface Execution<S = unknown, C = unknown, R = unknown> {
  readonly replica: Replica<S, R>;
  readonly executed: readonly Executed<C, R>[];
}

/** Applies the next committed log entry to the state machine. */
export function execute<S, C, R>(
  replica: Replica<S, R>,
  { term, content }: Entry<C>,
  machine: Service<S, C, R>,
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
