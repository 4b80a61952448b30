// Diagnoses a linearizability violation as the loss of acknowledged writes in a crash.
//
// For each crash before the invalid result, latest first, the suspects are the writes acknowledged just before it. The
// search removes one suspect, or the latest few, and checks whether the remaining history is linearizable. For example,
// in `write 1, write 2, crash, read 1`, removing `write 2` explains the read, so that write was lost.
//
// Invariant: the search only explains a verdict and never changes it, so it may give up at its limits.
import type { AnyCall, AnySpecification } from "../engine/history/index.ts";
import { decide, partsOf } from "../protocols/properties/index.ts";
import { isCrash } from "./nemesis.ts";
import type { ClusterRun } from "./run.ts";

/** The maximum number of writes before a crash that are considered as lost. */
const maxSuspects = 30;
/**
 * A response that was sent just before a crash is assumed to arrive within this many milliseconds. A restart takes longer, so no
 * response from a restarted node falls into this window.
 */
const answersInFlight = 100;
/** The step limit of one linearizability check. */
const maxSteps = 100_000;
/** The time limit of the whole search, in milliseconds. */
const timeLimit = 5_000;

/**
 * Returns the indexes of the acknowledged writes that a crash undid, without which the history is linearizable. The
 * list is empty if the violation has another cause.
 */
export function lostWrites(
  run: Pick<ClusterRun, "calls" | "faults" | "specification" | "verdict">,
): readonly number[] {
  const { calls, faults, specification, verdict } = run;
  if (verdict.kind !== "not linearizable") return [];
  const { part, blamed } = verdict.counterexample;
  const { partition } = specification;
  const blamedAt = calls[blamed]!.returnedAt!;
  const indexes = [...calls.keys()].filter((index) => (partition?.(calls[index]!.operation) ?? "") === part);
  const isWrite = (call: AnyCall): boolean => isAcknowledgedWrite(call, specification);
  const until = performance.now() + timeLimit;
  /** Whether the history up to `horizon` is linearizable without the `lost` writes. */
  const explains = (lost: readonly number[], horizon: number): boolean => {
    if (performance.now() > until) return false;
    const left = indexes
      .filter((index) => !lost.includes(index))
      .flatMap((index) => seenBy(horizon, calls[index]!));
    return decide(partsOf(left, specification), specification, maxSteps).kind === "linearizable";
  };
  /**
   * Whether the calls after `since` are linearizable on an object that was reset to its initial state. If they are, the crash
   * lost every write, and the last write is reported to stand for all of them.
   */
  const wasReset = (since: number, horizon: number): boolean => {
    const later = indexes
      .map((index) => calls[index]!)
      .filter(({ returnedAt }) => returnedAt === null || returnedAt > since)
      .flatMap((call) => seenBy(horizon, call));
    return decide(partsOf(later, specification), specification, maxSteps).kind === "linearizable";
  };
  const crashes = faults.filter((fault) => isCrash(fault.kind) && fault.from * 1_000 < blamedAt);
  // A later crash may have lost further writes. If there is one, also try the history only up to the invalid result.
  const isLast = !faults.some((fault) => isCrash(fault.kind) && fault.from * 1_000 > blamedAt);
  for (const horizon of isLast ? [Infinity] : [Infinity, blamedAt]) {
    for (const { from } of crashes.toReversed()) {
      const suspects = indexes
        .filter(
          (index) => isWrite(calls[index]!) && calls[index]!.returnedAt! <= (from + answersInFlight) * 1_000,
        )
        .sort((a, b) => calls[b]!.returnedAt! - calls[a]!.returnedAt!)
        .slice(0, maxSuspects);
      const lost =
        suspects.map((index) => [index]).find((single) => explains(single, horizon)) ??
        suspects.map((_, last) => suspects.slice(0, last + 1)).find((last) => explains(last, horizon));
      if (lost === undefined && suspects.length > 0 && wasReset((from + answersInFlight) * 1_000, horizon))
        return [suspects[0]!];
      if (lost !== undefined) return lost.toSorted((a, b) => calls[a]!.returnedAt! - calls[b]!.returnedAt!);
    }
  }
  return [];
}

export const isAcknowledgedWrite = (call: AnyCall, { isReadOnly }: AnySpecification): boolean =>
  call.returnedAt !== null && isReadOnly?.(call.operation, { result: call.result }) !== true;

/** A call as it appeared at time `horizon`: absent, pending or complete. */
function seenBy(horizon: number, call: AnyCall): readonly AnyCall[] {
  if (call.invokedAt > horizon) return [];
  const { client, operation, invokedAt, returnedAt } = call;
  return returnedAt === null || returnedAt <= horizon
    ? [call]
    : [{ client, operation, invokedAt, returnedAt: null }];
}
