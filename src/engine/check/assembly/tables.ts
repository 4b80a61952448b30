/**
 * The core's cache of the model. It starts empty, fetches each missing entry from ../engine/successors.ts, and keeps
 * it. That file writes the objects below directly into memory, so both must list their fields in the same order.
 */
import { Arena, Cells, GrowableArray, List, PairMap } from "./memory";

declare function fetchStep(host: i32, event: i32): Step;
declare function fetchHost(id: i32): Host;
declare function fetchCrashed(host: i32): i32;
declare function fetchEvent(id: i32): Event;
declare function fetchBudget(id: i32): Budget;
declare function fetchBudgetAfter(budget: i32, change: i32): i32;
declare function fetchSubmissions(budget: i32): List<i32>;
declare function fetchMonitorAfter(monitorState: i32, label: i32): i32;

/** Must match `stepKind` in ../engine/step-kind.ts. */
export enum Kind {
  deliver,
  duplicate,
  drop,
  timer,
  request,
  crash,
  restart,
}

export const crashStride = 8;
export const outcomeStride = 1 << 16;

/** The flags of a step. They must match ../engine/step-result.ts. */
export const isUnchanged = 1;
export const isOutside = 2;
export const isAnswer = 8;
export const isChoice = 16;

/** The settings of the model, written by ../engine/successors.ts. */
@unmanaged
class Rules {
  nodes: i32;
  isFifo: i32;
  isSet: i32;
  timersFireAnyTime: i32;
  timersFireWhenQuiet: i32;
  hasCrashes: i32;
  mayLose: i32;
  skipsNoOps: i32;
  hasListeners: i32;
  isListener: Cells<i32>;
  mayCrash: Cells<i32>;
  /** For each node, the placeholder host that replaces it once only listeners take steps. */
  forgotten: Cells<i32>;
}

export const rules = changetype<Rules>(memory.data(64));

/** The messages that one step sends to one node. */
@unmanaged
export class MessageGroup {
  receiver: i32;
  messages: List<i32>;
}

/** The result of giving an input to a host. It mirrors `StepResult` in ../engine/step-result.ts. */
@unmanaged
export class Step {
  host: i32;
  label: i32;
  /** Interned, so equal lists have the same address. */
  sent: List<MessageGroup>;
  flags: i32;
  sometimesBits: i32;
  /** A linked list of the variants of this step in which the node crashes after 1, 2, … effects. */
  crashVariant: Step | null;
  /** The next outcome of the same input. */
  other: Step | null;
}

@unmanaged
export class Host {
  node: i32;
  isUp: i32;
  timers: List<i32>;
  restarts: List<i32>;
  /** The host after a crash; -1 until it is first needed. */
  crashed: i32;
}

@unmanaged
class Event {
  node: i32;
  /** For a message, its sender and receiver encoded as one number. */
  link: i32;
}

/** The events that change a budget. A decision of node n, which answers its client, is `answer + n`. */
export enum Change {
  crash,
  loss,
  duplication,
  listenersOnly,
  answer,
}

/** The remaining requests and faults. */
@unmanaged
export class Budget {
  id: i32;
  mayCrash: i32;
  mayLose: i32;
  mayDuplicate: i32;
  isListenersOnly: i32;
  /** Whether submitting a request has led to this budget. It makes sure that `onSubmitted` is called only once per budget. */
  isAfterRequest: i32;
  /** The enabled requests, as pairs of an event and the budget after it. */
  knownSubmissions: List<i32> | null;
  changed: Cells<Budget | null>;

  after(change: i32): Budget {
    const known = this.changed.get(change);
    if (known !== null) return known;
    const budget = budgetOf(fetchBudgetAfter(this.id, change));
    this.changed.set(change, budget);
    return budget;
  }

  get submissions(): List<i32> {
    const known = this.knownSubmissions;
    return known !== null ? known : (this.knownSubmissions = fetchSubmissions(this.id));
  }
}

const answers = changetype<Arena>(memory.data(16));
const steps = changetype<PairMap>(memory.data(16));
const memories = changetype<PairMap>(memory.data(16));
const hosts = changetype<GrowableArray<Host | null>>(memory.data(8));
const events = changetype<GrowableArray<Event | null>>(memory.data(8));
const budgets = changetype<GrowableArray<Budget | null>>(memory.data(8));

/** Allocates permanent memory for an object that TypeScript writes. */
export function allocatePermanent(size: usize): usize {
  return answers.allocatePermanent(size);
}

export function openTables(given: Rules): void {
  memory.copy(changetype<usize>(rules), changetype<usize>(given), offsetof<Rules>());
  steps.open();
  memories.open();
}

export function stepOf(host: i32, event: i32): Step {
  const known = steps.get(host, event);
  return changetype<Step>(
    known !== -1 ? known : steps.add(host, event, changetype<i32>(fetchStep(host, event))),
  );
}

/** The monitor state after a transition with this label, or its bitwise complement if a property is violated. */
export function monitorStateAfter(monitorState: i32, label: i32): i32 {
  if (label === 0) return monitorState;
  // Values are stored doubled, because -1 is both a valid result and the map's "not found".
  const known = memories.get(monitorState, label);
  return (
    (known !== -1 ? known : memories.add(monitorState, label, fetchMonitorAfter(monitorState, label) << 1)) >>
    1
  );
}

/** Whether any host loaded so far has a running timer. */
export let hasTimers = false;

export function hostOf(id: i32): Host {
  const known = id < hosts.length ? hosts.cells.get(id) : null;
  if (known !== null) return known;
  const host = fetchHost(id);
  if (host.timers.length > 0) hasTimers = true;
  return cacheEntry<Host>(hosts, id, host);
}

export function eventOf(id: i32): Event {
  const known = id < events.length ? events.cells.get(id) : null;
  return known !== null ? known : cacheEntry<Event>(events, id, fetchEvent(id));
}

export function budgetOf(id: i32): Budget {
  const known = id < budgets.length ? budgets.cells.get(id) : null;
  return known !== null ? known : cacheEntry<Budget>(budgets, id, fetchBudget(id));
}

function cacheEntry<T>(table: GrowableArray<T | null>, id: i32, answer: T): T {
  table.reserve(id + 1);
  table.cells.set(id, answer);
  return answer;
}

export function crashed(id: i32): i32 {
  const host = hostOf(id);
  return host.crashed >= 0 ? host.crashed : (host.crashed = fetchCrashed(id));
}
