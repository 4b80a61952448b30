import type { ProtocolTypes, SystemState } from "../../../protocols/core/index.ts";
import type { GuardedModel } from "../guards.ts";
import { checkpoint } from "../interruption.ts";
import { StepFault, SymmetryError } from "../step-fault.ts";
import { Asymmetry, type RenamedResult } from "./asymmetry.ts";
import { PairMap, VectorTable } from "./collections.ts";
import type { Orbits } from "./orbits.ts";
import type { Lookups, SearchTables } from "./search-tables.ts";
import type { ProtocolSpace } from "./protocol-space.ts";
import type { Renaming } from "./renaming.ts";
import { isAnswer, isOutside, isUnchanged, type StepResult } from "./step-result.ts";

/** The labels of those outcomes of a step that share a result, and the corresponding labels after a swap of two nodes. */
interface MirroredLabels {
  readonly swap: number;
  readonly own: readonly number[];
  readonly mirrored: readonly number[];
}

/** A set of pairs of ids, with a queue of those that have not been checked. */
class Worklist {
  readonly #known = new PairMap();
  readonly #pending: (readonly [number, number])[] = [];

  get bytes(): number {
    return this.#known.bytes;
  }

  add(a: number, b: number): void {
    if (this.#known.get(a, b) >= 0) return;
    this.#known.add(a, b, 0);
    this.#pending.push([a, b]);
  }

  take(): readonly [number, number] | undefined {
    return this.#pending.pop();
  }
}

/**
 * Checks the premise of `symmetry` exhaustively: renaming the nodes must commute with every step of a node, with every
 * monitor transition, and with the invariants and the constraint.
 *
 * For a swap π of two adjacent nodes and a step from host h on event e, it checks that π(step(h, e)) = step(π(h),
 * π(e)). The image (π(h), π(e)) is then queued and checked in turn, which covers all permutations because adjacent
 * swaps generate them. Each distinct step is checked once, so the cost does not grow with the number of global states.
 *
 * Invariant: when `expanded` returns, every step and monitor transition of that state has been checked.
 */
export class SymmetryCheck<V extends ProtocolTypes> implements Lookups {
  readonly #space: ProtocolSpace<V>;
  readonly #tables: SearchTables<V>;
  readonly #renaming: Renaming<V>;
  readonly #orbits: Orbits<V>;
  readonly #asymmetry: Asymmetry<V>;
  readonly #hasRules: boolean;
  /** Pairs of host and event, and pairs of monitor state and label. */
  readonly #steps = new Worklist();
  readonly #transitions = new Worklist();
  /**
   * For each label, the monitor states in which it occurs. Each of them is checked against every entry of that label in
   * `#mirrors`.
   */
  readonly #memories: number[][] = [];
  readonly #mirrors: Map<string, MirroredLabels>[] = [];
  /** The combinations of hosts for which the invariants and the constraint are known to be symmetric. */
  readonly #hosts = new VectorTable();
  readonly #areHostsChecked: boolean[] = [];
  /**
   * Whether some message is dead at a host while its image under a swap is live. The search must then restart and keep all
   * messages.
   */
  dropsLiveMessages: boolean | undefined;

  constructor(model: GuardedModel<V>, space: ProtocolSpace<V>, renaming: Renaming<V>, orbits: Orbits<V>) {
    this.#space = space;
    this.#tables = space.tables;
    this.#renaming = renaming;
    this.#orbits = orbits;
    this.#asymmetry = new Asymmetry(model, space.tables, renaming);
    this.#hasRules = space.tables.rules.hasInvariants || model.constraint !== undefined;
    space.tables.onLookup = this;
  }

  get bytes(): number {
    return this.#steps.bytes + 2 * this.#transitions.bytes + this.#hosts.bytes;
  }

  step(host: number, event: number): void {
    this.#steps.add(host, event);
  }

  transition(monitorState: number, label: number): void {
    this.#transitions.add(monitorState, label);
  }

  /** Checks a state that has just been expanded, and the steps that first occurred in it. @throws SymmetryError */
  expanded(vector: Int32Array): void {
    this.dropsLiveMessages ??= !this.#areDeadMessagesSymmetric();
    // The core never looks up the empty label, so queue it here: the image of a step with that label may have a non-empty one.
    this.transition(vector[this.#tables.monitorSlot]!, 0);
    for (let next; (next = this.#steps.take());) this.#checkStep(...next);
    for (let next; (next = this.#transitions.take());) this.#checkTransition(...next);
    this.requireSameAnswers(vector);
  }

  /** Evaluates the invariants and the constraint in every permutation of a state. @throws SymmetryError if they differ. */
  requireSameAnswers(vector: Int32Array): void {
    if (!this.#hasRules) return;
    const id = this.#hosts.id(this.#space.hostsOf(vector));
    if (this.#areHostsChecked[id] === true) return;
    const hosts = this.#space.hostsOf(vector).slice();
    const image = hosts.slice();
    let isDecoded = false;
    let own: ReturnType<SearchTables<V>["rules"]["firstFalse"]> = null;
    for (const [nth, targets] of this.#renaming.permutations.entries()) {
      checkpoint();
      for (const [node, host] of hosts.entries()) image[targets[node]!] = this.#renaming.host(host, nth);
      const decode = (): SystemState<V> => {
        isDecoded = true;
        const permuted = new Int32Array(this.#tables.base);
        this.#orbits.permute(vector, nth, permuted);
        return this.#space.view(permuted);
      };
      const found = this.#tables.rules.firstFalse(image, decode);
      if (nth === 0) own = found;
      // Any two false invariants count as the same result, since invariants may be symmetric only as a set, such as one per node.
      else if (found !== own && !(isInvariant(found) && isInvariant(own)))
        throw this.#asymmetry.ofState([own, found].find(isInvariant)?.name, hosts, image);
    }
    this.#areHostsChecked[id] = !isDecoded;
  }

  /**
   * A key for everything that a search can distinguish about an outcome in this monitor state, after the nth
   * permutation.
   */
  signature(result: StepResult, monitorState: number, nth: number): string {
    return `${keyOf(this.#renamed(result, nth))}; ${this.#monitorStateAfter(monitorState, result.label, nth)}`;
  }

  #checkStep(host: number, event: number): void {
    const results = this.#tables.steps.of(host, event);
    for (const swap of this.#renaming.swaps) {
      const image = [this.#renaming.host(host, swap), this.#renaming.event(event, swap)] as const;
      let mirrored: readonly StepResult[];
      try {
        mirrored = this.#tables.steps.of(...image);
      } catch (error) {
        throw error instanceof StepFault ? this.#asymmetry.ofFault(swap, host, event, error) : error;
      }
      const expected = results.map((result) => keyOf(this.#renamed(result, swap)));
      const actual = mirrored.map((result) => keyOf(this.#renamed(result, 0)));
      if (!isSameSet(expected, actual)) {
        const own = results.find((_, at) => !actual.includes(expected[at]!)) ?? results[0]!;
        const other = mirrored.find((_, at) => !expected.includes(actual[at]!)) ?? mirrored[0]!;
        const renamed = [this.#renamed(own, 0), this.#renamed(own, swap), this.#renamed(other, 0)] as const;
        throw this.#asymmetry.ofStep(swap, host, event, renamed);
      }
      this.step(...image);
      for (const key of new Set(expected)) {
        if (key === outside) continue;
        const labelsOf = (all: readonly StepResult[], keys: readonly string[]): readonly number[] =>
          all.filter((_, at) => keys[at] === key).map(({ label }) => label);
        this.#addMirror({ swap, own: labelsOf(results, expected), mirrored: labelsOf(mirrored, actual) });
      }
    }
  }

  /**
   * The result of a step after the nth permutation; null if the step is not taken because it leaves `within`. The messages are
   * sorted, because their order matters only to the properties, which are checked separately.
   */
  #renamed({ host, sent, flags, sometimesBits }: StepResult, nth: number): RenamedResult | null {
    if ((flags & (isOutside | isUnchanged)) === isOutside) return null;
    const messages = nth === 0 ? sent : sent.map((message) => this.#renaming.event(message, nth));
    return {
      host: nth === 0 ? host : this.#renaming.host(host, nth),
      sent: (this.#tables.kind === "set" ? [...new Set(messages)] : messages).toSorted((a, b) => a - b),
      sometimesBits,
      isAnswer: (flags & isAnswer) !== 0,
    };
  }

  #addMirror(mirror: MirroredLabels): void {
    const { swap, own, mirrored } = mirror;
    const label = Math.max(...own);
    if (label === 0 && Math.max(...mirrored) === 0) return;
    const known = (this.#mirrors[label] ??= new Map());
    const key = `${swap}; ${own.join()}; ${mirrored.join()}`;
    if (known.has(key)) return;
    known.set(key, mirror);
    for (const monitorState of this.#memories[label] ?? []) this.#checkMirror(monitorState, mirror);
  }

  #checkTransition(monitorState: number, label: number): void {
    checkpoint();
    (this.#memories[label] ??= []).push(monitorState);
    for (const mirror of this.#mirrors[label]?.values() ?? []) this.#checkMirror(monitorState, mirror);
    if (label !== 0) return;
    for (const swap of this.#renaming.swaps)
      this.transition(this.#renaming.monitorState(monitorState, swap), 0);
  }

  #checkMirror(monitorState: number, { swap, own, mirrored }: MirroredLabels): void {
    const image = this.#renaming.monitorState(monitorState, swap);
    const expected = own.map((label) => this.#monitorStateAfter(monitorState, label, swap));
    const actual = mirrored.map((label) => this.#monitorStateAfter(image, label, 0));
    if (!isSameSet(expected, actual)) {
      const ownLabel = own.find((_, at) => !actual.includes(expected[at]!)) ?? own[0]!;
      const otherLabel = mirrored.find((_, at) => !expected.includes(actual[at]!)) ?? mirrored[0]!;
      throw this.#asymmetry.ofProperty(swap, monitorState, ownLabel, otherLabel);
    }
    for (const label of mirrored) this.transition(image, label);
  }

  /** The monitor state after a step and the nth permutation; -1 after a violation, since no run continues from there. */
  #monitorStateAfter(monitorState: number, label: number, nth: number): number {
    const { monitors } = this.#tables;
    const next = monitors.after(monitorState, label);
    if (monitors.broken !== null) return -1;
    return nth === 0 ? next : this.#renaming.monitorState(next, nth);
  }

  /**
   * Whether every live message stays live under each swap. The dead-message analysis also follows steps that no run takes, so an
   * asymmetry here only disables that reduction and is no reason to reject the model.
   */
  #areDeadMessagesSymmetric(): boolean {
    const { locals, hosts, events } = this.#tables;
    const { live } = locals;
    const renaming = this.#renaming;
    if (live === null) return true;
    try {
      return live.every(
        (host, message) =>
          hosts.node[host] !== events.node[message] ||
          renaming.swaps.every((swap) =>
            live.isAlive(renaming.host(host, swap), renaming.event(message, swap)),
          ),
      );
    } catch (error) {
      if (error instanceof SymmetryError) return false;
      throw error;
    }
  }
}

const outside = "outside";

const keyOf = (result: RenamedResult | null): string =>
  result === null
    ? outside
    : `${result.host}; ${result.sent.join()}; ${result.sometimesBits}; ${result.isAnswer}`;

const isSameSet = <T>(a: readonly T[], b: readonly T[]): boolean =>
  a.every((item) => b.includes(item)) && b.every((item) => a.includes(item));

const isInvariant = <T>(rule: T | "constraint" | null): rule is T => rule !== null && rule !== "constraint";
