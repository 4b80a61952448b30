import { type Vocabulary, mayCrash, type Model } from "../../../protocols/core/index.ts";
import type { Core, CoreImports } from "./core.ts";
import type { Parts } from "./parts.ts";
import { sinkOf, type NumberedStep, type Sink } from "./space.ts";
import { stepKind } from "./step-kind.ts";
import type { StepResult } from "./step-result.ts";

/** In the order of `Change` in ../assembly/tables.ts, which continues with `listenersOnly` and the answer of each node. */
const faults = ["crashes", "loss", "duplication"] as const;

/**
 * The TypeScript side of successor generation, which runs in the core (../assembly/successors.ts). This class serves
 * the core's cache misses, writing objects in the layout of ../assembly/tables.ts, and forwards the results to a sink.
 */
export class Successors<V extends Vocabulary> {
  readonly #core: Core;
  readonly #parts: Parts<V>;
  /** The addresses of interned lists of sent messages, and of their per-receiver groups. */
  readonly #sent = new Map<string, number>();
  readonly #parcels = new Map<string, number>();
  /** The core's buffers for a state and a successor, and the copy that is passed to the sink. */
  readonly #state: number;
  readonly #successor: number;
  readonly #vector: Int32Array;
  /** Receives the successors. */
  sink = sinkOf(() => undefined);
  /** Whether only faults can change the last expanded state. */
  isAtRest = false;

  /** @param seesMessages whether a predicate reads the messages in flight. */
  constructor(model: Model<V>, parts: Parts<V>, seesMessages: boolean) {
    const { core, kind, listeners, nodes } = parts;
    const { isListener } = listeners;
    const { timers = "any moment", crashes, network } = model;
    const mayLose = network !== undefined && network.kind !== "set" && (network.loss ?? 0) > 0;
    const flags = (list: readonly boolean[]): number => core.keep(list.map(Number));
    // In the field order of `Rules` in ../assembly/tables.ts.
    const all = [
      nodes,
      ...[kind === "fifo", kind === "set", timers === "any moment", timers === "when quiet"].map(Number),
      ...[crashes !== undefined, mayLose, skipsNoOps(model, seesMessages), isListener.includes(true)].map(
        Number,
      ),
      flags(isListener),
      flags(isListener.map((listens, node) => !listens && mayCrash(model, node))),
      core.keep(listeners.forgotten),
    ];
    this.#core = core;
    this.#parts = parts;
    this.#vector = new Int32Array(parts.base);
    this.#state = core.keep(this.#vector);
    this.#successor = core.keep(this.#vector);
    core.imports = { ...this.#answers(), ...this.#news() };
    core.calls.openTables(core.keep(all));
    core.calls.openProtocol(core.keep(this.#vector));
  }

  /** The step being computed, for error reports. */
  get current(): NumberedStep {
    const { asking, currentHow, currentWhat } = this.#core.calls;
    return asking.value < 0
      ? { how: currentHow.value, what: currentWhat.value }
      : { how: stepKind.deliver, what: asking.value };
  }

  set current({ how, what }: NumberedStep) {
    this.#core.calls.currentHow.value = how;
    this.#core.calls.currentWhat.value = what;
  }

  /** See `Space.expand`. */
  expand(vector: Int32Array, sink: Sink, isInTurn = false): void {
    const core = this.#core;
    this.sink = sink;
    core.write(vector, this.#vector.length, this.#state >>> 2);
    this.isAtRest = core.calls.tellSteps(this.#state, this.#successor, isInTurn) === 1;
    if (isInTurn) sink.known!(0, 0, core.calls.takeGenerated());
  }

  #answers(): CoreImports {
    const core = this.#core;
    const { budgets, events, hosts, nodes, observers, steps } = this.#parts;
    return {
      askStep: (host, event) => {
        const results = steps.of(host, event);
        this.#parts.onLookup?.step(host, event);
        return this.#outcomes(results);
      },
      askHost: (id) => {
        const [timers, restarts] = [this.#list(hosts.timers[id]!), this.#list(hosts.restarts[id]!)];
        return core.keep([hosts.node[id]!, Number(hosts.isUp[id]), timers, restarts, -1]);
      },
      askCrashed: (host) => hosts.crashed(host),
      askEvent: (id) => core.keep([events.node[id]!, events.link[id]!]),
      askBudget: (id) => {
        const left = faults.map((fault) => Number(budgets.faults(id)[fault] > 0));
        const changed = core.keep(new Int32Array(faults.length + 1 + nodes));
        return core.keep([id, ...left, Number(budgets.isListenersOnly[id]), 0, 0, changed]);
      },
      askBudgetAfter: (id, change) => {
        if (change < faults.length) return budgets.spend(id, faults[change]!);
        const node = change - faults.length - 1;
        return node < 0 ? budgets.listenersOnly(id) : budgets.answered(id, node);
      },
      askSubmissions: (id) =>
        this.#list(budgets.submissions(id).flatMap(({ event, after }) => [event, after])),
      askMemoryAfter: (memory, sight) => {
        this.#parts.onLookup?.transition(memory, sight);
        const after = observers.after(memory, sight);
        return observers.broken === null ? after : ~after;
      },
    };
  }

  #news(): CoreImports {
    const { budgets, observers } = this.#parts;
    const vector = this.#vector;
    return {
      tellState: (how, what) => {
        this.#core.read(this.#successor >>> 2, vector.length, vector);
        this.sink.offer(vector, vector.length, how, what);
      },
      tellStep: (how, what) => this.sink.known?.(how, what, 0),
      tellOutside: () => this.sink.outside(),
      tellSighted: (bits) => this.sink.sighted(bits),
      tellBroken: (memory, sight) => {
        observers.after(memory, sight);
        this.sink.broken(observers.broken!.property, observers.broken!.problem);
      },
      tellSubmitted: (budget) => void budgets.afterRequests.add(budget),
      refuseListener(node, sends) {
        const what = sends === 1 ? "sends a message" : "sets a timer";
        throw new RangeError(
          `Node ${node} is listed in model.listeners but ${what}; remove it from the list.`,
        );
      },
    };
  }

  /** Writes the outcomes as a linked list and returns its head. Each also points to the list of its crash variants. */
  #outcomes(results: readonly StepResult[]): number {
    return results.reduceRight((other, result) => {
      const cut = result.cuts.reduceRight((next, one) => this.#step(one, next, 0), 0);
      return this.#step(result, cut, other);
    }, 0);
  }

  #step({ host, sight, sent, flags, sightings }: StepResult, cut: number, other: number): number {
    return this.#core.keep([host, sight, this.#parcelsOf(sent), flags, sightings, cut, other]);
  }

  #parcelsOf(sent: readonly number[]): number {
    const all = sent.join(" ");
    const known = this.#sent.get(all);
    if (known !== undefined) return known;
    const { node } = this.#parts.events;
    const parcels = [...new Set(sent.map((message) => node[message]!))].map((receiver) => {
      const messages = sent.filter((message) => node[message] === receiver);
      const key = messages.join(" ");
      if (!this.#parcels.has(key)) this.#parcels.set(key, this.#core.keep([receiver, this.#list(messages)]));
      return this.#parcels.get(key)!;
    });
    const address = this.#list(parcels);
    this.#sent.set(all, address);
    return address;
  }

  #list(numbers: readonly number[]): number {
    return this.#core.keep([numbers.length, ...numbers]);
  }
}

/**
 * Whether the search may skip deliveries that change nothing. In a message set, such a delivery leads back to the same
 * state. On an unordered network, every step that is enabled without the message is also enabled with it. Skipping
 * therefore preserves everything that safety properties observe, but not predicates on `inFlight` or liveness.
 */
function skipsNoOps<V extends Vocabulary>(
  { network, timers, eventually = [] }: Model<V>,
  seesMessages: boolean,
): boolean {
  const { kind = "unordered" } = network ?? {};
  return (
    kind === "set" ||
    (kind === "unordered" && !seesMessages && eventually.length === 0 && timers !== "when quiet")
  );
}
