/** Routes successors either straight to the store or, one by one, to a `Sink` in TypeScript (../engine/space.ts). */
import { beginState, endState } from "./batches";
import { beginLocal, endLocal } from "./local-states";
import { Cells } from "./memory";
import { Budget, rules, Step } from "./tables";

declare function tellState(how: i32, what: i32): void;
declare function tellStep(how: i32, what: i32): void;
declare function tellOutside(): void;
declare function tellSighted(bits: i32): void;
declare function tellBroken(memory: i32, sight: i32): void;

/** The successor under construction. */
export let next = changetype<Cells<i32>>(0);
let isStoring = false;
/** The `sometimes` bits already reported while storing, and whether a violation has been found while storing. */
let seen = 0;
export let isBroken = false;
/** Counts of the steps that were not reported individually: those within the bounds, and those that leave them. */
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

export function offer(how: i32, what: i32, budget: Budget, step: Step | null): void {
  next.set(rules.nodes + 1, budget.id);
  if (budget.isListenersOnly) forgetOthers();
  if (!isStoring) return tellState(how, what);
  generated++;
  endState(how, what, changetype<usize>(step));
}

/** Erases all nodes other than listeners, and the messages to them, from the successor. */
function forgetOthers(): void {
  for (let node = 0; node < rules.nodes; node++) {
    if (rules.isListener.get(node)) continue;
    // On first use, the host id is replaced by the bitwise complement of its local state's id.
    if (rules.forgotten.get(node) >= 0) {
      beginLocal(0);
      rules.forgotten.set(node, ~endLocal(rules.forgotten.get(node), 0, false));
    }
    next.set(node, ~rules.forgotten.get(node));
  }
}

/** Reports the `sometimes` properties that the step just offered satisfies. */
export function showOffered(how: i32, event: i32, step: Step): void {
  if (isStoring) show(how, event, step, true);
  else if (step.sightings !== 0) tellSighted(step.sightings);
}

/** Reports the `sometimes` properties that a step satisfies, even if it has no successor. Returns `isTaken`. */
export function show(how: i32, event: i32, step: Step, isTaken: bool): bool {
  if ((isStoring ? step.sightings & ~seen : step.sightings) === 0) return isTaken;
  if (isStoring) seen |= step.sightings;
  tellStep(how, event);
  tellSighted(step.sightings);
  return isTaken;
}

export function complain(how: i32, event: i32, memory: i32, sight: i32): void {
  if (isStoring) {
    isBroken = true;
    tellStep(how, event);
  }
  tellBroken(memory, sight);
}

/** Records a step that leaves the bounds. Returns true, because such a step would change the state. */
export function leave(): bool {
  if (isStoring) outside++;
  else tellOutside();
  return true;
}
