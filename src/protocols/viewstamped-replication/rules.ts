import {
  executeOnce,
  itemsFrom,
  type ClientCommand,
  type Executed,
  type StateMachine,
} from "../core/index.ts";
import type { Application, DoViewChange, OpNumber, RecoveryResponse, ViewNumber } from "./messages.ts";
import type { RecoveryQuestion, ReplicaState, Rules } from "./vocabulary.ts";

export function defaultRules<S, C, R>(): Rules<S, C, R>;
export function defaultRules(): Rules {
  return { takesPart, committed, mayVote, prefers, recovers, execute };
}

/**
 * A replica takes part only in its own view and in normal status, so that it never prepares an operation that is missing from a
 * DoViewChange that it has already sent.
 */
function takesPart({ status, view: mine }: ReplicaState, view: ViewNumber): boolean {
  return status.kind === "normal" && view === mine;
}

/** An operation is committed once f backups have prepared it, because together with the primary they form a quorum of f + 1. */
function committed(backups: readonly OpNumber[], failures: number): OpNumber {
  return backups.toSorted((a, b) => b - a)[failures - 1] ?? 0;
}

/**
 * A replica sends DoViewChange once f others have started the view change. Including itself, f + 1 replicas have then left the
 * old view before the new primary compares logs.
 */
function mayVote(others: number, failures: number): boolean {
  return others >= failures;
}

/**
 * Prefers the log with the later normal view, and then the longer one. The best of f + 1 logs in this order contains all
 * committed operations.
 */
function prefers(one: DoViewChange, other: DoViewChange): boolean {
  if (one.normalView !== other.normalView) return one.normalView > other.normalView;
  return one.history.opNumber > other.history.opNumber;
}

/**
 * Recovery needs f + 1 responses, including one from the primary of the latest view, whose log contains every operation that this
 * replica has prepared. The latest view is the highest among those in the responses and the one that this replica has persisted
 * (see `start` in node.ts).
 */
function recovers({ responses, failures, view: known }: RecoveryQuestion): RecoveryResponse | null {
  const answers = itemsFrom(responses).map(({ item }) => item);
  if (answers.length < failures + 1) return null;
  const latest = Math.max(known, ...answers.map(({ view }) => view));
  return answers.find(({ view, history }) => view === latest && history !== null) ?? null;
}

/** Executes the next operation, unless the client-table shows that it was executed before. */
function execute<S, C, R>(
  application: Application<S, R>,
  operation: ClientCommand<C>,
  machine: StateMachine<S, C, R>,
): { readonly application: Application<S, R>; readonly executed: readonly Executed<C, R>[] } {
  const { executed, ...after } = executeOnce(application, [operation], machine);
  return { application: { ...after, commitNumber: application.commitNumber + 1 }, executed };
}
