import type { Model, ProtocolTypes, Symmetry } from "../../../protocols/core/index.ts";
import { Asymmetry } from "../engine/asymmetry.ts";
import { Renaming, type Permutation } from "../engine/renaming.ts";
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
  readonly #renaming: Renaming<V>;
  readonly #check: StepSymmetry<V>;
  readonly #ofClouds: ImageCache<Cloud>;
  readonly #ofInboxes: ImageCache<IdSet>;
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
    const renaming = (this.#renaming = new Renaming(model, symmetry, tables));
    this.#check = new StepSymmetry(tables, renaming, new Asymmetry(model, tables, renaming));
    this.others = [...renaming.permutations.keys()].slice(1);
    const inverses = renaming.inverse.map((nth) => renaming.permutations[nth]!);
    this.#ofClouds = new ImageCache(inverses, ({ members }, nth) =>
      clouds.of(
        members.map((member) => memberOf(this.#vertex(clouds.vertexOf(member), nth), crashesOf(member))),
      ),
    );
    this.#ofInboxes = new ImageCache(inverses, ({ items }, nth) =>
      graph.messageSets.of(items.map((message) => renaming.event(message, nth)).sort((a, b) => a - b)),
    );
    graph.onLink = (from, to) => {
      for (const swap of renaming.swaps) graph.link(this.#vertex(from, swap), this.#vertex(to, swap));
    };
  }

  get bytes(): number {
    return this.#renaming.bytes + this.#check.bytes + this.#ofClouds.bytes + this.#ofInboxes.bytes;
  }

  clouds(clouds: readonly Cloud[], nth: number): Cloud[] {
    this.computed++;
    return this.#ofClouds.of(clouds, nth);
  }

  inboxes(inboxes: readonly IdSet[], nth: number): IdSet[] {
    return this.#ofInboxes.of(inboxes, nth);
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

  #vertex({ host, budget }: Vertex, nth: number): Vertex {
    return this.#graph.vertex(this.#renaming.host(host, nth), this.#renaming.budget(budget, nth));
  }
}

/** Permutes lists that have one interned item for each node. */
class ImageCache<T extends { readonly id: number }> {
  readonly #inverses: readonly Permutation[];
  readonly #rename: (item: T, nth: number) => T;
  /** By the id of the item, and then by permutation. */
  readonly #known: T[][] = [];
  bytes = 0;

  constructor(inverses: readonly Permutation[], rename: (item: T, nth: number) => T) {
    this.#inverses = inverses;
    this.#rename = rename;
  }

  of(byNode: readonly T[], nth: number): T[] {
    const inverse = this.#inverses[nth]!;
    const images = byNode.slice();
    for (let node = 0; node < byNode.length; node++) {
      const item = byNode[inverse[node]!]!;
      const known = (this.#known[item.id] ??= []);
      if (known[nth] === undefined) this.bytes += 40;
      images[node] = known[nth] ??= this.#rename(item, nth);
    }
    return images;
  }
}
