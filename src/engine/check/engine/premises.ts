import { type Vocabulary, mayCrash, namesOf, type Model } from "../../../protocols/core/index.ts";
import { equalsCopy } from "../canonical.ts";
import type { GuardedModel } from "../guards.ts";
import { checkpoint } from "../interruption.ts";
import { shown } from "../plain-data.ts";
import { ModelFault } from "../step-fault.ts";
import { muted } from "../surroundings.ts";
import type { TimedSpace } from "../time/timed-space.ts";
import { checkBlindSpots } from "./blind-spots.ts";
import type { Parts } from "./parts.ts";
import type { ProtocolSpace } from "./protocol-space.ts";
import type { Reduction } from "./saved-format.ts";

/** A message to a listener holds back timers that ring `when quiet`, so it cannot wait until the end of a run. */
export const unsoundFromTheStart = <V extends Vocabulary>({
  listeners = [],
  timers,
}: Model<V>): readonly Reduction[] => (listeners.length > 0 && timers === "when quiet" ? ["listeners"] : []);

/** A model with the same runs that does not use these reductions. */
export function without<V extends Vocabulary>(model: Model<V>, reductions: readonly Reduction[]): Model<V> {
  const kept: Model<V> = reductions.includes("dead messages") ? { ...model, deadMessages: "kept" } : model;
  if (!reductions.includes("listeners")) return kept;
  const { listeners = [], crashes, ...rest } = kept;
  const nodes = [...namesOf(model).keys()].filter(
    (node) => mayCrash(model, node) && !listeners.includes(node),
  );
  return { ...rest, ...(crashes && { crashes: { ...crashes, nodes } }) };
}

/** How many combinations of a memory and a hidden event to try for each property: before a proof, and before any other result. */
const maxCalls = { exhausted: 2_000_000, otherwise: 20_000 };

interface Circumstances {
  readonly isExhausted: boolean;
  /** The property that the search found violated. That verdict does not depend on the others. */
  readonly violated: string | undefined;
  /** As `surroundings` of the limits. Steps that run behind other code are too expensive to repeat them all. */
  readonly isWatched: boolean;
  /** Whether the search continues a saved one that has no digests. */
  readonly isUnconfirmed: boolean;
}

/**
 * Checks the premises that need all steps and memories of a search that has ended.
 *
 * @returns those that could not be checked exhaustively, as `assumptions` of the report.
 * @throws StepFault if a step is not deterministic.
 * @throws ModelFault if a property is not, or needs an event that it does not get.
 */
export function checkPremises<V extends Vocabulary>(
  model: GuardedModel<V>,
  space: ProtocolSpace<V> | TimedSpace<V>,
  { isExhausted, violated, isWatched, isUnconfirmed }: Circumstances,
): readonly string[] {
  const { properties = [], time, constraint, symmetry } = model;
  const { parts } = space;
  const blindSpots = muted(() => {
    if (isExhausted && isWatched) {
      parts.stepper.repeatAll();
      repeatObservations(model, parts);
    } else parts.stepper.askAgain();
    return checkBlindSpots(
      properties,
      parts,
      isExhausted ? maxCalls.exhausted : maxCalls.otherwise,
      violated,
    );
  });
  if (!isExhausted) return blindSpots;
  const needsDigests = properties.length > 0 || constraint !== undefined || symmetry !== undefined;
  const assumptions: readonly (readonly [applies: boolean, clause: string])[] = [
    [
      time === undefined && parts.stepper.hasLooked && !parts.stepper.readsClock,
      "`step`, which reads `context.now`, behaves the same at all times (checked on a sample only)",
    ],
    [
      (space.report() as { offTick?: unknown }).offTick !== undefined,
      "a finer tick would allow no other runs",
    ],
    [
      isUnconfirmed && needsDigests,
      "the model has not changed since an earlier version of paxoslab saved the search (checked only in part)",
    ],
  ];
  return [...blindSpots, ...assumptions.flatMap(([applies, clause]) => (applies ? [clause] : []))];
}

/** The search caches what a property makes of an event, so the property must do the same when it is asked again. */
function repeatObservations<V extends Vocabulary>(
  { properties = [] }: GuardedModel<V>,
  { observers }: Parts<V>,
): void {
  const { parts: memories, observations, lessons } = observers.lessons;
  for (const [index, guarded] of properties.entries()) {
    const [property, entries, values] = [guarded.unguarded ?? guarded, lessons[index]!, memories[index]!];
    for (let at = 0; at < entries.length; at += 3) {
      checkpoint();
      const { node, event } = observations[entries[at + 1]!]!;
      // Below 0, the property was broken.
      const next = entries[at + 2]!;
      if (next < 0 || equalsCopy(property.observe(values[entries[at]!], node, event), values[next])) continue;
      throw new ModelFault(
        `The property "${property.name}" is not deterministic: it observed ${shown(event)} at node ${node} twice and returned different memories. ` +
          "`observe` must depend on its arguments alone.",
      );
    }
  }
}
