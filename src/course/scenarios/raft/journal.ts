import {
  emptyArray,
  itemsFrom,
  nodes,
  type Input,
  type NodeId,
  type Protocol,
  type StateMachine,
  type Transition,
} from "../../../protocols/core/index.ts";
import { appliedInOrder, logAgreement } from "../../../protocols/properties/index.ts";
import {
  appended,
  blank,
  emptyLog,
  logEventIn,
  raftSafety,
  type Configuration,
  type PersistentState,
  type Log,
  type Raft,
} from "../../../protocols/raft/index.ts";

/** Raft that replicates a list of lines; each command appends one. */
export type Journal = Raft<readonly string[], string, number>;

export type JournalRules = NonNullable<Configuration<readonly string[], string, number>["rules"]>;

export type JournalDisk = PersistentState<readonly string[], string, number>;

export const journal: StateMachine<readonly string[], string, number> = {
  name: "journal",
  initial: [],
  apply: (lines, line) => ({ state: [...lines, line], result: lines.length + 1 }),
};

/** Raft's guarantees (figure 3 of the paper); State Machine Safety is called log agreement here. */
export function journalSafety() {
  return [
    ...raftSafety<readonly string[], string, number>(),
    logAgreement<Journal>(logEventIn),
    appliedInOrder<Journal>(logEventIn),
  ];
}

/**
 * Builds the persistent state of a server whose log entries have the given terms, each with a distinct
 * command.
 */
export function diskOf(
  count: number,
  terms: readonly number[],
  { currentTerm, votedFor = null }: { readonly currentTerm: number; readonly votedFor?: NodeId | null },
): JournalDisk {
  const log = terms.reduce<Log<string>>(
    (partialLog, term, index) =>
      appended(partialLog, {
        term,
        content: { kind: "command", client: term, sequence: index, command: lineOf(term, index + 1) },
      }),
    emptyLog,
  );
  return { currentTerm, votedFor, log, snapshot: blank(journal, nodes(count)) };
}

export const lineOf = (term: number, index: number): string => `${"abcdefghijkl"[index - 1]}${term}`;

/** The terms of a log's entries, as in the paper's figures. */
export function termsOf(disk: JournalDisk | null): readonly number[] {
  return itemsFrom(disk?.log.entries ?? emptyArray).map(({ item }) => item.term);
}

/** Wraps the protocol so that node i first starts from `disks[i]`. */
export function withInitialDisks<S, C, R>(
  protocol: Protocol<Raft<S, C, R>>,
  disks: readonly PersistentState<S, C, R>[],
): Protocol<Raft<S, C, R>> {
  type V = Raft<S, C, R>;
  return {
    ...protocol,
    step(state, input: Input<V>, context): Transition<V> {
      const disk = input.kind === "start" && input.persisted === null ? (disks[context.self] ?? null) : null;
      if (disk === null) return protocol.step(state, input, context);
      const { state: next, effects } = protocol.step(state, { kind: "start", persisted: disk }, context);
      // Persisted again, so that observers of the run see the initial disk.
      return { state: next, effects: [{ kind: "persist", value: disk }, ...effects] };
    },
  };
}
