// Apart from the report that shows them (../cli/cluster/report.ts): this is a search of its own, and no wording.
import type { AnyCall, AnySpecification } from "../../engine/history/index.ts";
import { decide, partsOf } from "../../protocols/properties/index.ts";
import { isCrash } from "./nemesis.ts";
import type { ClusterRun } from "./run.ts";

/** How many writes before a fault may be the lost ones. */
const mostSuspects = 30;
/** In milliseconds: what a node has sent before it died still arrives, and it starts again later than that. */
const answersInFlight = 100;
/** For one question to the judge. */
const mostSteps = 100_000;
/** For all of them, in milliseconds. */
const timeLimit = 5_000;

/**
 * The acknowledged writes that a fault has undone, by their places in the history: without them, an order explains what
 * clients were told. Empty if something else went wrong.
 */
export function lostWrites(
  run: Pick<ClusterRun, "calls" | "faults" | "specification" | "verdict">,
): readonly number[] {
  const { calls, faults, specification, verdict } = run;
  if (verdict.kind !== "not linearizable") return [];
  const { part, blamed } = verdict.counterexample;
  const { partition } = specification;
  const blamedAt = calls[blamed]!.returnedAt!;
  const places = [...calls.keys()].filter((place) => (partition?.(calls[place]!.operation) ?? "") === part);
  const isWrite = (call: AnyCall): boolean => isAcknowledgedWrite(call, specification);
  const until = performance.now() + timeLimit;
  /** Whether all is explained, also what clients were told later, or only what they were told by then. */
  const explains = (lost: readonly number[], horizon: number): boolean => {
    if (performance.now() > until) return false;
    const left = places
      .filter((place) => !lost.includes(place))
      .flatMap((place) => seenBy(horizon, calls[place]!));
    return decide(partsOf(left, specification), specification, mostSteps).kind === "linearizable";
  };
  /** Whether clients were told what an object says that has just begun. Then the last write stands for all. */
  const hasForgotten = (since: number, horizon: number): boolean => {
    const later = places
      .map((place) => calls[place]!)
      .filter(({ returnedAt }) => returnedAt === null || returnedAt > since)
      .flatMap((call) => seenBy(horizon, call));
    return decide(partsOf(later, specification), specification, mostSteps).kind === "linearizable";
  };
  const killing = faults.filter((fault) => isCrash(fault.kind) && fault.from * 1_000 < blamedAt);
  // After a later kill, more may be missing than this answer shows.
  const isLast = !faults.some((fault) => isCrash(fault.kind) && fault.from * 1_000 > blamedAt);
  for (const horizon of isLast ? [Infinity] : [Infinity, blamedAt]) {
    for (const { from } of killing.toReversed()) {
      const suspects = places
        .filter(
          (place) => isWrite(calls[place]!) && calls[place]!.returnedAt! <= (from + answersInFlight) * 1_000,
        )
        .sort((a, b) => calls[b]!.returnedAt! - calls[a]!.returnedAt!)
        .slice(0, mostSuspects);
      const lost =
        suspects.map((place) => [place]).find((one) => explains(one, horizon)) ??
        suspects.map((_, last) => suspects.slice(0, last + 1)).find((last) => explains(last, horizon));
      if (
        lost === undefined &&
        suspects.length > 0 &&
        hasForgotten((from + answersInFlight) * 1_000, horizon)
      )
        return [suspects[0]!];
      if (lost !== undefined) return lost.toSorted((a, b) => calls[a]!.returnedAt! - calls[b]!.returnedAt!);
    }
  }
  return [];
}

export const isAcknowledgedWrite = (call: AnyCall, { isReadOnly }: AnySpecification): boolean =>
  call.returnedAt !== null && isReadOnly?.(call.operation, { result: call.result }) !== true;

/** What was known of a call at this time. */
function seenBy(horizon: number, call: AnyCall): readonly AnyCall[] {
  if (call.invokedAt > horizon) return [];
  const { client, operation, invokedAt, returnedAt } = call;
  return returnedAt === null || returnedAt <= horizon
    ? [call]
    : [{ client, operation, invokedAt, returnedAt: null }];
}
