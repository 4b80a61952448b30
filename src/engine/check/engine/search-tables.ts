import {
  dataKey,
  type Effect,
  type ProtocolTypes,
  namesOf,
  nextStartCrashes,
  type StartCrash,
  type Envelope,
  type Model,
  type NetworkModel,
  type SystemState,
} from "../../../protocols/core/index.ts";
import { HandlerCache } from "./handler-cache.ts";
import { Events, Hosts, type Listeners } from "./hosts.ts";
import { Interner } from "./collections.ts";
import type { LiveMessages } from "./live-messages.ts";
import { Monitors } from "./monitors.ts";
import { Core } from "./core.ts";
import { StatePredicates } from "./state-predicates.ts";
import { Stepper } from "./stepper.ts";
import { Steps } from "./steps.ts";
import { Budgets } from "./budgets.ts";
import { isOutside, type StepResult } from "./step-result.ts";
import { brokenInitially, type Broken } from "../observe.ts";
import type { RecordedCalls } from "../report.ts";
import { initialStateOutsideError } from "../step-fault.ts";

/**
 * The interning tables and caches of one search, and the layout of its state vectors.
 *
 * A state is a short vector of ids. With three nodes, it is:
 *
 *     [local state 0, local state 1, local state 2, monitor state, budget]
 *
 * - A *local state* is a host together with the messages in flight to it.
 * - A *host* is one node's protocol state, disk and timers, and whether it is up (./hosts.ts).
 * - The *monitor state* combines the `memory` of all properties (./monitors.ts).
 * - The *budget* is the remaining requests and faults (./budgets.ts).
 *
 * Invariant: equal values have equal ids, so two states are equal exactly if their vectors are. Ids are assigned in
 * order of first use and are meaningful only within one search.
 */
export class SearchTables<V extends ProtocolTypes> {
  /** The number of nodes. */
  readonly nodes: number;
  readonly kind: NetworkModel["kind"];
  readonly events: Events<V>;
  readonly hosts: Hosts<V>;
  readonly budgets: Budgets<V>;
  readonly monitors: Monitors<V>;
  readonly steps: Steps<V>;
  readonly core: Core;
  readonly locals: LocalStates;
  readonly listeners: Listeners;
  readonly stepper: Stepper<V>;
  readonly handlers: HandlerCache<V>;
  readonly rules: StatePredicates<V>;
  /**
   * Notified of each cache miss in the core. It therefore sees exactly the steps and monitor transitions of the expanded states.
   */
  onLookup: Lookups | null = null;

  constructor(model: Model<V>, core = new Core()) {
    const allNodes = [...namesOf(model).keys()];
    this.nodes = allNodes.length;
    this.kind = model.network?.kind ?? "unordered";
    const events = new Events<V>(this.nodes);
    const hosts = new Hosts(events, model.crashes);
    const monitors = new Monitors(model.properties ?? []);
    const effects = new Interner<readonly Effect<V>[]>();
    this.stepper = new Stepper(model.protocol, this.nodes, hosts.states, effects);
    const { states, disks } = hosts;
    const handlers = new HandlerCache(this.stepper, events, { states, disks, effects });
    this.handlers = handlers;
    this.events = events;
    this.hosts = hosts;
    this.rules = new StatePredicates(model, hosts);
    this.monitors = monitors;
    const { requests = [] } = model;
    this.budgets = new Budgets(
      model,
      requests.map(({ node, request }) => events.id({ kind: "request", node, request })),
    );
    this.steps = new Steps(model, { handlers, events, hosts, monitors });
    const { listeners } = model;
    this.listeners = {
      isListener: allNodes.map((node) => listeners?.includes(node) ?? false),
      forgotten: allNodes.map((node) => (listeners === undefined ? -1 : hosts.forgotten(node))),
    };
    this.core = core;
    this.locals = new LocalStates(core);
  }

  /** The index of the monitor state in a vector. */
  get monitorSlot(): number {
    return this.nodes;
  }

  /** The index of the budget in a vector. */
  get budgetSlot(): number {
    return this.nodes + 1;
  }

  /** The length of a vector. In a flat vector ({@link flatten}), the messages start at this index. */
  get base(): number {
    return this.nodes + 2;
  }

  get calls(): RecordedCalls<V> {
    const { stepper, monitors } = this;
    return {
      steps: stepper.recorded,
      outcomesOf: (step) => stepper.outcomesOf(step),
      observations: (property) => monitors.callsOf(property),
    };
  }

  get bytes(): number {
    const { events, hosts, monitors, steps } = this;
    return [events, hosts, monitors, steps].reduce((sum, { bytes }) => sum + bytes, 0);
  }
}

export interface Lookups {
  step(host: number, event: number): void;
  transition(monitorState: number, label: number): void;
}

/** The start step of each node, and the monitor state and the budget after these steps. */
export interface Beginning {
  readonly results: readonly StepResult[];
  readonly monitorState: number;
  readonly budget: number;
  readonly sometimesBits: number;
  readonly broken: Broken | null;
  /** The crashes during first starts that may be added, each with its result. */
  readonly next: readonly { readonly crash: StartCrash; readonly result: StepResult }[];
}

/**
 * Starts all nodes in order of their ids.
 * @param crashes the starts that are cut short.
 * @throws RangeError if that violates the model's `within`.
 */
export function startNodes<V extends ProtocolTypes>(
  model: Model<V>,
  { budgets, events, hosts, listeners, monitors, nodes, steps }: SearchTables<V>,
  step: (host: number, start: number) => readonly StepResult[],
  crashes: readonly StartCrash[] = [],
): Beginning {
  const disk = hosts.disks.id(null);
  const down = Array.from({ length: nodes }, (_, node) =>
    hosts.id({ node, isUp: false, state: -1, disk, timers: [] }),
  );
  let [monitorState, sometimesBits] = [monitors.initial(), 0];
  let broken = brokenInitially(model.properties);
  const startOf = (node: number) =>
    [down[node]!, events.id({ kind: "restart", node, disk: "kept" })] as const;
  const resultOf = ({ node, startEffects }: StartCrash): StepResult =>
    steps.interruptedStart(...startOf(node), startEffects);
  const results = down.map((_, node) => {
    const crash = crashes.find((one) => one.node === node);
    const result = crash === undefined ? step(...startOf(node))[0]! : resultOf(crash);
    if ((result.flags & isOutside) !== 0) throw initialStateOutsideError(model.within!.name);
    monitorState = monitors.after(monitorState, result.label);
    broken ??= monitors.broken;
    sometimesBits |= result.sometimesBits;
    return result;
  });
  const next = nextStartCrashes(model, crashes, (node) => steps.effectsOfStart(...startOf(node)))
    .filter(({ node }) => !listeners.isListener[node]!)
    .map((crash) => ({ crash, result: resultOf(crash) }));
  const budget = budgets.atStart(crashes, next.length > 0);
  return { results, monitorState, budget, sometimesBits, broken, next };
}

/** The ids of the parts of a state. */
export interface EncodedState {
  readonly hosts: readonly number[];
  readonly messages: readonly number[];
  readonly monitorState: number;
  readonly budget: number;
}

export function encode<V extends ProtocolTypes>(
  { hosts, events, monitors, budgets }: SearchTables<V>,
  system: SystemState<V>,
): EncodedState {
  return {
    hosts: system.nodes.map(({ isUp, state, disk, timers }, node) =>
      hosts.id({ node, isUp, state: isUp ? hosts.states.id(state) : -1, disk: hosts.disks.id(disk), timers }),
    ),
    messages: system.inFlight.map(({ from, to, message }) =>
      events.id({ kind: "message", node: to, from, message }),
    ),
    monitorState: monitors.id(system.memories),
    budget: budgets.leftIn(system),
  };
}

/** Decodes a flat vector ({@link flatten}) into plain data. */
export function decode<V extends ProtocolTypes>(tables: SearchTables<V>, vector: Int32Array): SystemState<V> {
  const { events, hosts, budgets, monitors, nodes, monitorSlot, budgetSlot, base, kind } = tables;
  const budget = vector[budgetSlot]!;
  const awaited = budgets.awaited(budget);
  const startCrashes = budgets.startCrashes(budget);
  const inFlight = [...vector.subarray(base)].map((id) => {
    const event = events.value(id);
    if (event.kind !== "message") throw new Error("Only messages are in flight.");
    return { from: event.from, to: event.node, message: event.message };
  });
  return {
    nodes: [...vector.subarray(0, nodes)].map((host) => hosts.view(host)),
    inFlight: kind === "fifo" ? inFlight : sortedByData(inFlight),
    requestsLeft: budgets.requestsLeft(budget),
    ...(awaited && { awaited }),
    faultsLeft: budgets.faults(budget),
    memories: monitors.memories(vector[monitorSlot]!),
    ...(startCrashes && { startCrashes }),
  };
}

const sortedByData = <V extends ProtocolTypes>(messages: readonly Envelope<V>[]): readonly Envelope<V>[] =>
  messages
    .map((message) => ({ message, text: dataKey(message) }))
    .sort((a, b) => (a.text < b.text ? -1 : 1))
    .map(({ message }) => message);

/**
 * Converts a vector to its flat form, which has hosts in place of local states and ends with all messages in flight.
 * These are sorted by id or, on a FIFO network, by link and then in sending order.
 */
export function flatten<V extends ProtocolTypes>(
  { core, locals, events, nodes, base, kind }: SearchTables<V>,
  vector: Int32Array,
): Int32Array {
  let length = base;
  for (let node = 0; node < nodes; node++) length += locals.messages(vector[node]!);
  const result = new Int32Array(length);
  for (let slot = nodes; slot < base; slot++) result[slot] = vector[slot]!;
  const order = kind === "fifo" ? events.link : null;
  let end = base;
  for (let node = 0; node < nodes; node++) {
    const at = locals.cellOf(vector[node]!);
    const { cells } = core;
    result[node] = cells[at + 1]!;
    for (let index = 0; index < cells[at]!; index++) {
      const message = cells[at + 2 + index]!;
      const rank = order === null ? message : order[message]!;
      let position = end++;
      for (; position > base; position--) {
        const before = result[position - 1]!;
        if ((order === null ? before : order[before]!) <= rank) break;
        result[position] = before;
      }
      result[position] = message;
    }
  }
  return result;
}

/** The inverse of {@link flatten}. */
export function unflatten<V extends ProtocolTypes>(
  { locals, events, nodes, base }: SearchTables<V>,
  vector: Int32Array,
): Int32Array {
  const messages = vector.subarray(base);
  const result = vector.slice(0, base);
  for (let node = 0; node < nodes; node++) {
    result[node] = locals.id(
      vector[node]!,
      messages.filter((message) => events.node[message] === node),
    );
  }
  return result;
}

/** Access to the interned local states, which live in the core (../assembly/local-states.ts). */
class LocalStates {
  readonly #core: Core;
  /** The result of the dead-message analysis; null if all messages are kept. */
  live: LiveMessages | null = null;

  constructor(core: Core) {
    this.#core = core;
    core.calls.openLocals();
  }

  get size(): number {
    return this.#core.calls.localCount();
  }

  get removesDeadMessages(): boolean {
    return this.live !== null;
  }

  /** Enables the removal of dead messages. Call it before the first local state is interned. */
  removeDeadMessages(live: LiveMessages): void {
    const { bits, width } = live;
    this.#core.calls.removeDeadMessages(this.#core.allocatePermanent(bits), bits.length, width);
    this.live = live;
  }

  host(id: number): number {
    const at = this.cellOf(id);
    return this.#core.cells[at + 1]!;
  }

  /** The number of messages in flight to this local state. */
  messages(id: number): number {
    const at = this.cellOf(id);
    return this.#core.cells[at]!;
  }

  /** The host id, followed by the message ids. */
  whole(id: number): Int32Array {
    const length = this.messages(id) + 1;
    return this.#core.read(this.cellOf(id) + 1, length, new Int32Array(length));
  }

  /**
   * Interns a host with its messages, which must be sorted.
   * @param keepsDead whether to keep dead messages.
   */
  id(host: number, messages: ArrayLike<number>, keepsDead = false): number {
    const { calls } = this.#core;
    this.#core.write(messages, messages.length, (calls.beginLocal(messages.length) >>> 2) + 1);
    return calls.endLocal(host, messages.length, keepsDead);
  }

  /** The index in the core's cells of the message count, which is followed by the host and the messages. */
  cellOf(id: number): number {
    return this.#core.calls.localAt(id) >>> 2;
  }
}
