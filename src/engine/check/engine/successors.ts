import { type ProtocolTypes, mayCrash, type Model } from "../../../protocols/core/index.ts";
import { ListenerError } from "../step-fault.ts";
import type { Core, CoreImports } from "./core.ts";
import type { SearchTables } from "./search-tables.ts";
import { successorSink, type NumberedStep, type Sink } from "./space.ts";
import { stepKind } from "./step-kind.ts";
import type { StepResult } from "./step-result.ts";

/** In the order of `Change` in ../assembly/tables.ts, which continues with `listenersOnly` and the answer of each node. */
const faults = ["crashes", "loss", "duplication"] as const;

/**
 * The TypeScript side of successor generation, which runs in the core (../assembly/successors.ts). This class serves
 * the core's cache misses, writing objects in the layout of ../assembly/tables.ts, and forwards the results to a sink.
 */
export class Successors<V extends ProtocolTypes> {
  readonly #core: Core;
  readonly #tables: SearchTables<V>;
  /** The addresses of interned lists of sent messages, and of their per-receiver groups. */
  readonly #sent = new Map<string, number>();
  readonly #groups = new Map<string, number>();
  /** The core's buffers for a state and a successor, and the copy that is passed to the sink. */
  readonly #state: number;
  readonly #successor: number;
  readonly #vector: Int32Array;
  /** Receives the successors. */
  sink = successorSink(() => undefined);
  /** Whether only faults can change the last expanded state. */
  isQuiescent = false;

  /** @param seesMessages whether a predicate reads the messages in flight. */
  constructor(model: Model<V>, tables: SearchTables<V>, seesMessages: boolean) {
    const { core, kind, listeners, nodes } = tables;
    const { isListener } = listeners;
    const { timers = "any moment", crashes, network } = model;
    const mayLose = network !== undefined && network.kind !== "set" && (network.loss ?? 0) > 0;
    const flags = (list: readonly boolean[]): number => core.allocatePermanent(list.map(Number));
    // In the field order of `Rules` in ../assembly/tables.ts.
    const all = [
      nodes,
      ...[kind === "fifo", kind === "set", timers === "any moment", timers === "when quiet"].map(Number),
      ...[crashes !== undefined, mayLose, skipsNoOps(model, seesMessages), isListener.includes(true)].map(
        Number,
      ),
      flags(isListener),
      flags(isListener.map((listens, node) => !listens && mayCrash(model, node))),
      core.allocatePermanent(listeners.forgotten),
    ];
    this.#core = core;
    this.#tables = tables;
    this.#vector = new Int32Array(tables.base);
    this.#state = core.allocatePermanent(this.#vector);
    this.#successor = core.allocatePermanent(this.#vector);
    core.imports = { ...this.#fetchCallbacks(), ...this.#resultCallbacks() };
    core.calls.openTables(core.allocatePermanent(all));
    core.calls.openProtocol(core.allocatePermanent(this.#vector));
  }

  /** The step being computed, for error reports. */
  get current(): NumberedStep {
    const { currentMessage, currentActionCode, currentActionId } = this.#core.calls;
    return currentMessage.value < 0
      ? { actionCode: currentActionCode.value, actionId: currentActionId.value }
      : { actionCode: stepKind.deliver, actionId: currentMessage.value };
  }

  set current({ actionCode, actionId }: NumberedStep) {
    this.#core.calls.currentActionCode.value = actionCode;
    this.#core.calls.currentActionId.value = actionId;
  }

  /** See `Space.expand`. */
  expand(vector: Int32Array, sink: Sink, isDequeued = false): void {
    const core = this.#core;
    this.sink = sink;
    core.write(vector, this.#vector.length, this.#state >>> 2);
    this.isQuiescent = core.calls.reportSuccessors(this.#state, this.#successor, isDequeued) === 1;
    if (isDequeued) sink.known!(0, 0, core.calls.takeGenerated());
  }

  #fetchCallbacks(): CoreImports {
    const core = this.#core;
    const { budgets, events, hosts, nodes, monitors, steps } = this.#tables;
    return {
      fetchStep: (host, event) => {
        const results = steps.of(host, event);
        this.#tables.onLookup?.step(host, event);
        return this.#outcomes(results);
      },
      fetchHost: (id) => {
        const [timers, restarts] = [this.#list(hosts.timers[id]!), this.#list(hosts.restarts[id]!)];
        return core.allocatePermanent([hosts.node[id]!, Number(hosts.isUp[id]), timers, restarts, -1]);
      },
      fetchCrashed: (host) => hosts.crashed(host),
      fetchEvent: (id) => core.allocatePermanent([events.node[id]!, events.link[id]!]),
      fetchBudget: (id) => {
        const left = faults.map((fault) => Number(budgets.faults(id)[fault] > 0));
        const changed = core.allocatePermanent(new Int32Array(faults.length + 1 + nodes));
        return core.allocatePermanent([id, ...left, Number(budgets.isListenersOnly[id]), 0, 0, changed]);
      },
      fetchBudgetAfter: (id, change) => {
        if (change < faults.length) return budgets.spend(id, faults[change]!);
        const node = change - faults.length - 1;
        return node < 0 ? budgets.listenersOnly(id) : budgets.answered(id, node);
      },
      fetchSubmissions: (id) =>
        this.#list(budgets.submissions(id).flatMap(({ event, after }) => [event, after])),
      fetchMonitorAfter: (monitorState, label) => {
        this.#tables.onLookup?.transition(monitorState, label);
        const after = monitors.after(monitorState, label);
        return monitors.broken === null ? after : ~after;
      },
    };
  }

  #resultCallbacks(): CoreImports {
    const { budgets, monitors } = this.#tables;
    const vector = this.#vector;
    return {
      onSuccessor: (actionCode, actionId) => {
        this.#core.read(this.#successor >>> 2, vector.length, vector);
        this.sink.offer(vector, vector.length, actionCode, actionId);
      },
      onStep: (actionCode, actionId) => this.sink.known?.(actionCode, actionId, 0),
      onOutside: () => this.sink.outside(),
      onSatisfied: (bits) => this.sink.satisfied(bits),
      onViolation: (monitorState, label) => {
        monitors.after(monitorState, label);
        this.sink.broken(monitors.broken!.property, monitors.broken!.problem);
      },
      onSubmitted: (budget) => void budgets.afterRequests.add(budget),
      refuseListener(node, sends) {
        throw new ListenerError(node, sends === 1 ? "sends a message" : "sets a timer");
      },
    };
  }

  /** Writes the outcomes as a linked list and returns its head. Each also points to the list of its crash variants. */
  #outcomes(results: readonly StepResult[]): number {
    return results.reduceRight((other, result) => {
      const crashVariant = result.crashVariants.reduceRight((next, one) => this.#step(one, next, 0), 0);
      return this.#step(result, crashVariant, other);
    }, 0);
  }

  #step(
    { host, label, sent, flags, sometimesBits }: StepResult,
    crashVariant: number,
    other: number,
  ): number {
    return this.#core.allocatePermanent([
      host,
      label,
      this.#groupByReceiver(sent),
      flags,
      sometimesBits,
      crashVariant,
      other,
    ]);
  }

  #groupByReceiver(sent: readonly number[]): number {
    const all = sent.join(" ");
    const known = this.#sent.get(all);
    if (known !== undefined) return known;
    const { node } = this.#tables.events;
    const groups = [...new Set(sent.map((message) => node[message]!))].map((receiver) => {
      const messages = sent.filter((message) => node[message] === receiver);
      const key = messages.join(" ");
      if (!this.#groups.has(key))
        this.#groups.set(key, this.#core.allocatePermanent([receiver, this.#list(messages)]));
      return this.#groups.get(key)!;
    });
    const address = this.#list(groups);
    this.#sent.set(all, address);
    return address;
  }

  #list(numbers: readonly number[]): number {
    return this.#core.allocatePermanent([numbers.length, ...numbers]);
  }
}

/**
 * Whether the search may skip deliveries that change nothing. In a message set, such a delivery leads back to the same
 * state. On an unordered network, every step that is enabled without the message is also enabled with it. Skipping
 * therefore preserves everything that safety properties observe, but not predicates on `inFlight` or liveness.
 */
function skipsNoOps<V extends ProtocolTypes>(
  { network, timers, eventually = [] }: Model<V>,
  seesMessages: boolean,
): boolean {
  const { kind = "unordered" } = network ?? {};
  return (
    kind === "set" ||
    (kind === "unordered" && !seesMessages && eventually.length === 0 && timers !== "when quiet")
  );
}
