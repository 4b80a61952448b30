/**
 * Skips transitions whose target the search has provably found already, so that it need not be computed or hashed.
 *
 * Suppose that the search first reached state s from state p by step t, and that step u was also enabled in p and was
 * tried there before t. If both orders lead to the same state x, the two steps form a diamond:
 *
 *     p --t--> s
 *     |u       |u
 *     v        v
 *     r --t--> x
 *
 * The search found r before s, so it also expanded r before s. There it either took t and found x, or skipped t because
 * it had found x even earlier (by induction on the order of expansion). It can therefore skip u in s.
 *
 * Steps of different nodes always commute, unless a monitor records their order. Two steps of the same node commute if
 * the node ends in the same state and sends the same messages. A step that calls `choose` is never skipped.
 *
 * These are the sleep sets of Godefroid's "Partial-Order Methods for the Verification of Concurrent Systems" (1996,
 * chapter 5), limited to one step of history.
 *
 * Invariant: the search finds the same states, in the same order and from the same parents, as it would without this.
 */
import { localOf, rankOf } from "./local-states";
import { Cells } from "./memory";
import {
  budgetOf,
  Change,
  crashStride,
  eventOf,
  isAnswer,
  isChoice,
  isOutside,
  isUnchanged,
  Kind,
  monitorStateAfter,
  rules,
  Step,
  stepOf,
} from "./tables";

/** The order in which the search tries the kinds of step in a state. */
enum Phase {
  arrivals,
  timers,
  requests,
  crashes,
}

function phaseOf(kind: i32): i32 {
  return kind <= Kind.drop ? Phase.arrivals : min(kind - Kind.drop, Phase.crashes);
}

// The step t. `lastNode` is -1 if t is unknown or is not a step of a single node.
let lastNode = -1;
let lastActionCode = 0;
let lastActionId = 0;
let lastPhase = 0;
/** Null for a crash. */
let last: Step | null = null;
// In the parent state p: the host of the node that took t, and the monitor state.
let hostBefore = 0;
let monitorStateBefore = 0;

/** Whether the listeners and the messages in flight to them are the same as in p. */
export let keepsListeners = false;

/** Disables the reduction for the next state, whose parent is unknown. */
export function forgetOrigin(): void {
  lastNode = -1;
  keepsListeners = false;
}

/** Records that the search first reached `vector`, which it expands next, from `parent` by this step. */
export function noteOrigin(
  vector: Cells<i32>,
  parent: Cells<i32>,
  actionCode: i32,
  actionId: i32,
  known: Step | null,
): void {
  forgetOrigin();
  const kind = actionCode & (crashStride - 1);
  if (kind === Kind.drop) return;
  const node = kind === Kind.crash ? actionId : eventOf(actionId).node;
  hostBefore = localOf(parent.get(node)).host;
  monitorStateBefore = parent.get(rules.nodes);
  const step = known !== null || kind === Kind.crash ? known : stepAt(hostBefore, actionCode, actionId);
  if (step !== null && step.flags & isChoice) return;
  last = step;
  lastNode = node;
  lastActionCode = actionCode;
  lastActionId = actionId;
  lastPhase = phaseOf(kind);
  if (rules.hasListeners) keepsListeners = leavesListeners(vector, parent);
}

/** Looks up the cached step for an action. If the step calls `choose`, it returns an arbitrary outcome. */
function stepAt(host: i32, actionCode: i32, event: i32): Step | null {
  let step: Step | null = stepOf(host, event);
  for (
    let done = actionCode;
    done >= crashStride && step !== null && !(step.flags & isChoice);
    done -= crashStride
  )
    step = step.crashVariant;
  return step;
}

/**
 * Whether this step closes a diamond, so that its target is already known. The step must be enabled, stay within the
 * bounds and violate no property.
 * @param before the monitor state before the step; `after` is the one after it.
 */
export function closesDiamond(
  actionCode: i32,
  event: i32,
  node: i32,
  step: Step,
  before: i32,
  after: i32,
): bool {
  if (lastNode < 0 || step.flags & isChoice || !wasTakenBefore(actionCode & (crashStride - 1), event, node))
    return false;
  if (node === lastNode) return closesDiamondAtNode(actionCode, event, step, after);
  if (before === monitorStateBefore && after === before) return true;
  return monitorStateIfTaken(monitorStateIfTaken(monitorStateBefore, step), last) === after;
}

/** The case in which t and u are both deliveries to the same node. */
function closesDiamondAtNode(actionCode: i32, event: i32, u: Step, after: i32): bool {
  const t = last;
  if (t === null || actionCode > Kind.duplicate || lastActionCode > Kind.duplicate) return false;
  const first = stepOf(hostBefore, event);
  const between = monitorStateIfTaken(monitorStateBefore, first);
  if (between < 0) return false;
  const second = stepOf(first.host, lastActionId);
  const flags = first.flags | second.flags;
  if (second.host !== u.host || flags & isChoice || (flags ^ (t.flags | u.flags)) & isAnswer) return false;
  const isSwapped = t.sent === first.sent && u.sent === second.sent;
  const isKept = t.sent === second.sent && u.sent === first.sent;
  return (isSwapped || (isKept && !rules.isFifo)) && monitorStateIfTaken(between, second) === after;
}

/** The monitor state after a step; negative if the search would not take the step or if it violates a property. */
function monitorStateIfTaken(monitorState: i32, step: Step | null): i32 {
  if (monitorState < 0 || step === null) return monitorState;
  const after = monitorStateAfter(monitorState, step.label);
  return (after === monitorState && step.flags & isUnchanged) || step.flags & isOutside ? -1 : after;
}

/** Whether the step was enabled in p and was tried there before t. */
function wasTakenBefore(kind: i32, event: i32, node: i32): bool {
  const phase = phaseOf(kind);
  if (phase > lastPhase) return false;
  if (phase > Phase.arrivals)
    return node !== lastNode && (phase < lastPhase || (phase !== Phase.requests && node < lastNode));
  return (lastPhase > Phase.arrivals || rankOf(event) < rankOf(lastActionId)) && !isSentByLast(event, node);
}

function isSentByLast(message: i32, to: i32): bool {
  const t = last;
  if (t === null) return false;
  for (let nth = 0; nth < t.sent.length; nth++) {
    if (t.sent.get(nth).receiver !== to) continue;
    const messages = t.sent.get(nth).messages;
    for (let index = 0; index < messages.length; index++) if (messages.get(index) === message) return true;
  }
  return false;
}

function leavesListeners(vector: Cells<i32>, parent: Cells<i32>): bool {
  const nodes = rules.nodes;
  if (rules.isListener.get(lastNode) || vector.get(nodes) !== monitorStateBefore) return false;
  const budget = budgetOf(vector.get(nodes + 1)).after(Change.listenersOnly);
  if (budget !== budgetOf(parent.get(nodes + 1)).after(Change.listenersOnly)) return false;
  const t = last;
  if (t === null) return true;
  for (let nth = 0; nth < t.sent.length; nth++)
    if (rules.isListener.get(t.sent.get(nth).receiver)) return false;
  return true;
}
