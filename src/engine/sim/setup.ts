import type {
  Property,
  Protocol,
  Time,
  ProtocolTypes,
  StepInvariant,
  CrashBefore,
  MessageFault,
  Scheduled,
} from "../../protocols/core/index.ts";
import type { Agenda } from "./agenda.ts";
import { validateNetwork, type Network } from "./network.ts";
import type { Referee, StepTaken } from "./cluster.ts";
import type { Decided, TraceEvent } from "./trace.ts";
import type { WorkModel } from "./work.ts";

/**
 * The input of {@link simulate}. It determines the run completely: the same setup produces the same trace, byte for
 * byte.
 */
export interface Setup<V extends ProtocolTypes> {
  readonly protocol: Protocol<V>;
  /** The number of nodes, or their names. */
  readonly nodes: number | readonly string[];
  readonly seed: number;
  /** By default {@link reliableNetwork}. */
  readonly network?: Network;
  /**
   * Requests and faults: an array in any order, or an iterable in order of time, such as a generator of a million
   * requests. The simulator takes the next entry when the previous one happens. It reads further ahead only in a run
   * without limits that makes no progress, to see whether a later entry could change that.
   */
  readonly schedule?: Iterable<Scheduled<V>>;
  /** Requests and faults that are added during the run. @internal */
  readonly agenda?: Agenda<V>;
  /** Declares that a generated schedule repairs no more faults after this time. An array does not need this setting. */
  readonly repairedBy?: Time;
  /** How long steps keep their nodes busy; see {@link costs}. By default they take no time. */
  readonly work?: WorkModel<V>;
  /**
   * What clients do after a decision. For example, a client that has its answer sends the next request (a closed loop).
   * By default nothing. Must be deterministic.
   */
  readonly clients?: (decided: Decided<V>) => readonly Scheduled<V>[];
  readonly crashBefore?: readonly CrashBefore<V>[];
  readonly messageFaults?: readonly MessageFault<V>[];
  /** A filter that may reject steps and faults; by default there is none. @internal */
  readonly referee?: Referee<V>;
  /**
   * The speed of each node's clock, which drives its timers and `context.now`: 1 is exact, and 0.9 is 10% slow. Nodes
   * that are not listed have an exact clock.
   */
  readonly clockRates?: readonly number[];
  /** Checked after every event; the run ends at the first violation. */
  readonly properties?: readonly Property<V>[];
  /** Checked after every step, as in a model. */
  readonly stepInvariants?: readonly StepInvariant<V>[];
  /** Stop at this time even if events are pending. */
  readonly untilTime?: Time;
  /**
   * Stop after this many steps of nodes, so that every run ends. By default a million. A run in which nothing more can
   * be decided ends much earlier.
   */
  readonly untilSteps?: number;
  /** When the schedule is over, stop after this many steps without a decision. By default no such limit. */
  readonly untilIdle?: number;
  /** `off` keeps no events, for runs that only want the outcome. */
  readonly trace?: "full" | "off";
  /** `off` keeps no decisions either, so that memory does not grow with the length of the run. */
  readonly decisions?: "full" | "off";
  /** Receives each event as it happens, even if the trace is off: for metrics and alarms. */
  readonly observer?: (event: TraceEvent<V>) => void;
  /** Receives each step of a node before its effects happen: for views that show what nodes know. */
  readonly onStep?: (step: StepTaken<V>) => void;
}

export function namesOf(nodes: number | readonly string[]): readonly string[] {
  if (typeof nodes !== "number") {
    if (nodes.length === 0) throw new RangeError("setup.nodes is empty; a run needs at least one node.");
    return nodes;
  }
  if (!Number.isInteger(nodes) || nodes < 1) {
    throw new RangeError(
      `setup.nodes must be a whole number of at least 1, or a list of names; got ${nodes}.`,
    );
  }
  return Array.from({ length: nodes }, (_, node) => `node ${node}`);
}

/** @throws RangeError that names the first invalid setting. */
export function validateSetup<V extends ProtocolTypes>(setup: Setup<V>): void {
  const count = namesOf(setup.nodes).length;
  if (setup.network) validateNetwork(setup.network);
  if (Array.isArray(setup.schedule)) {
    for (const scheduled of setup.schedule) validateAction<V>(scheduled, count);
  }
  for (const { node, nth = 1 } of setup.crashBefore ?? []) {
    requireNodes("A crashBefore rule", [node], count);
    if (!Number.isInteger(nth) || nth < 1) {
      throw new RangeError(`crashBefore.nth counts matching effects from 1; got ${nth}.`);
    }
  }
  for (const { from, to, nth = 1, delay = 0 } of setup.messageFaults ?? []) {
    requireNodes("A message fault", [from, to], count);
    if (!Number.isInteger(nth) || nth < 1) {
      throw new RangeError(`messageFaults.nth counts identical messages from 1; got ${nth}.`);
    }
    if (!Number.isInteger(delay) || delay < 0) {
      throw new RangeError(
        `messageFaults.delay must be a non-negative whole number of microseconds; got ${delay}.`,
      );
    }
  }
  validateClockRates(setup.clockRates ?? [], count);
  requireLimit("untilTime", setup.untilTime);
  requireLimit("untilSteps", setup.untilSteps);
}

/** @throws RangeError if the action is invalid for this number of nodes. */
export function validateAction<V extends ProtocolTypes>({ at, action }: Scheduled<V>, nodes: number): void {
  if (!Number.isInteger(at) || at < 0) {
    throw new RangeError(
      `A ${action.kind} is scheduled at ${at}; a time must be a non-negative whole number of microseconds.`,
    );
  }
  requireNodes(`A ${action.kind}`, nodesIn(action), nodes);
  if (action.kind === "partition") requireDisjoint(action.label, action.groups);
}

function requireNodes(what: string, nodes: readonly number[], count: number): void {
  for (const node of nodes) {
    if (!Number.isInteger(node) || node < 0 || node >= count) {
      throw new RangeError(`${what} refers to node ${node}; the nodes are 0 to ${count - 1}.`);
    }
  }
}

function requireDisjoint(label: string, groups: readonly (readonly number[])[]): void {
  const members = groups.flat();
  const twice = members.find((node, index) => members.indexOf(node) !== index);
  if (twice !== undefined) {
    throw new RangeError(
      `The partition ${JSON.stringify(label)} lists node ${twice} twice; put it in one group.`,
    );
  }
}

function validateClockRates(rates: readonly number[], count: number): void {
  for (const rate of rates) {
    if (!(rate > 0 && rate < Infinity)) {
      throw new RangeError(`A clock rate must be a positive number (1 is an exact clock); got ${rate}.`);
    }
  }
  if (rates.length > count) {
    throw new RangeError(`setup.clockRates lists ${rates.length} clocks for ${count} nodes.`);
  }
}

function requireLimit(setting: "untilTime" | "untilSteps", limit: number | undefined): void {
  if (limit !== undefined && !(limit >= 0)) {
    throw new RangeError(`setup.${setting} must not be negative; got ${limit}.`);
  }
}

function nodesIn<V extends ProtocolTypes>(action: Scheduled<V>["action"]): readonly number[] {
  switch (action.kind) {
    case "partition":
      return action.groups.flat();
    case "cut":
      return [...action.from, ...action.to];
    case "heal":
      return [];
    case "request":
    case "crash":
    case "restart":
    case "pause":
    case "resume":
      return [action.node];
  }
}

/** Whether a setup can be run again. A generator, an agenda or a referee is stateful and can be used only once. */
export const canRepeat = <V extends ProtocolTypes>({ schedule = [], agenda, referee }: Setup<V>): boolean =>
  Array.isArray(schedule) && agenda === undefined && referee === undefined;

export const readsEveryState = <V extends ProtocolTypes>({
  onStep,
  stepInvariants = [],
  referee,
}: Setup<V>): boolean => onStep !== undefined || stepInvariants.length > 0 || referee !== undefined;
