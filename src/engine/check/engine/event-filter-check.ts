import {
  dataKey,
  sameData,
  formatValue,
  type Observation,
  type Property,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import type { GuardedProperty } from "../guards.ts";
import { checkpoint } from "../interruption.ts";
import { ModelFault } from "../step-fault.ts";
import type { NodeObservation } from "./handler-cache.ts";
import type { SearchTables } from "./search-tables.ts";

/**
 * Checks that a property's event filters, `watches` and `sees`, hide nothing that it needs. It passes every hidden
 * event to `observe` in every monitor state that the property has reached.
 * @param maxCalls the limit on such calls per property, above which they are sampled evenly.
 * @param only the name of a single property to check; by default all are checked.
 * @returns the assumptions on which the verdict depends.
 * @throws ModelFault if a property needs a hidden event.
 */
export function checkEventFilters<V extends ProtocolTypes>(
  properties: readonly GuardedProperty<V>[],
  { handlers, monitors }: SearchTables<V>,
  maxCalls: number,
  only?: string,
): readonly string[] {
  let all: readonly NodeObservation<V>[] | undefined;
  return properties.flatMap((guarded, index) => {
    const property = guarded.unguarded ?? guarded;
    if (only !== undefined && property.name !== only) return [];
    if (property.watches === undefined && property.sees === undefined) return [];
    all ??= [...handlers.observations()];
    const hidden = all.filter(
      ({ node, event }) => !isWatched(property, event) || !guarded.sees!(node, event),
    );
    return checkProperty(property, hidden, monitors.statesByProperty[index]!, maxCalls);
  });
}

function checkProperty<V extends ProtocolTypes>(
  property: Property<V>,
  hidden: readonly NodeObservation<V>[],
  memories: readonly unknown[],
  maxCalls: number,
): readonly string[] {
  const primitives = memories.filter((memory) => typeof memory !== "object" || memory === null);
  const trials = new Map<
    string,
    { readonly seen: NodeObservation<V>; readonly memories: readonly unknown[] }
  >();
  for (const seen of hidden) {
    checkpoint();
    const left = ignoresAllObjects(property, seen) ? primitives : memories;
    if (left.length > 0) trials.set(dataKey(seen), { seen, memories: left });
  }
  const calls = [...trials.values()].reduce((sum, trial) => sum + trial.memories.length, 0);
  const stride = Math.ceil(calls / maxCalls);
  const filtered = new Set<string>();
  for (const [nth, trial] of [...trials.values()].entries()) {
    for (let at = nth % Math.min(stride, trial.memories.length); at < trial.memories.length; at += stride) {
      const memory = trial.memories[at];
      const next = tryObserve(property, memory, trial.seen);
      if (next !== failure && sameData(next, memory)) continue;
      requireFilter(property, memory, trial.seen, next);
      if (next !== failure) filtered.add(trial.seen.event.kind);
      break;
    }
  }
  const { name } = property;
  const kinds = [...filtered].sort().join(", ");
  return [
    ...(stride > 1
      ? [
          `"${name}" does not need the events that its \`watches\` or \`sees\` hides (checked on a sample only)`,
        ]
      : []),
    ...(kinds === ""
      ? []
      : [
          `"${name}" is meant to ignore the events that its \`watches\` hides (${kinds}), although \`observe\` would react to them`,
        ]),
  ];
}

/** Whether `observe` returns an object memory without having looked at it, so that it would return any other object too. */
export function ignoresAllObjects<V extends ProtocolTypes>(
  property: Property<V>,
  { node, event }: NodeObservation<V>,
): boolean {
  let hasLooked = false;
  // Every operation on a proxy first asks its handler for a trap, except `Array.isArray`, which is why there are two targets.
  const handler = new Proxy(
    {},
    {
      get() {
        hasLooked = true;
        throw new RangeError("This memory cannot be read.");
      },
    },
  );
  const spies = [new Proxy({}, handler), new Proxy([], handler)];
  try {
    return spies.every((spy) => property.observe(spy, node, event) === spy) && !hasLooked;
  } catch {
    // The event is then observed with real memories, where an error of the property's own recurs.
    return false;
  }
}

/** The result of an `observe` that throws or returns nothing. */
const failure = Symbol("failure");

function tryObserve<V extends ProtocolTypes>(
  property: Property<V>,
  memory: unknown,
  { node, event }: NodeObservation<V>,
): unknown {
  checkpoint();
  try {
    const next = property.observe(memory, node, event);
    return next === undefined && memory !== undefined ? failure : next;
  } catch {
    return failure;
  }
}

/**
 * Decides whether the reaction of `observe` to a hidden event shows a mistake in the filter.
 *
 * An `observe` may rely on `watches` to select its events, as `(count) => count + 1` does. Such code either fails on a hidden
 * event or treats it like an event of an unknown kind, and both are accepted. Code that singles out the hidden kind, however, was
 * meant to see it. A reaction to an event that `sees` hides is always a mistake.
 *
 * @throws ModelFault if the reaction shows that the property was meant to see the event.
 */
function requireFilter<V extends ProtocolTypes>(
  property: Property<V>,
  memory: unknown,
  seen: NodeObservation<V>,
  next: unknown,
): void {
  const { node, event } = seen;
  const reaction = `\`observe\` ${next === failure ? "fails on" : "changes"} the memory ${formatValue(memory)}`;
  if (isWatched(property, event)) {
    throw new ModelFault(
      `\`sees\` of "${property.name}" returns false for ${formatValue(event)} at node ${node}, but ${reaction} for it; make \`sees\` return true for this event.`,
    );
  }
  const unknown = { ...event, kind: "unknown" } as unknown as Observation<V>;
  if (
    next === failure ||
    formatValue(tryObserve(property, memory, { node, event: unknown })) === formatValue(next)
  )
    return;
  throw new ModelFault(
    `\`watches\` of "${property.name}" leaves out "${event.kind}", but ${reaction} for ${formatValue(event)} at node ${node}; ` +
      `add "${event.kind}" to \`watches\`.`,
  );
}

const isWatched = <V extends ProtocolTypes>({ watches }: Property<V>, { kind }: Observation<V>): boolean =>
  watches?.includes(kind) !== false;
