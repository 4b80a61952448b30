import {
  emptyArray,
  formatData,
  itemAt,
  type NodeId,
  type Observation,
  type Property,
  sameData,
  type SparseArray,
  type ProtocolTypes,
  withItem,
} from "../../core/index.ts";

/** Maps a protocol's decision to its effect on that node's copy of the replicated log, or to null if it has none. */
export type LogLens<V extends ProtocolTypes> = (decision: V["decision"]) => LogEvent | null;

/** A change to a node's copy of the log: it has applied the entry in a slot, or restored its state from a snapshot. */
export type LogEvent =
  | {
      readonly kind: "applied";
      /** The entry's position in the log, counted from 0. */
      readonly slot: number;
      /** Everything on which replicas must agree for this slot: the chosen value and its results. */
      readonly entry: unknown;
      /** The commands that the entry caused the state machine to execute, in order. */
      readonly executed: readonly CommandName[];
    }
  /** The node has restored a snapshot that covers all slots below this one. */
  | { readonly kind: "restored"; readonly slot: number };

/** Identifies a command by its client and that client's increasing sequence number. */
export interface CommandName {
  readonly client: number;
  readonly sequence: number;
}

/** The log event in an observation, or null. */
function logEventOf<V extends ProtocolTypes>(lens: LogLens<V>, event: Observation<V>): LogEvent | null {
  return event.kind === "decide" ? lens(event.decision) : null;
}

/** A violation, and the node at which it was observed. */
export interface Violation {
  readonly node: NodeId;
  readonly problem: string;
}

export const describeViolation = (flaw: Violation | null): string | null =>
  flaw === null ? null : `node ${flaw.node} ${flaw.problem}`;

/** What `logAgreement` remembers of a run. */
interface LogAgreementMemory {
  /** The entry that was first applied in each slot, by any node. */
  readonly log: SparseArray<{ readonly entry: unknown }>;
  readonly flaw: Violation | null;
}

/**
 * Log agreement: every node that applies a slot applies the same entry with the same results. Figure 3 of the Raft
 * paper calls this State Machine Safety.
 *
 * @param placed formats a slot number for the message of a violation.
 */
export function logAgreement<V extends ProtocolTypes>(
  lens: LogLens<V>,
  placed?: (slot: number) => string,
): Property<V, LogAgreementMemory>;
export function logAgreement<V extends ProtocolTypes>(lens: LogLens<V>): Property<V, LogAgreementMemory>;
export function logAgreement<V extends ProtocolTypes>(
  lens: LogLens<V>,
  placed?: (slot: number) => string,
): Property<V, LogAgreementMemory> {
  // `lenses.map(logAgreement)` passes an index as the second argument, which must be ignored.
  const formatSlot = (slot: number): string =>
    typeof placed === "function" ? placed(slot) : `in slot ${slot}`;
  return {
    name: "log agreement",
    initial: { log: emptyArray, flaw: null },
    watches: ["decide"],
    observe(memory, node, event) {
      const seen = logEventOf(lens, event);
      if (seen?.kind !== "applied") return memory;
      const { slot, entry } = seen;
      const known = itemAt(memory.log, slot);
      if (known === null) return { ...memory, log: withItem(memory.log, slot, { entry }) };
      if (sameData(known.entry, entry)) return memory;
      const [mine, theirs] = formatConflict(entry, known.entry);
      return {
        ...memory,
        flaw: {
          node,
          problem: `applied ${mine} ${formatSlot(slot)}, where ${theirs} had already been applied`,
        },
      };
    },
    violation: ({ flaw }) => describeViolation(flaw),
  };
}

/** Formats two conflicting entries by their commands if those differ, and otherwise in full. */
function formatConflict(...entries: readonly [unknown, unknown]): readonly string[] {
  const [mine, theirs] = entries.map(executedIn);
  const isClear = typeof mine === "string" && typeof theirs === "string" && mine !== theirs;
  return isClear ? [mine, theirs] : entries.map((entry) => formatData(entry));
}

/** Formats the commands in an entry's `executed` field, or returns null if it has no such field. */
function executedIn(entry: unknown): string | null {
  const executed = (entry as { readonly executed?: unknown } | null)?.executed;
  if (!Array.isArray(executed) || !executed.every(hasCommand)) return null;
  return executed.length === 0 ? "nothing" : executed.map(({ command }) => formatData(command)).join(" and ");
}

const hasCommand = (one: unknown): one is { readonly command: unknown } =>
  typeof one === "object" && one !== null && "command" in one;

/** What `appliedInOrder` remembers of a run. */
interface OrderMemory {
  /** The next slot that each node must apply. A missing element means 0. */
  readonly next: readonly number[];
  readonly flaw: Violation | null;
}

/**
 * Every node applies the log slot by slot without gaps, starting from the first slot or from the end of a snapshot.
 * After a crash it may apply slots again. The contents of a snapshot are checked indirectly, by {@link logAgreement}
 * on the slots that follow it.
 */
export function appliedInOrder<V extends ProtocolTypes>(lens: LogLens<V>): Property<V, OrderMemory> {
  return {
    name: "slots are applied in order",
    initial: { next: [], flaw: null },
    watches: ["start", "decide"],
    observe(memory, node, event) {
      const next = memory.next[node] ?? 0;
      if (event.kind === "start") return next === 0 ? memory : withNext(memory, node, 0);
      const seen = logEventOf(lens, event);
      if (seen === null) return memory;
      const problem =
        seen.kind === "applied" ? checkNoGap(next, seen.slot) : checkNoRollback(next, seen.slot);
      if (problem !== null) return { ...memory, flaw: { node, problem } };
      return withNext(memory, node, seen.kind === "applied" ? seen.slot + 1 : seen.slot);
    },
    violation: ({ flaw }) => describeViolation(flaw),
  };
}

const checkNoGap = (next: number, slot: number): string | null =>
  slot === next ? null : `applied slot ${slot} when slot ${next} was next`;

const checkNoRollback = (next: number, slot: number): string | null =>
  slot >= next
    ? null
    : `rolled back to the state before slot ${slot}, after applying all slots before ${next}`;

function withNext(memory: OrderMemory, node: NodeId, slot: number): OrderMemory {
  const length = Math.max(memory.next.length, node + 1);
  const next = Array.from({ length }, (_, other) => (other === node ? slot : (memory.next[other] ?? 0)));
  return { ...memory, next };
}

/** What `atMostOnce` remembers of a run. */
interface OnceMemory {
  /** The first slot that no node has applied yet. */
  readonly frontier: number;
  /** The sequence number of each client's last executed command. */
  readonly last: SparseArray<number>;
  readonly flaw: Violation | null;
}

/**
 * No command is executed twice, or after a later command of the same client. Only the first node to apply each slot
 * is checked, because {@link logAgreement} covers the others.
 */
export function atMostOnce<V extends ProtocolTypes>(lens: LogLens<V>): Property<V, OnceMemory> {
  return {
    name: "commands are executed at most once",
    initial: { frontier: 0, last: emptyArray, flaw: null },
    watches: ["decide"],
    observe(memory, node, event) {
      const seen = logEventOf(lens, event);
      if (seen?.kind !== "applied" || seen.slot < memory.frontier) return memory;
      let { last } = memory;
      for (const command of seen.executed) {
        const before = itemAt(last, command.client);
        if (before !== null && before >= command.sequence) {
          const problem = `executed ${nameOf(command)} in slot ${seen.slot}, after its command ${before}`;
          return { ...memory, flaw: { node, problem } };
        }
        last = withItem(last, command.client, command.sequence);
      }
      return { ...memory, frontier: seen.slot + 1, last };
    },
    violation: ({ flaw }) => describeViolation(flaw),
  };
}

const nameOf = ({ client, sequence }: CommandName): string => `client ${client}'s command ${sequence}`;
