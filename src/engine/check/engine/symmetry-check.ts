import type { ProtocolTypes, SystemState } from "../../../protocols/core/index.ts";
import type { GuardedModel } from "../guards.ts";
import { checkpoint } from "../interruption.ts";
import { SymmetryError } from "../step-fault.ts";
import { Asymmetry } from "./asymmetry.ts";
import { VectorTable } from "./collections.ts";
import type { Orbits } from "./orbits.ts";
import type { SearchTables } from "./search-tables.ts";
import type { ProtocolSpace } from "./protocol-space.ts";
import type { Renaming } from "./renaming.ts";
import { StepSymmetry } from "./step-symmetry.ts";

/**
 * Checks the premise of `symmetry` exhaustively: renaming the nodes must commute with every step of a node, with every
 * monitor transition, and with the invariants and the constraint.
 *
 * Invariant: when `expanded` returns, every step and monitor transition of that state has been checked.
 */
export class SymmetryCheck<V extends ProtocolTypes> {
  readonly #space: ProtocolSpace<V>;
  readonly #tables: SearchTables<V>;
  readonly #renaming: Renaming<V>;
  readonly #orbits: Orbits<V>;
  readonly #asymmetry: Asymmetry<V>;
  readonly #hasRules: boolean;
  readonly steps: StepSymmetry<V>;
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
    space.tables.onLookup = this.steps = new StepSymmetry(space.tables, renaming, this.#asymmetry);
  }

  get bytes(): number {
    return this.steps.bytes + this.#hosts.bytes;
  }

  /** Checks a state that has just been expanded, and the steps that first occurred in it. @throws SymmetryError */
  expanded(vector: Int32Array): void {
    this.dropsLiveMessages ??= !this.#areDeadMessagesSymmetric();
    // The core never looks up the empty label, so queue it here: the image of a step with that label may have a non-empty one.
    this.steps.transition(vector[this.#tables.monitorSlot]!, 0);
    while (this.steps.checkNext());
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

const isInvariant = <T>(rule: T | "constraint" | null): rule is T => rule !== null && rule !== "constraint";
