import type { ProtocolTypes } from "../../../protocols/core/index.ts";
import { checkpoint } from "../interruption.ts";
import { StepFault } from "../step-fault.ts";
import type { Asymmetry, RenamedResult } from "./asymmetry.ts";
import { PairMap } from "./collections.ts";
import type { Renaming } from "./renaming.ts";
import type { Lookups, SearchTables } from "./search-tables.ts";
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
    // Reversed, because pairs that come in the order of another map's slots would all collide.
    if (this.#known.get(b, a) >= 0) return;
    this.#known.add(b, a, 0);
    this.#pending.push([a, b]);
  }

  take(): readonly [number, number] | undefined {
    return this.#pending.pop();
  }
}

/**
 * Checks that renaming the nodes commutes with the steps and monitor transitions that a search has used.
 *
 * For a swap π of two adjacent nodes and a step from host h on event e, it checks that π(step(h, e)) = step(π(h),
 * π(e)). The image (π(h), π(e)) is then queued and checked in turn, which covers all permutations because adjacent
 * swaps generate them. Each distinct step is checked once, so the cost does not grow with the number of global states.
 */
export class StepSymmetry<V extends ProtocolTypes> implements Lookups {
  readonly #tables: SearchTables<V>;
  readonly #renaming: Renaming<V>;
  readonly #asymmetry: Asymmetry<V>;
  /** Pairs of host and event, and pairs of monitor state and label. */
  readonly #steps = new Worklist();
  readonly #transitions = new Worklist();
  /**
   * For each label, the monitor states in which it occurs. Each of them is checked against every entry of that label in
   * `#mirrors`.
   */
  readonly #memories: number[][] = [];
  readonly #mirrors: Map<string, MirroredLabels>[] = [];

  constructor(tables: SearchTables<V>, renaming: Renaming<V>, asymmetry: Asymmetry<V>) {
    this.#tables = tables;
    this.#renaming = renaming;
    this.#asymmetry = asymmetry;
  }

  get bytes(): number {
    return this.#steps.bytes + 2 * this.#transitions.bytes;
  }

  step(host: number, event: number): void {
    this.#steps.add(host, event);
  }

  transition(monitorState: number, label: number): void {
    this.#transitions.add(monitorState, label);
  }

  /** Checks one queued step or transition. Returns false if there is none. @throws SymmetryError */
  checkNext(): boolean {
    const step = this.#steps.take();
    const next = step ?? this.#transitions.take();
    if (step !== undefined) this.#checkStep(...step);
    else if (next !== undefined) this.#checkTransition(...next);
    return next !== undefined;
  }

  /**
   * A key for everything that a search can distinguish about an outcome in this monitor state, after the nth
   * permutation.
   */
  signature(result: StepResult, monitorState: number, nth: number): string {
    return `${keyOf(this.#renamed(result, nth))}; ${this.#monitorStateAfter(monitorState, result.label, nth)}`;
  }

  #checkStep(host: number, event: number): void {
    const results = this.#resultsOf(host, event);
    for (const swap of this.#renaming.swaps) {
      const image = [this.#renaming.host(host, swap), this.#renaming.event(event, swap)] as const;
      let mirrored: readonly StepResult[];
      try {
        mirrored = this.#resultsOf(...image);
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
   * The outcomes of a step, and the crashes within it. A crash between two sends distinguishes the receivers, so it is left out.
   * That is sound for the reduced search, in which sending more only adds runs, provided that the properties cannot tell it from
   * a crash after the next send. The exact search uses symmetry only if steps are atomic.
   */
  #resultsOf(host: number, event: number): readonly StepResult[] {
    const outcomes = this.#tables.steps.of(host, event);
    if (outcomes.every(({ crashVariants }) => crashVariants.length === 0)) return outcomes;
    const results = [...outcomes];
    for (const whole of outcomes) {
      for (const [index, cut] of whole.crashVariants.entries()) {
        const sentBefore = whole.crashVariants[index - 1]?.sent.length ?? 0;
        const later = whole.crashVariants[index + 1] ?? whole;
        const isBetweenSends = sentBefore < cut.sent.length && cut.sent.length < later.sent.length;
        if (!isBetweenSends || (later.flags & isOutside) !== 0) results.push(cut);
        else if (cut.label !== later.label)
          this.#addMirror({ swap: 0, own: [later.label], mirrored: [cut.label] });
      }
    }
    return results;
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
}

const outside = "outside";

const keyOf = (result: RenamedResult | null): string =>
  result === null
    ? outside
    : `${result.host}; ${result.sent.join()}; ${result.sometimesBits}; ${result.isAnswer}`;

const isSameSet = <T>(a: readonly T[], b: readonly T[]): boolean =>
  a.every((item) => b.includes(item)) && b.every((item) => a.includes(item));
