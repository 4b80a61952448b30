import type { ScriptAction, ProtocolTypes, Symmetry } from "../../../protocols/core/index.ts";
import type { GuardedModel } from "../guards.ts";
import { uninterrupted } from "../interruption.ts";
import { SymmetryError, StepFault } from "../step-fault.ts";
import { crashStride, outcomeStride, outcomeOf, stepKind } from "./step-kind.ts";
import type { ProtocolSpace } from "./protocol-space.ts";
import { Renaming } from "./renaming.ts";
import { SinkDecorator, findStep, type NumberedStep, type Sink, type Space } from "./space.ts";
import { Orbits } from "./orbits.ts";
import { SymmetryCheck } from "./symmetry-check.ts";

/**
 * Symmetry reduction: a state space that keeps one representative of all states that are equal up to a permutation of
 * the symmetric nodes. With three interchangeable acceptors, "only A has promised" and "only B has promised" are one
 * state.
 *
 * This is sound and complete for properties that do not distinguish these nodes (Ip and Dill, "Better Verification
 * Through Symmetry", 1996, theorem 3; Emerson and Sistla, "Symmetry and Model Checking", 1996). A permutation that
 * commutes with the transition relation is an automorphism of the state graph, so the map from states to
 * representatives is a bisimulation. Distances from the initial state are preserved, so counterexamples are still
 * shortest.
 *
 * Invariant: every vector passed on to the sink is a representative. {@link SymmetryCheck} verifies the premise.
 */
export class QuotientSpace<V extends ProtocolTypes> extends SinkDecorator implements Space<ScriptAction<V>> {
  readonly #inner: ProtocolSpace<V>;
  readonly #renaming: Renaming<V>;
  readonly #orbits: Orbits<V>;
  readonly check: SymmetryCheck<V>;
  /** The initial state, before permutation. */
  #initial: Int32Array = new Int32Array(0);
  #isBeginning = false;
  /** The last successor that was offered, before permutation. */
  #offered: Int32Array = new Int32Array(0);
  #isBroken = false;

  constructor(model: GuardedModel<V>, symmetry: Symmetry, inner: ProtocolSpace<V>) {
    super();
    this.#inner = inner;
    this.#renaming = new Renaming(model, symmetry, inner.tables);
    this.#orbits = new Orbits(inner.tables, this.#renaming);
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
    // Finish the check even after the deadline: the violation will be reported, and its run can be reconstructed only from steps
    // whose symmetry has been checked.
    if (this.#isBroken) uninterrupted(() => this.check.expanded(vector));
    else this.check.expanded(vector);
  }

  override broken(property: string, problem: string): void {
    this.#isBroken = true;
    if (!this.#isBeginning) uninterrupted(() => this.check.requireSameAnswers(this.#offered));
    super.broken(property, problem);
  }

  offer(vector: Int32Array, length: number, actionCode: number, actionId: number): void {
    if (this.#isBeginning) this.#initial = vector.slice(0, length);
    this.#offered = vector;
    const orbits = this.#orbits;
    orbits.represent(vector);
    this.sink.offer(orbits.vector, length, actionCode, actionId);
  }

  /**
   * Steps are stored relative to representatives. This replays the run with the real nodes, and translates each step
   * back by the inverse permutation.
   */
  script(steps: readonly NumberedStep[]): readonly ScriptAction<V>[] {
    const real: NumberedStep[] = [];
    let vector = this.#initial;
    for (const [index, { actionCode, actionId }] of steps.entries()) {
      this.#orbits.represent(vector);
      const undo = this.#renaming.inverse[this.#orbits.nth]!;
      const isCrash = actionCode % crashStride === stepKind.crash;
      const renamed = isCrash
        ? this.#renaming.permutations[undo]![actionId]!
        : this.#renaming.event(actionId, undo);
      const outcome = this.#realOutcome({ actionCode, actionId }, undo, vector, renamed);
      const step = { actionCode: (actionCode % outcomeStride) + outcome * outcomeStride, actionId: renamed };
      real.push(step);
      // The last step may be one in which the protocol's code fails.
      if (index === steps.length - 1) break;
      const next = findStep(
        this.#inner,
        vector,
        (found) => found.actionCode === step.actionCode && found.actionId === step.actionId,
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
   * Translates the outcome index of a stored step. A step that chooses among nodes numbers its outcomes by node id, so the index
   * changes under a permutation. This finds the outcome in the real state whose result equals the renamed result of the stored
   * outcome.
   */
  #realOutcome(
    { actionCode, actionId }: NumberedStep,
    undo: number,
    real: Int32Array,
    realEvent: number,
  ): number {
    const { steps, locals, events, monitorSlot } = this.#inner.tables;
    const [kind, stored] = [actionCode % crashStride, outcomeOf(actionCode)];
    if (!steps.hasChoices || kind === stepKind.crash || kind === stepKind.drop) return stored;
    const outcomesIn = (vector: Int32Array, event: number, nth: number): readonly string[] =>
      steps
        .of(locals.host(vector[events.node[event]!]!), event)
        .map((result) => this.check.steps.signature(result, vector[monitorSlot]!, nth));
    try {
      const wanted = outcomesIn(this.#orbits.vector, actionId, undo)[stored]!;
      return Math.max(0, outcomesIn(real, realEvent, 0).indexOf(wanted));
    } catch (error) {
      // The last step of a run may be the one that fails.
      if (error instanceof StepFault) return stored;
      throw error;
    }
  }
}
