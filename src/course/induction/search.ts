import type { Predicate } from "./clause.ts";
import { repeatUntil } from "./repeat.ts";
import type { Read, State, StateSpace } from "./states.ts";
import { stepsOf, type Step } from "./steps.ts";

export type SearchResult =
  | { readonly kind: "inductive" }
  | { readonly kind: "not inductive"; readonly state: State; readonly step: Step }
  | { readonly kind: "not decided" };

/**
 * Searches all states for a counterexample to induction: a state that satisfies `invariant`, and a step after which it
 * does not. It returns one with the fewest non-zero fields, or gives up after `maxCandidates` states.
 *
 * The search varies only the fields that were read while it tested a candidate, since all states that agree on those have
 * the same outcome, and the candidate, whose other fields are 0, is the smallest of them. It assumes no symmetry.
 */
export function findCounterexample(
  space: StateSpace,
  invariant: Predicate,
  maxCandidates: number,
): SearchResult {
  const steps = stepsOf(space);
  const state = space.maxima.map(() => 0);
  const isRead = space.maxima.map(() => false);
  // In the order of their first read. Invariant: every other field is 0.
  const fieldsRead: number[] = [];
  const read: Read = (field) => {
    if (!isRead[field]) fieldsRead.push(field);
    isRead[field] = true;
    return state[field]!;
  };
  const breaksInvariant = (step: Step): boolean =>
    step.isEnabled(read) && !invariant((field) => step.writes[field] ?? read(field));

  /** Counts like an odometer whose fastest digit is the field read last. Returns false after the last candidate. */
  function advance(): boolean {
    for (let field = fieldsRead.at(-1); field !== undefined; field = fieldsRead.at(-1)) {
      if (++state[field]! <= space.maxima[field]!) return true;
      state[field] = 0;
      isRead[field] = false;
      fieldsRead.pop();
    }
    return false;
  }

  let result: SearchResult = { kind: "inductive" };
  let smallest = Infinity;
  const last = repeatUntil(maxCandidates, () => {
    const size = state.reduce((sum, content) => sum + Math.sign(content), 0);
    const step = size < smallest && invariant(read) ? steps.find(breaksInvariant) : undefined;
    if (step !== undefined) {
      result = { kind: "not inductive", state: [...state], step };
      smallest = size;
    }
    return !advance();
  });
  return last === -1 ? { kind: "not decided" } : result;
}
