import {
  sameData,
  formatValue,
  reversedCopy,
  type ProtocolTypes,
  mayCrash,
  namesOf,
  type Model,
} from "../../../protocols/core/index.ts";
import type { GuardedModel } from "../guards.ts";
import { checkpoint } from "../interruption.ts";
import type { Report } from "../report.ts";
import { keyOrderFault, ModelFault } from "../step-fault.ts";
import { muted } from "../surroundings.ts";
import { checkEventFilters } from "./event-filter-check.ts";
import type { SearchTables } from "./search-tables.ts";
import type { Reduction } from "./saved-format.ts";

/**
 * The reductions known to be unsound for a model. A message to a listener blocks timers that fire `when quiet`, so it
 * cannot be postponed.
 */
export const unsoundReductions = <V extends ProtocolTypes>({
  listeners = [],
  timers,
}: Model<V>): readonly Reduction[] => (listeners.length > 0 && timers === "when quiet" ? ["listeners"] : []);

/** The symmetry that the exact search can use. A crash in the middle of a broadcast distinguishes the receivers by their order. */
export const exactSymmetry = <V extends ProtocolTypes>({
  symmetry,
  crashes,
}: Model<V>): Model<V>["symmetry"] =>
  (crashes?.most ?? 0) === 0 || crashes?.strikes === "between steps" ? symmetry : undefined;

/** An equivalent model that does not use these reductions. */
export function without<V extends ProtocolTypes>(
  model: Model<V>,
  reductions: readonly Reduction[],
): Model<V> {
  const kept: Model<V> = reductions.includes("dead messages") ? { ...model, deadMessages: "kept" } : model;
  if (!reductions.includes("listeners")) return kept;
  const { listeners = [], crashes, ...rest } = kept;
  const nodes = [...namesOf(model).keys()].filter(
    (node) => mayCrash(model, node) && !listeners.includes(node),
  );
  return { ...rest, ...(crashes && { crashes: { ...crashes, nodes } }) };
}

/** The limit, per property, on the pairs of monitor state and hidden event to try. It is higher after an exhaustive search. */
const maxCalls = { exhausted: 2_000_000, otherwise: 20_000 };

interface SearchOutcome {
  readonly isExhausted: boolean;
  /**
   * The violated property, if any. Only its event filters are checked, because that verdict does not depend on other properties.
   */
  readonly violated: string | undefined;
  /**
   * False if `Limits.surroundings` is "not watched". Steps then run behind a wrapper, and are too expensive to repeat in full.
   */
  readonly isWatched: boolean;
  /** Whether the search resumes one that an earlier version saved without digests, so that a changed model could go unnoticed. */
  readonly isUnconfirmed: boolean;
}

/**
 * Checks the premises that can be tested only after a search, when all its steps and monitor states are known.
 * @returns the premises that could not be checked exhaustively, for the report's `assumptions`.
 * @throws StepFault if a step is not deterministic.
 * @throws ModelFault if a property is not deterministic, or needs an event that is hidden from it.
 */
export function checkPremises<V extends ProtocolTypes>(
  model: GuardedModel<V>,
  space: { readonly tables: SearchTables<V>; report?(): Partial<Report<V>> },
  { isExhausted, violated, isWatched, isUnconfirmed }: SearchOutcome,
): readonly string[] {
  const { properties = [], constraint, symmetry } = model;
  const { tables } = space;
  muted(() => {
    if (isExhausted && isWatched) {
      tables.stepper.repeatAll();
      repeatObservations(model, tables);
    } else tables.stepper.askAgain();
  });
  if (!isExhausted) return muted(() => checkEventFilters(properties, tables, maxCalls.otherwise, violated));
  const needsDigests = properties.length > 0 || constraint !== undefined || symmetry !== undefined;
  const assumptions: readonly (readonly [applies: boolean, clause: string])[] = [
    [space.report?.()?.offTick !== undefined, "a finer tick would allow no other runs"],
    [
      isUnconfirmed && needsDigests,
      "the model has not changed since an earlier version of paxoslab saved the search (checked only in part)",
    ],
  ];
  return [
    ...assumptionsOfSteps(model, tables, maxCalls.exhausted),
    ...assumptions.flatMap(([applies, clause]) => (applies ? [clause] : [])),
  ];
}

/** The assumptions that arise from the steps in the tables, whether or not a run takes them. */
export function assumptionsOfSteps<V extends ProtocolTypes>(
  { properties = [], time }: GuardedModel<V>,
  tables: SearchTables<V>,
  calls = maxCalls.otherwise,
): readonly string[] {
  const { hasReadClock, readsClock } = tables.stepper;
  return [
    ...muted(() => checkEventFilters(properties, tables, calls)),
    ...(time === undefined && hasReadClock && !readsClock
      ? ["`step`, which reads `context.now`, behaves the same at all times (checked on a sample only)"]
      : []),
  ];
}

/**
 * Recomputes every cached monitor transition on copies with reversed keys, because the cache is valid only if the properties
 * are deterministic and cannot see that order.
 */
function repeatObservations<V extends ProtocolTypes>(
  { properties = [] }: GuardedModel<V>,
  { monitors }: SearchTables<V>,
): void {
  const { parts: memories, observations, lessons } = monitors.lessons;
  const reversedEvents = observations.map(({ event }) => reversedCopy(event));
  for (const [index, guarded] of properties.entries()) {
    const [property, entries, values] = [guarded.unguarded ?? guarded, lessons[index]!, memories[index]!];
    const reversedValues: unknown[] = [];
    for (let at = 0; at < entries.length; at += 3) {
      checkpoint();
      const [from, seen, next] = [entries[at]!, entries[at + 1]!, entries[at + 2]!];
      const { node, event } = observations[seen]!;
      // A negative state marks a violation.
      if (next < 0) continue;
      reversedValues[from] ??= reversedCopy(values[from]);
      if (sameData(property.observe(reversedValues[from], node, reversedEvents[seen]!), values[next]))
        continue;
      if (sameData(property.observe(values[from], node, event), values[next]))
        throw keyOrderFault(property.name);
      throw new ModelFault(
        `The property "${property.name}" is not deterministic: it observed ${formatValue(event)} at node ${node} twice and returned different monitor states. ` +
          "`observe` must depend on its arguments alone.",
      );
    }
  }
}
