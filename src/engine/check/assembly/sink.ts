/** Routes successors either straight to the store or, one by one, to a `Sink` in TypeScript (../engine/space.ts). */
import { beginState, endState } from "./batches";
import { beginLocal, endLocal } from "./local-states";
import { Cells } from "./memory";
import { Budget, rules, Step } from "./tables";

declare function onSuccessor(actionCode: i32, actionId: i32): void;
declare function onStep(actionCode: i32, actionId: i32): void;
declare function onOutside(): void;
declare function onSatisfied(bits: i32): void;
declare function onViolation(monitorState: i32, label: i32): void;

/** The successor under construction. */
export let next = changetype<Cells<i32>>(0);
let isStoring = false;
/** The `sometimes` properties, one bit each, that have already been reported while successors were being stored. */
let seen = 0;
/** Whether a violation has been found while successors were being stored. */
export let isBroken = false;
/**
 * The number of generated steps that were not reported to TypeScript individually. `outside` counts those that leave the bounds.
 */
let generated = 0;
let outside = 0;

/** Returns the number of states generated since the last call. */
export function takeGenerated(): i32 {
  const count = generated;
  generated = 0;
  return count;
}

export function takeOutside(): i32 {
  const count = outside;
  outside = 0;
  return count;
}

/** Counts steps whose targets are already known. */
export function countKnown(steps: i32): void {
  generated += steps;
}

/**
 * Selects the destination.
 * @param into the buffer through which to report successors, or 0 to store them.
 */
export function sendTo(into: Cells<i32>): void {
  next = into;
  isStoring = changetype<usize>(into) === 0;
}

/** Starts a successor as a copy of `vector` in which one node has a different local state. */
export function beginFrom(vector: Cells<i32>, node: i32, local: i32): void {
  const length = rules.nodes + 2;
  if (isStoring) next = beginState(length);
  for (let slot = 0; slot < length; slot++) next.set(slot, vector.get(slot));
  next.set(node, local);
}

export function offer(actionCode: i32, actionId: i32, budget: Budget, step: Step | null): void {
  next.set(rules.nodes + 1, budget.id);
  if (budget.isListenersOnly) forgetOthers();
  if (!isStoring) return onSuccessor(actionCode, actionId);
  generated++;
  endState(actionCode, actionId, changetype<usize>(step));
}

/** Erases all nodes other than listeners, and the messages to them, from the successor. */
function forgetOthers(): void {
  for (let node = 0; node < rules.nodes; node++) {
    if (rules.isListener.get(node)) continue;
    // The entry starts as the id of a placeholder host. On first use it is replaced by the bitwise complement of the id of that
    // host's local state, so a negative entry has already been converted.
    if (rules.forgotten.get(node) >= 0) {
      beginLocal(0);
      rules.forgotten.set(node, ~endLocal(rules.forgotten.get(node), 0, false));
    }
    next.set(node, ~rules.forgotten.get(node));
  }
}

/** Reports the `sometimes` properties that the step just offered satisfies. */
export function reportOffered(actionCode: i32, event: i32, step: Step): void {
  if (isStoring) reportSatisfied(actionCode, event, step, true);
  else if (step.sometimesBits !== 0) onSatisfied(step.sometimesBits);
}

/** Reports the `sometimes` properties that a step satisfies, even if it has no successor. Returns `isTaken`. */
export function reportSatisfied(actionCode: i32, event: i32, step: Step, isTaken: bool): bool {
  if ((isStoring ? step.sometimesBits & ~seen : step.sometimesBits) === 0) return isTaken;
  if (isStoring) seen |= step.sometimesBits;
  onStep(actionCode, event);
  onSatisfied(step.sometimesBits);
  return isTaken;
}

export function reportViolation(actionCode: i32, event: i32, monitorState: i32, label: i32): void {
  if (isStoring) {
    isBroken = true;
    onStep(actionCode, event);
  }
  onViolation(monitorState, label);
}

/** Records a step that leaves the bounds. Returns true, because such a step would change the state. */
export function countOutside(): bool {
  if (isStoring) outside++;
  else onOutside();
  return true;
}
