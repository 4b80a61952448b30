// A run begins when all nodes have started, so a crash during a first start is not a step like the others. It replaces the
// beginning of the run by one in which that start is cut short.
import { mayCrash, namesOf, type Model } from "./model.ts";
import type { NodeId } from "./nodes.ts";
import type { Effect, ProtocolTypes, ScriptAction } from "./protocol.ts";

/** A crash during a node's first start, after that start has performed this many effects. */
export interface StartCrash {
  readonly node: NodeId;
  readonly startEffects: number;
}

export const isStartCrash = <V extends ProtocolTypes>(
  action: ScriptAction<V>,
): action is ScriptAction<V> & StartCrash & { readonly kind: "crash" } =>
  action.kind === "crash" && action.startEffects !== undefined;

/**
 * The crashes that may be added to `earlier`. They strike nodes with higher ids, so that each combination has a single order.
 *
 * A crash cancels all timers, so crashing just before a timer is set is the same as crashing just after it, unless a property
 * watches timers. Most starts do nothing else, and add no states.
 *
 * @param effectsOf the effects of a node's first start.
 */
export function nextStartCrashes<V extends ProtocolTypes>(
  model: Model<V>,
  earlier: readonly StartCrash[],
  effectsOf: (node: NodeId) => readonly Effect<V>[],
): readonly StartCrash[] {
  const { crashes: { most = 0, strikes = "within steps" } = {}, properties = [] } = model;
  if (earlier.length >= most || strikes !== "within steps") return [];
  const matters = ({ kind }: Effect<V>): boolean =>
    (kind !== "set-timer" && kind !== "cancel-timer") ||
    properties.some(({ watches }) => watches?.includes(kind) !== false);
  return [...namesOf(model).keys()]
    .filter((node) => mayCrash(model, node) && earlier.every((crash) => crash.node < node))
    .flatMap((node) =>
      effectsOf(node).flatMap((effect, startEffects) => (matters(effect) ? [{ node, startEffects }] : [])),
    );
}
