import { type ProtocolTypes, faultsOf, type Model } from "../../../protocols/core/index.ts";
import { flatten, unflatten } from "../engine/search-tables.ts";
import { ProtocolSpace } from "../engine/protocol-space.ts";
import type { Sink } from "../engine/space.ts";
import { isStartCrashCode, outcomeStride, stepKind } from "../engine/step-kind.ts";
import { isAnswer, isSilent, isUnchanged } from "../engine/step-result.ts";
import { IntList, VectorTable } from "../engine/collections.ts";
import { FairSteps } from "./fair-steps.ts";
import { RelativeStates } from "./relative-states.ts";

export interface Edges {
  /** The edges of state `s` are those from `starts[s]` to `starts[s + 1]`. */
  readonly starts: Int32Array;
  readonly targets: Int32Array;
  readonly steps: Int32Array;
  /** For each edge, the amount by which the smallest counter increases. */
  readonly rises: Int32Array;
}

/** The explicit state graph of a model, with all its edges, built in breadth-first order. */
export class StateGraph<V extends ProtocolTypes> implements Sink {
  readonly space: ProtocolSpace<V>;
  readonly steps: FairSteps<V>;
  /** Null if the model has no `counters`. */
  readonly relative: RelativeStates<V> | null;
  readonly #table = new VectorTable();
  readonly #starts = new IntList();
  readonly #targets = new IntList();
  readonly #stepIds = new IntList();
  /** For each edge, by how much the counters of its target have been lowered. */
  readonly #rises = new IntList();
  /**
   * For each state, the state from which it was first found, or -1 for the initial state. `#arrivals` holds the edge that was
   * taken.
   */
  readonly #parents = new IntList();
  readonly #arrivals = new IntList();
  /** For each state, a bit mask of {@link isCut}, {@link isBusy} and {@link isOutsideConstraint}. */
  readonly #flags = new IntList();
  /** The state being expanded. */
  #vector: Int32Array = new Int32Array(0);
  #flag = 0;
  /** The messages whose delivery changes something in the state being expanded. */
  readonly #changing = new Set<number>();
  readonly #duplicatesForEver: boolean;
  /** By how much the counters of the initial state have been lowered. */
  initialOffset = 0;
  /** Whether any state has been normalised. If not, the graph does not rely on `counters`. */
  isNormalised = false;

  constructor(model: Model<V>) {
    const { counters } = model;
    this.#duplicatesForEver = faultsOf(model).duplication === Infinity;
    this.space = new ProtocolSpace(model, true);
    this.relative = counters === undefined ? null : new RelativeStates(this.space.tables, counters);
    this.steps = new FairSteps(model, this.space.tables);
    this.space.begin(this);
  }

  /** The number of states that have been found. */
  get size(): number {
    return this.#table.size;
  }

  get bytes(): number {
    const ofEdges = this.#targets.bytes + this.#stepIds.bytes + this.#rises.bytes;
    return (
      this.space.bytes + this.space.core.calls.bytes() + this.#table.bytes + 4 * this.#starts.bytes + ofEdges
    );
  }

  /** The distance of the last state from the initial state. */
  get depth(): number {
    let depth = 0;
    for (let at = this.size - 1; at > 0; at = this.parent(at)) depth++;
    return depth;
  }

  /** Expands up to `states` more states, stopping once `until` have been found. Returns whether any are left to expand. */
  advance(states: number, until = Infinity): boolean {
    for (let count = 0; count < states && this.size < until && this.#starts.length < this.size; count++) {
      this.#expand(this.#starts.length);
    }
    return this.#starts.length < this.size;
  }

  /** The host of each node in a state. The array is reused by the next call. */
  hosts(state: number): Int32Array {
    return this.space.hostsOf(this.#table.get(state));
  }

  /** The flat vector of a state. */
  vector(state: number): Int32Array {
    return flatten(this.space.tables, this.#table.get(state));
  }

  /** The number of expanded states, which come first. The edges of the others are unknown. */
  get expanded(): number {
    return this.#flags.length;
  }

  /** Whether `within` or the `constraint` cuts off a run in this expanded state. */
  isCut(state: number): boolean {
    return (this.#flags.cells[state]! & (isCut | isOutsideConstraint)) !== 0;
  }

  /** Whether a message is in flight or, in a message set, whether some delivery would change the state. */
  isBusy(state: number): boolean {
    return (this.#flags.cells[state]! & isBusy) !== 0;
  }

  /** Whether this expanded state is outside the `constraint` of the model, so that no run continues from it. */
  isOutsideConstraint(state: number): boolean {
    return (this.#flags.cells[state]! & isOutsideConstraint) !== 0;
  }

  edges(): Edges {
    const starts = new Int32Array(this.size + 1).fill(this.#targets.length);
    starts.set(this.#starts.cells.subarray(0, this.#starts.length));
    const [targets, steps, rises] = [this.#targets.cells, this.#stepIds.cells, this.#rises.cells];
    return { starts, targets, steps, rises };
  }

  /** Whether an edge is a crash during a first start. Its target does not follow its source in a run, but takes its place. */
  replacesStart(edge: number): boolean {
    return isStartCrashCode(this.steps.get(this.#stepIds.cells[edge]!).actionCode);
  }

  /** The state before this one on a shortest run; -1 for the initial state. */
  parent(state: number): number {
    return this.#parents.cells[state]!;
  }

  /** The edges of a shortest run to the state. */
  runTo(state: number): readonly number[] {
    const edges: number[] = [];
    for (let at = state; this.parent(at) >= 0; at = this.parent(at)) edges.push(this.#arrivals.cells[at]!);
    return edges.reverse();
  }

  offer(vector: Int32Array, _length: number, actionCode: number, actionId: number): void {
    this.#arrive(vector, actionCode, actionId);
    // A crash in the middle of a delivery changes the state even if the whole delivery does not.
    if (actionCode === stepKind.deliver && this.space.tables.kind === "set") this.#changing.add(actionId);
  }

  outside(): void {
    const { actionCode, actionId } = this.space.current;
    if (this.space.isOutsideConstraint) return;
    this.#flag |= isCut;
    if (actionCode === stepKind.deliver) this.#changing.add(actionId);
  }

  broken(): void {}
  satisfied(): void {}

  #expand(state: number): void {
    const { kind, locals, nodes } = this.space.tables;
    const vector = (this.#vector = this.#table.get(state));
    this.#flag = 0;
    if (this.#changing.size > 0) this.#changing.clear();
    this.#starts.push(this.#targets.length);
    this.space.expand(vector, vector.length, this);
    const isSet = kind === "set";
    const hasMessages = (local: number, slot: number): boolean => slot < nodes && locals.messages(local) > 0;
    if (isSet ? this.#changing.size > 0 : vector.some(hasMessages)) this.#flag |= isBusy;
    if (this.space.isOutsideConstraint) this.#flag |= isOutsideConstraint;
    else if (isSet) this.#addNoOps(this.space.started(vector));
    else if (this.#duplicatesForEver) this.#addNoOpDuplicates(this.space.started(vector));
    this.#flags.push(this.#flag);
  }

  #arrive(vector: Int32Array, actionCode: number, actionId: number): void {
    const [normalised, rise] = this.relative === null ? [vector, 0] : this.#normalised(vector, this.relative);
    const before = this.size;
    const target = this.#table.id(normalised);
    if (target === before) {
      this.#parents.push(this.#starts.length - 1);
      this.#arrivals.push(this.#targets.length);
    }
    this.isNormalised ||= rise !== 0;
    // The initial state has no incoming edge.
    if (before === 0) {
      this.initialOffset = rise;
      return;
    }
    this.#targets.push(target);
    this.#stepIds.push(this.steps.id(actionCode, actionId, this.#vector));
    this.#rises.push(rise);
  }

  #normalised(vector: Int32Array, relative: RelativeStates<V>): readonly [vector: Int32Array, rise: number] {
    const whole = flatten(this.space.tables, vector);
    const rise = relative.lower(whole);
    return [rise === 0 ? vector : unflatten(this.space.tables, whole), rise];
  }

  /** In a message set, the search skips no-op deliveries. Fairness needs them, so they are added as self-loops. */
  #addNoOps(vector: Int32Array): void {
    const { base, events, hosts } = this.space.tables;
    const whole = flatten(this.space.tables, vector);
    for (const message of whole.subarray(base)) {
      const isUp = hosts.isUp[whole[events.node[message]!]!]!;
      if (isUp && !this.#changing.has(message)) this.#arrive(vector, stepKind.deliver, message);
    }
  }

  /**
   * The search skips a duplicate that changes no state. It can still reset a timer, which matters to fairness, so it is
   * added as a self-loop.
   */
  #addNoOpDuplicates(vector: Int32Array): void {
    const { base, events, hosts, kind, monitorSlot, budgetSlot, budgets, monitors, steps } =
      this.space.tables;
    const whole = flatten(this.space.tables, vector);
    const [memory, budget] = [whole[monitorSlot]!, whole[budgetSlot]!];
    const queueOf = (at: number): number => (kind === "fifo" ? events.link[whole[at]!]! : whole[at]!);
    for (let at = base; at < whole.length; at++) {
      const message = whole[at]!;
      const node = events.node[message]!;
      if (!hosts.isUp[whole[node]!]! || (at > base && queueOf(at - 1) === queueOf(at))) continue;
      for (const [outcome, { flags, label }] of steps.of(whole[node]!, message).entries()) {
        const isLoop =
          (flags & (isUnchanged | isSilent)) === isUnchanged &&
          monitors.after(memory, label) === memory &&
          ((flags & isAnswer) === 0 || budgets.answered(budget, node) === budget);
        if (isLoop) this.#arrive(vector, stepKind.duplicate + outcome * outcomeStride, message);
      }
    }
  }
}

const isCut = 1;
const isBusy = 2;
const isOutsideConstraint = 4;
