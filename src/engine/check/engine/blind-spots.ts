import type { Observation, Property, Vocabulary } from "../../../protocols/core/index.ts";
import { canonicalText, equalsCopy } from "../canonical.ts";
import type { GuardedProperty } from "../guards.ts";
import { checkpoint } from "../interruption.ts";
import { shown } from "../plain-data.ts";
import { ModelFault } from "../step-fault.ts";
import type { Seen } from "./answers.ts";
import type { Parts } from "./parts.ts";

/**
 * Checks `watches` and `sees`: shows each property every event that they hide from it, with every memory that it has had.
 *
 * @param maxCalls if a property has more combinations of event and memory, it gets an even sample of them.
 * @param only the name of the one property to check; by default all are.
 * @returns what the verdict has to assume.
 * @throws ModelFault if a property needs a hidden event.
 */
export function checkBlindSpots<V extends Vocabulary>(
  properties: readonly GuardedProperty<V>[],
  { answers, observers }: Parts<V>,
  maxCalls: number,
  only?: string,
): readonly string[] {
  let all: readonly Seen<V>[] | undefined;
  return properties.flatMap((guarded, index) => {
    const property = guarded.unguarded ?? guarded;
    if (only !== undefined && property.name !== only) return [];
    if (property.watches === undefined && property.sees === undefined) return [];
    all ??= [...answers.observations()];
    const hidden = all.filter(
      ({ node, event }) => !isWatched(property, event) || !guarded.sees!(node, event),
    );
    return checkProperty(property, hidden, observers.everyMemory[index]!, maxCalls);
  });
}

function checkProperty<V extends Vocabulary>(
  property: Property<V>,
  hidden: readonly Seen<V>[],
  memories: readonly unknown[],
  maxCalls: number,
): readonly string[] {
  const primitives = memories.filter((memory) => typeof memory !== "object" || memory === null);
  const trials = new Map<string, { readonly seen: Seen<V>; readonly memories: readonly unknown[] }>();
  for (const seen of hidden) {
    const left = ignoresAllObjects(property, seen) ? primitives : memories;
    if (left.length > 0) trials.set(canonicalText(seen), { seen, memories: left });
  }
  const calls = [...trials.values()].reduce((sum, trial) => sum + trial.memories.length, 0);
  const stride = Math.ceil(calls / maxCalls);
  const filtered = new Set<string>();
  for (const [nth, trial] of [...trials.values()].entries()) {
    for (let at = nth % Math.min(stride, trial.memories.length); at < trial.memories.length; at += stride) {
      const memory = trial.memories[at];
      const next = observed(property, memory, trial.seen);
      if (next !== failure && equalsCopy(next, memory)) continue;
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

/** Any use of a revoked proxy throws. So an `observe` that hands it back would hand back every other object unread. */
const { proxy: opaque, revoke } = Proxy.revocable({}, {});
revoke();

const ignoresAllObjects = <V extends Vocabulary>(property: Property<V>, seen: Seen<V>): boolean =>
  observed(property, opaque, seen) === opaque;

/** In place of a memory: `observe` throws, or returns nothing. */
const failure = Symbol("failure");

function observed<V extends Vocabulary>(
  property: Property<V>,
  memory: unknown,
  { node, event }: Seen<V>,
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
 * An `observe` may leave it to `watches` to select its events, as `(count) => count + 1` does. Such code fails on other events, or
 * treats them like an event of an unknown kind. Code that singles out a hidden kind was meant to see it.
 *
 * @throws ModelFault unless this reaction to a hidden event is of the first sort.
 */
function requireFilter<V extends Vocabulary>(
  property: Property<V>,
  memory: unknown,
  seen: Seen<V>,
  next: unknown,
): void {
  const { node, event } = seen;
  const reaction = `\`observe\` ${next === failure ? "fails on" : "changes"} the memory ${shown(memory)}`;
  if (isWatched(property, event)) {
    throw new ModelFault(
      `\`sees\` of "${property.name}" returns false for ${shown(event)} at node ${node}, but ${reaction} for it; make \`sees\` return true for this event.`,
    );
  }
  const unknown = { ...event, kind: "unknown" } as unknown as Observation<V>;
  if (next === failure || shown(observed(property, memory, { node, event: unknown })) === shown(next)) return;
  throw new ModelFault(
    `\`watches\` of "${property.name}" leaves out "${event.kind}", but ${reaction} for ${shown(event)} at node ${node}; ` +
      `add "${event.kind}" to \`watches\`.`,
  );
}

const isWatched = <V extends Vocabulary>({ watches }: Property<V>, { kind }: Observation<V>): boolean =>
  watches?.includes(kind) !== false;
