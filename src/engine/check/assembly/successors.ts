/**
 * Generates the successors of a state of a protocol.
 *
 * A state vector is `[local state of node 0, …, local state of node n − 1, monitor state, budget]`, where the budget is
 * the set of remaining requests and faults. A successor differs from its parent in the node that takes the step, in the
 * receivers of the messages that it sends, and possibly in the last two slots. Every such change is a cached lookup.
 *
 * Steps are tried in a fixed order: deliveries (each with its duplicate and its loss), timers, requests, and then
 * restarts and crashes.
 *
 * Invariant: this order must match `Phase` in ./diamonds.ts, and saved searches depend on it.
 */
import { collect, countFor, Delivery, enabled } from "./deliveries";
import { closesDiamond, keepsListeners } from "./diamonds";
import { withHost, Local, localOf, receive, withoutMessage } from "./local-states";
import { Cells } from "./memory";
import {
  beginFrom,
  reportViolation,
  countKnown,
  countOutside,
  next,
  offer,
  sendTo,
  reportSatisfied,
  reportOffered,
} from "./sink";
import {
  Budget,
  budgetOf,
  Change,
  crashed,
  crashStride,
  eventOf,
  hasTimers,
  hostOf,
  isAnswer,
  isOutside,
  isUnchanged,
  Kind,
  monitorStateAfter,
  outcomeStride,
  rules,
  Step,
  stepOf,
} from "./tables";

declare function onSubmitted(budget: i32): void;
/**
 * Reports a listener that sends a message or sets a timer.
 * @throws RangeError always.
 */
declare function refuseListener(node: i32, sends: bool): void;

/** The state that is being expanded. */
let vector = changetype<Cells<i32>>(0);
/** Whether only faults can change the state, judging by the steps tried so far. */
export let isQuiescent = false;
/** The step that is being computed, for error reports. */
export let currentActionCode = 0;
export let currentActionId = 0;
/**
 * Generates all successors.
 * @param into the buffer through which to report them, or 0 to store them.
 */
export function expand(state: Cells<i32>, into: Cells<i32>): void {
  vector = state;
  sendTo(into);
  isQuiescent = true;
  const budget = budgetOf(state.get(rules.nodes + 1));
  takeArrivals(budget);
  // Only deliveries have been tried so far, and they have loaded every node's host, so `hasTimers` is up to date.
  if (hasTimers && (rules.timersFireAnyTime || (rules.timersFireWhenQuiet && isQuiescent)))
    takeTimers(budget);
  const submissions = budget.submissions;
  for (let index = 0; index < submissions.length; index += 2) {
    const event = submissions.get(index);
    const node = eventOf(event).node;
    if (hostOf(localIn(node).host).isUp)
      takeInput(Kind.request, event, node, budgetOf(submissions.get(index + 1)));
  }
  if (rules.hasCrashes) takeCrashesAndRestarts(budget);
}

function localIn(node: i32): Local {
  return localOf(vector.get(node));
}

/** Delivers, duplicates or drops each message in flight. */
function takeArrivals(budget: Budget): void {
  // If the last step did not affect the listeners, each delivery to a listener leads to the same state as it did from the parent.
  // Those states are known, so the deliveries only need to be counted.
  const isAsBefore = keepsListeners && !budget.isListenersOnly && !budget.mayDuplicate;
  const count = collect(vector, !isAsBefore);
  if (isAsBefore) countListeners();
  for (let index = 0; index < count; index++) {
    const delivery = enabled.cells.get(index);
    const node = delivery.node;
    const step = delivery.step;
    currentActionCode = Kind.deliver;
    currentActionId = delivery.message;
    if (step === null) {
      isQuiescent = false;
      drop(delivery, budget);
    } else if (rules.hasListeners && rules.isListener.get(node)) deliverToListener(delivery, step, budget);
    else {
      const mayChange = takeAll(Kind.deliver, currentActionId, node, delivery, budget, step);
      if (mayChange && budget.mayDuplicate)
        takeAll(Kind.duplicate, currentActionId, node, null, budget.after(Change.duplication), step);
      if (budget.mayLose) drop(delivery, budget.after(Change.loss));
    }
  }
}

function countListeners(): void {
  for (let node = 0; node < rules.nodes; node++) {
    if (!rules.isListener.get(node)) continue;
    const listener = localIn(node);
    countFor(listener);
    countKnown(i32(listener.deliveries) - 1);
    for (let left = listener.deliveriesEnd; left > 0; left--) countOutside();
  }
}

/** Delivers a message to a listener. From then on, only listeners take steps. */
function deliverToListener(delivery: Delivery, step: Step, budget: Budget): void {
  const node = delivery.node;
  if (step.sent.length > 0 || hostOf(step.host).timers.length > 0) refuseListener(node, step.sent.length > 0);
  const after = budget.after(Change.listenersOnly);
  take(Kind.deliver, delivery.message, node, delivery, after, step);
  if (budget.mayDuplicate)
    take(Kind.duplicate, delivery.message, node, null, after.after(Change.duplication), step);
}

function takeTimers(budget: Budget): void {
  for (let node = 0; node < rules.nodes; node++) {
    const timers = hostOf(localIn(node).host).timers;
    for (let index = 0; index < timers.length; index++)
      takeInput(Kind.timer, timers.get(index), node, budget);
  }
}

function takeCrashesAndRestarts(budget: Budget): void {
  for (let node = 0; node < rules.nodes; node++) {
    const local = localIn(node);
    const host = hostOf(local.host);
    for (let index = 0; index < host.restarts.length; index++)
      takeInput(Kind.restart, host.restarts.get(index), node, budget);
    if (!budget.mayCrash || !host.isUp || !rules.mayCrash.get(node)) continue;
    const after = budget.after(Change.crash);
    beginFrom(vector, node, withHost(vector.get(node), crashed(local.host)));
    offer(Kind.crash, node, after, null);
  }
}

function drop(delivery: Delivery, budget: Budget): void {
  const local = localIn(delivery.node);
  beginFrom(vector, delivery.node, withoutMessage(local, delivery.message, local.host));
  offer(Kind.drop, delivery.message, budget, null);
}

/** Gives a node an input other than a message. */
function takeInput(kind: i32, event: i32, node: i32, budget: Budget): void {
  currentActionCode = kind;
  currentActionId = event;
  takeAll(kind, event, node, null, budget, stepOf(localIn(node).host, event));
}

/**
 * Takes each outcome of a step and, if the budget allows a crash, each prefix of its effects. Returns false if the step
 * certainly changes nothing.
 * @param delivery the message to remove from the network, if any.
 */
function takeAll(
  kind: i32,
  event: i32,
  node: i32,
  delivery: Delivery | null,
  budget: Budget,
  first: Step,
): bool {
  let mayChange = false;
  let outcome = kind;
  for (let step: Step | null = first; step !== null; step = step.other, outcome += outcomeStride) {
    const isTaken = take(outcome, event, node, delivery, budget, step);
    if (isTaken && kind !== Kind.duplicate) isQuiescent = false;
    mayChange = mayChange || isTaken || step.crashVariant !== null || !(step.flags & isUnchanged);
    if (!budget.mayCrash) continue;
    let actionCode = outcome;
    let crashVariant = step.crashVariant;
    while (crashVariant !== null) {
      take((actionCode += crashStride), event, node, delivery, budget.after(Change.crash), crashVariant);
      crashVariant = crashVariant.crashVariant;
    }
  }
  return mayChange;
}

/** Offers the successor for one step. Returns false if the step changes nothing. */
function take(
  actionCode: i32,
  event: i32,
  node: i32,
  delivery: Delivery | null,
  budget: Budget,
  step: Step,
): bool {
  // The properties must not see such a step, or they would seem to have had something to check.
  if (step.flags & isOutside) return countOutside();
  const after = step.flags & isAnswer ? budget.after(Change.answer + node) : budget;
  const before = vector.get(rules.nodes);
  const found = monitorStateAfter(before, step.label);
  const monitorState = found < 0 ? ~found : found;
  const kind = actionCode & (crashStride - 1);
  const mayWait = kind === Kind.duplicate || (kind === Kind.deliver && rules.skipsNoOps !== 0);
  if (mayWait && step.flags & isUnchanged && monitorState === before && after === budget)
    return reportSatisfied(actionCode, event, step, false);
  if (kind === Kind.request && !after.isAfterRequest) {
    after.isAfterRequest = 1;
    onSubmitted(after.id);
  }
  if (found >= 0 && isKnownSuccessor(actionCode, event, node, step, monitorState)) {
    countKnown(1);
    return reportSatisfied(actionCode, event, step, true);
  }
  beginFrom(vector, node, localAfter(actionCode, vector.get(node), delivery, step.host));
  next.set(rules.nodes, monitorState);
  for (let index = 0; index < step.sent.length; index++) {
    const group = step.sent.get(index);
    next.set(group.receiver, receive(next.get(group.receiver), group));
  }
  // In a message set, resending a message changes nothing.
  if (rules.isSet && kind <= Kind.duplicate && after === budget && isSame())
    return reportSatisfied(actionCode, event, step, false);
  offer(actionCode, event, after, step);
  reportOffered(actionCode, event, step);
  if (found < 0) reportViolation(actionCode, event, before, step.label);
  return true;
}

/** Whether the search has already found the successor. */
function isKnownSuccessor(actionCode: i32, event: i32, node: i32, step: Step, monitorState: i32): bool {
  // The first delivery to a listener disables the steps of all other nodes, so it closes no diamond. Its target is known only if
  // the last step did not affect the listeners.
  if (
    rules.hasListeners &&
    rules.isListener.get(node) &&
    !budgetOf(vector.get(rules.nodes + 1)).isListenersOnly
  )
    return keepsListeners;
  // In a message set the step may be a no-op, which must not be counted as generated.
  if (rules.isSet && step.host === localIn(node).host) return false;
  return closesDiamond(actionCode, event, node, step, vector.get(rules.nodes), monitorState);
}

/** The local state of the stepping node, before the messages that it sends to itself are added. */
function localAfter(actionCode: i32, id: i32, delivery: Delivery | null, host: i32): i32 {
  if (delivery === null || rules.isSet) return withHost(id, host);
  const local = localOf(id);
  if (actionCode !== Kind.deliver) return withoutMessage(local, delivery.message, host);
  return delivery.after >= 0
    ? delivery.after
    : (delivery.after = withoutMessage(local, delivery.message, host));
}

function isSame(): bool {
  for (let slot = 0; slot <= rules.nodes; slot++) if (next.get(slot) !== vector.get(slot)) return false;
  return true;
}
