import type { ScriptAction, Vocabulary, Symmetry } from "../../../protocols/core/index.ts";
import type { GuardedModel } from "../guards.ts";
import { uninterrupted } from "../interruption.ts";
import { SymmetryError, StepFault } from "../step-fault.ts";
import { cutShort, nextOutcome, outcomeOf, stepKind } from "./step-kind.ts";
import type { ProtocolSpace } from "./protocol-space.ts";
import { Renaming } from "./renaming.ts";
import { Filter, findStep, type NumberedStep, type Sink, type Space } from "./space.ts";
import { Orbits } from "./orbits.ts";
import { SymmetryCheck } from "./symmetry-check.ts";

/**
 * A space that keeps one representative of all states that are equal up to permuted nodes.
 *
 * Sound and complete for properties that do not tell these nodes apart (Ip and Dill, "Better Verification Through
 * Symmetry", 1996, theorem 3; Emerson and Sistla, "Symmetry and Model Checking", 1996): a permutation that commutes
 * with the step relation is an automorphism of the state graph, so the map of states to representatives is a
 * bisimulation. Distances from the initial state stay the same, so shortest runs stay shortest. {@link SymmetryCheck}
 * checks the premise.
 */
export class QuotientSpace<V extends Vocabulary> extends Filter implements Space<ScriptAction<V>> {
  readonly #inner: ProtocolSpace<V>;
  readonly #renaming: Renaming<V>;
  readonly #orbits: Orbits<V>;
  readonly check: SymmetryCheck<V>;
  /** The vector before permutation. */
  #initial: Int32Array = new Int32Array(0);
  #isBeginning = false;
  /** The last successor that was offered, before permutation. */
  #offered: Int32Array = new Int32Array(0);
  #isBroken = false;

  constructor(model: GuardedModel<V>, symmetry: Symmetry, inner: ProtocolSpace<V>) {
    super();
    this.#inner = inner;
    this.#renaming = new Renaming(model, symmetry, inner.parts);
    this.#orbits = new Orbits(inner.parts, this.#renaming);
    this.check = new SymmetryCheck(model, inner, this.#renaming, this.#orbits);
  }

  get bytes(): number {
    return this.#inner.bytes + this.#renaming.bytes + this.check.bytes;
  }

  begin(sink: Sink): void {
    this.#isBeginning = true;
    this.#inner.begin(this.before(sink));
    this.#isBeginning = false;
  }

  expand(vector: Int32Array, length: number, sink: Sink): void {
    this.#inner.expand(vector, length, this.before(sink));
    // A violation is reported even if time is up, and its run can be rebuilt only from steps that were checked.
    if (this.#isBroken) uninterrupted(() => this.check.expanded(vector));
    else this.check.expanded(vector);
  }

  override broken(property: string, problem: string): void {
    this.#isBroken = true;
    if (!this.#isBeginning) uninterrupted(() => this.check.requireSameAnswers(this.#offered));
    super.broken(property, problem);
  }

  offer(vector: Int32Array, length: number, how: number, what: number): void {
    if (this.#isBeginning) this.#initial = vector.slice(0, length);
    this.#offered = vector;
    const orbits = this.#orbits;
    orbits.represent(vector);
    this.sink.offer(orbits.vector, length, how, what);
  }

  /**
   * Steps are stored relative to representatives. This replays the run with the real nodes, and translates each step
   * back by the inverse permutation.
   */
  script(steps: readonly NumberedStep[]): readonly ScriptAction<V>[] {
    const real: NumberedStep[] = [];
    let vector = this.#initial;
    for (const [index, { how, what }] of steps.entries()) {
      this.#orbits.represent(vector);
      const undo = this.#renaming.inverse[this.#orbits.nth]!;
      const isCrash = how % cutShort === stepKind.crash;
      const renamed = isCrash ? this.#renaming.permutations[undo]![what]! : this.#renaming.event(what, undo);
      const outcome = this.#realOutcome({ how, what }, undo, vector, renamed);
      const step = { how: (how % nextOutcome) + outcome * nextOutcome, what: renamed };
      real.push(step);
      // The last step may be one in which the protocol's code fails.
      if (index === steps.length - 1) break;
      const next = findStep(
        this.#inner,
        vector,
        (found) => found.how === step.how && found.what === step.what,
      );
      if (next === null)
        throw new SymmetryError(
          "Cannot map a run of the symmetry-reduced search back to the original nodes.",
        );
      vector = next.vector;
    }
    return this.#inner.script(real);
  }

  /**
   * A node that chooses among nodes numbers its outcomes by their ids. So the real outcome is the one that does what the stored
   * outcome does in the last representative, after renaming.
   */
  #realOutcome({ how, what }: NumberedStep, undo: number, real: Int32Array, realEvent: number): number {
    const { steps, locals, events, memorySlot } = this.#inner.parts;
    const [kind, stored] = [how % cutShort, outcomeOf(how)];
    if (!steps.hasChoices || kind === stepKind.crash || kind === stepKind.drop) return stored;
    const outcomesIn = (vector: Int32Array, event: number, nth: number): readonly string[] =>
      steps
        .of(locals.host(vector[events.node[event]!]!), event)
        .map((result) => this.check.signature(result, vector[memorySlot]!, nth));
    try {
      const wanted = outcomesIn(this.#orbits.vector, what, undo)[stored]!;
      return Math.max(0, outcomesIn(real, realEvent, 0).indexOf(wanted));
    } catch (error) {
      // The last step of a run may be the one that fails.
      if (error instanceof StepFault) return stored;
      throw error;
    }
  }
}
