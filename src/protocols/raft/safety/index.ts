import {
  formatValue,
  emptyArray,
  itemAt,
  itemsFrom,
  type NodeId,
  type Observation,
  type Property,
  sameData,
  type SparseArray,
  sparseDifference,
  withItem,
} from "../../core/index.ts";
import type { PersistentState, Raft } from "../vocabulary.ts";
import { type Content, termAt } from "../log.ts";

/**
 * Four of the five guarantees in figure 3 of the paper: Election Safety, Leader Append-Only, Log Matching and Leader
 * Completeness. The fifth, State Machine Safety, applies to any replicated log and is `logAgreement` in
 * `paxoslab/properties`.
 */
export function raftSafety<S, C, R>(): readonly Property<Raft<S, C, R>>[] {
  return [electionSafety(), leaderAppendOnly(), logMatching(), leaderCompleteness()] as const;
}

interface ElectionMemory {
  /** The leader that was observed in each term. */
  readonly leaders: SparseArray<{ readonly node: NodeId }>;
  readonly flaw: string | null;
}

/** Election Safety: at most one leader can be elected in a given term (figure 3). */
export function electionSafety<S, C, R>(): Property<Raft<S, C, R>, ElectionMemory> {
  return {
    name: "election safety",
    initial: { leaders: emptyArray, flaw: null },
    watches: ["send"],
    observe(memory, node, event) {
      const term = event.kind === "send" ? termLed(event.message) : null;
      if (term === null) return memory;
      const known = itemAt(memory.leaders, term)?.node;
      if (known === node) return memory;
      if (known === undefined) return { ...memory, leaders: withItem(memory.leaders, term, { node }) };
      return { ...memory, flaw: `node ${known} and node ${node} both lead term ${term}` };
    },
    violation: ({ flaw }) => flaw,
  };
}

/** The term that the sender leads, if only a leader sends this kind of message, and otherwise null. */
function termLed<S, C, R>(message: Raft<S, C, R>["message"]): number | null {
  return message.kind === "append-entries" || message.kind === "install-snapshot" ? message.term : null;
}

/** The last known persistent state of each server. */
type Disks<S, C, R> = readonly (PersistentState<S, C, R> | null)[];

/** Updates the persistent states from an event. Returns the same array if nothing was written. */
function disksAfter<S, C, R>(
  disks: Disks<S, C, R>,
  node: NodeId,
  event: Observation<Raft<S, C, R>>,
): Disks<S, C, R> {
  // A start event reveals the server's stable storage, which is null if the disk was lost.
  const isWrite = event.kind === "persist" || event.kind === "start";
  if (!isWrite) return disks;
  const value = event.kind === "persist" ? event.value : event.persisted;
  if ((disks[node] ?? null) === value) return disks;
  const length = Math.max(disks.length, node + 1);
  return Array.from({ length }, (_, other) => (other === node ? value : (disks[other] ?? null)));
}

interface AppendOnlyMemory<S, C, R> {
  readonly disks: Disks<S, C, R>;
  /** The last term that each server was observed to lead. */
  readonly led: readonly number[];
  readonly flaw: string | null;
}

/** Leader Append-Only: a leader never overwrites or deletes entries in its log; it only appends new entries (figure 3). */
function leaderAppendOnly<S, C, R>(): Property<Raft<S, C, R>, AppendOnlyMemory<S, C, R>> {
  return {
    name: "leader append-only",
    initial: { disks: [], led: [], flaw: null },
    watches: ["start", "persist", "send"],
    observe(memory, node, event) {
      if (event.kind === "send") {
        const term = termLed(event.message);
        return term === null || memory.led[node] === term
          ? memory
          : { ...memory, led: withTerm(memory.led, node, term) };
      }
      const disks = disksAfter(memory.disks, node, event);
      if (disks === memory.disks) return memory;
      const [before, after] = [memory.disks[node] ?? null, disks[node] ?? null];
      const isLeader = before !== null && before.currentTerm === memory.led[node];
      if (!isLeader || after === null || after.currentTerm !== before.currentTerm)
        return { ...memory, disks };
      const index = firstLost(before, after);
      if (index === null) return { ...memory, disks };
      return {
        ...memory,
        flaw: `node ${node}, the leader of term ${after.currentTerm}, changes its log at index ${index}`,
      };
    },
    violation: ({ flaw }) => flaw,
  };
}

/** An index whose entry was overwritten or deleted between the two states, other than by compaction, or null. */
function firstLost<S, C, R>(
  before: PersistentState<S, C, R>,
  after: PersistentState<S, C, R>,
): number | null {
  const gone = sparseDifference(after.log.entries, before.log.entries).set;
  const lost = gone.find(
    ({ index, item }) => index > after.log.base.index && termAt(after.log, index) !== item.term,
  );
  return lost?.index ?? null;
}

function withTerm(led: readonly number[], node: NodeId, term: number): readonly number[] {
  const length = Math.max(led.length, node + 1);
  return Array.from({ length }, (_, other) => (other === node ? term : (led[other] ?? 0)));
}

interface CompletenessMemory<S, C, R> {
  readonly disks: Disks<S, C, R>;
  /** For each committed index, the term of the entry and the term in which it was committed. */
  readonly committed: SparseArray<{ readonly term: number; readonly committedIn: number }>;
  /** The terms whose leaders have already been checked. */
  readonly led: SparseArray<true>;
  readonly flaw: string | null;
}

/**
 * Leader Completeness: if a log entry is committed in a given term, then that entry will be present in the logs of the leaders
 * for all higher-numbered terms (figure 3).
 *
 * The leader that commits an entry is the first to apply it, so the monitor takes the persisted term of the first server to apply
 * an entry as the term in which it was committed.
 */
function leaderCompleteness<S, C, R>(): Property<Raft<S, C, R>, CompletenessMemory<S, C, R>> {
  return {
    name: "leader completeness",
    initial: { disks: [], committed: emptyArray, led: emptyArray, flaw: null },
    watches: ["start", "persist", "send", "decide"],
    observe(memory, node, event) {
      const disks = disksAfter(memory.disks, node, event);
      if (disks !== memory.disks) return { ...memory, disks };
      if (event.kind === "decide" && event.decision.kind === "applied") {
        const { index, term } = event.decision;
        if (itemAt(memory.committed, index) !== null) return memory;
        const committedIn = disks[node]?.currentTerm ?? 0;
        return { ...memory, committed: withItem(memory.committed, index, { term, committedIn }) };
      }
      const led = event.kind === "send" ? termLed(event.message) : null;
      if (led === null || itemAt(memory.led, led) !== null) return memory;
      const lacking = lackingAt(disks[node]?.log ?? null, memory.committed, led);
      return {
        ...memory,
        led: withItem<true>(memory.led, led, true),
        flaw:
          lacking === null
            ? null
            : `node ${node} leads term ${led} without the entry that was committed at index ${lacking}`,
      };
    },
    violation: ({ flaw }) => flaw,
  };
}

function lackingAt<S, C, R>(
  log: Raft<S, C, R>["persisted"]["log"] | null,
  committed: CompletenessMemory<S, C, R>["committed"],
  led: number,
): number | null {
  const lacking = itemsFrom(committed).find(({ index, item: { term, committedIn } }) => {
    if (committedIn >= led) return false;
    if (log === null) return true;
    // Entries up to the base of the log are covered by the snapshot.
    return index > log.base.index && termAt(log, index) !== term;
  });
  return lacking?.index ?? null;
}

interface MatchingMemory<S, C, R> {
  readonly disks: Disks<S, C, R>;
  /** The content of each entry and the term of its predecessor, indexed by log index and then by term. */
  readonly known: SparseArray<SparseArray<Known<C>>>;
  readonly flaw: string | null;
}

interface Known<C> {
  readonly content: Content<C>;
  /** Null if the preceding entry is no longer in the log. */
  readonly termBefore: number | null;
}

/**
 * Log Matching: if two logs contain an entry with the same index and term, then the logs are identical in all entries up
 * through the given index (figure 3).
 *
 * By induction, it is enough to check that such entries have the same content and that their predecessors have the same
 * term.
 */
function logMatching<S, C, R>(): Property<Raft<S, C, R>, MatchingMemory<S, C, R>> {
  return {
    name: "log matching",
    initial: { disks: [], known: emptyArray, flaw: null },
    watches: ["start", "persist"],
    observe(memory, node, event) {
      const disks = disksAfter(memory.disks, node, event);
      if (disks === memory.disks) return memory;
      const disk = disks[node] ?? null;
      if (disk === null) return { ...memory, disks };
      const before = memory.disks[node]?.log.entries ?? emptyArray;
      let { known } = memory;
      for (const { index, item } of sparseDifference(before, disk.log.entries).set) {
        const { term, content } = item;
        const termBefore = termAt(disk.log, index - 1);
        const terms = itemAt(known, index) ?? emptyArray;
        const other = itemAt(terms, term);
        if (other === null) {
          known = withItem(known, index, withItem(terms, term, { content, termBefore }));
        } else if (!sameData(other, { content, termBefore })) {
          const flaw = `node ${node}'s log has ${formatValue(content)} at index ${index} and term ${term} after an entry of term ${termBefore}, but another log has ${formatValue(other.content)} after one of term ${other.termBefore}`;
          return { ...memory, flaw };
        }
      }
      return { ...memory, disks, known };
    },
    violation: ({ flaw }) => flaw,
  };
}
