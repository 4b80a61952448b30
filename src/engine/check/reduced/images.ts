import type { Model, ProtocolTypes, Symmetry } from "../../../protocols/core/index.ts";
import { Asymmetry } from "../engine/asymmetry.ts";
import { Renaming } from "../engine/renaming.ts";
import type { SearchTables } from "../engine/search-tables.ts";
import { StepSymmetry } from "../engine/step-symmetry.ts";
import { checkpoint, uninterrupted } from "../interruption.ts";
import { crashesOf, memberOf, type Cloud, type Clouds } from "./clouds.ts";
import type { IdSet } from "./id-sets.ts";
import type { NodeGraph, Vertex } from "./node-graph.ts";
import { pausable, type Work } from "./work.ts";

/**
 * The images of reduced states under the permutations of a model's `symmetry`. An image of a state has the images of its runs, so a
 * state need not be expanded if one of its images is subsumed.
 *
 * The search then covers every run only together with the images of its states. The invariants must therefore hold in those too, and
 * the guesses about dead messages must hold along their edges and in their monitor states. The states that it does expand are never
 * renamed, so its counterexamples are valid even if the declaration is wrong, and only a proof has to wait for {@link confirm}.
 */
export class Images<V extends ProtocolTypes> {
  /** The indices of all permutations but the identity. */
  readonly others: readonly number[];
  readonly #tables: SearchTables<V>;
  readonly #graph: NodeGraph<V>;
  readonly #clouds: Clouds<V>;
  readonly #renaming: Renaming<V>;
  readonly #check: StepSymmetry<V>;
  readonly #ofClouds: Map<Cloud, Cloud>[];
  readonly #ofInboxes: Map<IdSet, IdSet>[];
  /** The number of images and checks so far. */
  computed = 0;

  constructor(
    model: Model<V>,
    symmetry: Symmetry,
    tables: SearchTables<V>,
    graph: NodeGraph<V>,
    clouds: Clouds<V>,
  ) {
    this.#tables = tables;
    this.#graph = graph;
    this.#clouds = clouds;
    const renaming = (this.#renaming = new Renaming(model, symmetry, tables));
    this.#check = new StepSymmetry(tables, renaming, new Asymmetry(model, tables, renaming));
    this.others = [...renaming.permutations.keys()].slice(1);
    this.#ofClouds = renaming.permutations.map(() => new Map());
    this.#ofInboxes = renaming.permutations.map(() => new Map());
    graph.onLink = (from, to) => {
      for (const swap of renaming.swaps) graph.link(this.#vertex(from, swap), this.#vertex(to, swap));
    };
  }

  get bytes(): number {
    const cached = [...this.#ofClouds, ...this.#ofInboxes].reduce((sum, { size }) => sum + size, 0);
    return this.#renaming.bytes + this.#check.bytes + 40 * cached;
  }

  clouds(clouds: readonly Cloud[], nth: number): Cloud[] {
    this.computed++;
    return this.#permuted(clouds, nth, this.#ofClouds[nth]!, ({ members }) =>
      this.#clouds.of(
        members.map((member) =>
          memberOf(this.#vertex(this.#clouds.vertexOf(member), nth), crashesOf(member)),
        ),
      ),
    );
  }

  inboxes(inboxes: readonly IdSet[], nth: number): IdSet[] {
    return this.#permuted(inboxes, nth, this.#ofInboxes[nth]!, ({ items }) =>
      this.#graph.messageSets.of(
        items.map((message) => this.#renaming.event(message, nth)).sort((a, b) => a - b),
      ),
    );
  }

  monitor(monitor: number, nth: number): number {
    return this.#renaming.monitorState(monitor, nth);
  }

  /**
   * Checks every step and monitor transition that a finished search has used.
   * @throws SymmetryError
   */
  *confirm(monitorStates: Iterable<number>): Work {
    const check = this.#check;
    const [{ asked }, { transitions }] = [this.#tables.steps, this.#tables.monitors];
    for (let at = 0; at < asked.length; at += 2) check.step(asked[at]!, asked[at + 1]!);
    for (let at = 0; at < transitions.length; at += 3)
      check.transition(transitions[at]!, transitions[at + 1]!);
    for (const monitor of monitorStates) check.transition(monitor, 0);
    yield* pausable(() => {
      // A check that was interrupted would be lost.
      for (; uninterrupted(() => check.checkNext()); checkpoint()) this.computed++;
    });
  }

  #permuted<T>(byNode: readonly T[], nth: number, known: Map<T, T>, rename: (item: T) => T): T[] {
    const { permutations, inverse } = this.#renaming;
    return permutations[inverse[nth]!]!.map((node) => {
      const item = byNode[node]!;
      return known.get(item) ?? known.set(item, rename(item)).get(item)!;
    });
  }

  #vertex({ host, budget }: Vertex, nth: number): Vertex {
    return this.#graph.vertex(this.#renaming.host(host, nth), this.#renaming.budget(budget, nth));
  }
}
