import { isRecord } from "../../text/index.ts";
import { formatData, sameData } from "./data/index.ts";
import type { NodeId } from "./nodes.ts";
import type { ProtocolTypes } from "./vocabulary.ts";

/**
 * A predicate on a node's state before and after a step, like an action property in TLA+. It is checked for every
 * step that changes the state, but not across a crash or a start.
 */
export interface StepInvariant<V extends ProtocolTypes> {
  readonly name: string;
  readonly holds: (before: V["state"], after: V["state"], node: NodeId) => boolean;
}

/** Returns the first invariant that the step from `before` to `after` violates, or null. */
export function brokenByStep<V extends ProtocolTypes>(
  invariants: readonly StepInvariant<V>[] | undefined,
  node: NodeId,
  before: V["state"],
  after: V["state"],
): { readonly property: string; readonly problem: string } | null {
  if (invariants === undefined || invariants.length === 0 || sameData(before, after)) return null;
  const violated = invariants.find(({ holds }) => !holds(before, after, node));
  if (violated === undefined) return null;
  return {
    property: violated.name,
    problem: `node ${node} goes from ${formatChangedFields(before, after)} to ${formatChangedFields(after, before)}`,
  };
}

/** Formats the fields of `state` that differ from those of `other`. */
function formatChangedFields(state: unknown, other: unknown): string {
  if (!isRecord(state)) return formatData(state);
  const fields = Object.entries(state).filter(
    ([key, value]) => !sameData(value, Reflect.get(Object(other), key)),
  );
  return formatData(Object.fromEntries(fields.sort(([a], [b]) => (a < b ? -1 : 1))));
}
