/**
 * Finds the fair components among these states: subgraphs in which a path can stay forever, visit everything infinitely
 * often and be fair. Every fair path eventually stays inside one of them.
 *
 * This is the textbook emptiness check for Streett automata. If a strongly connected component demands a condition that
 * it cannot meet, the states and edges that demand it are removed and the rest is decomposed again, until all demands
 * are met or nothing is left (Lichtenstein and Pnueli, "Checking That Finite State Concurrent Programs Satisfy Their
 * Linear Specification", 1985; for conditions on edges, Duret-Lutz, Poitrenaud and Couvreur, "On-the-fly Emptiness
 * Check of Transition-based Streett Automata", 2009).
 */
export function fairComponents(graph: FairGraph, states: readonly number[]): readonly Subgraph[] {
  const components = new Components(graph);
  const isInside = new Uint8Array(graph.size);
  const fair: Subgraph[] = [];
  const work: Subgraph[] = [{ states, barred: new Set() }];
  for (let part = work.pop(); part !== undefined; part = work.pop()) {
    const { barred } = part;
    for (const component of components.of(part)) {
      for (const state of component) isInside[state] = 1;
      const unmet = unmetConditions(graph, { states: component, barred }, isInside);
      for (const state of component) isInside[state] = 0;
      if (unmet.size === 0) fair.push({ states: component, barred });
      else {
        const left = component.filter((state) => !graph.demandedAt(state).some((one) => unmet.has(one)));
        if (left.length > 0) work.push({ states: left, barred: new Set([...barred, ...unmet]) });
      }
    }
  }
  return fair;
}

/** The conditions that a component demands and does not meet. */
function unmetConditions(
  graph: FairGraph,
  { states, barred }: Subgraph,
  isInside: Uint8Array,
): ReadonlySet<number> {
  const demanded = new Set<number>();
  const met = new Set<number>();
  for (const state of states) {
    for (const condition of graph.demandedAt(state)) demanded.add(condition);
    for (let edge = graph.starts[state]!; edge < graph.starts[state + 1]!; edge++) {
      if (isInside[graph.targets[edge]!] === 0 || isBarred(graph, barred, edge)) continue;
      for (const condition of graph.demandedBy(edge)) demanded.add(condition);
      for (const condition of graph.metBy(edge)) met.add(condition);
    }
  }
  for (const condition of met) demanded.delete(condition);
  return demanded;
}

/**
 * Finds strongly connected components by Tarjan's algorithm ("Depth-First Search and Linear Graph Algorithms", 1972),
 * without recursion. One instance serves many parts of a graph.
 */
class Components {
  readonly #graph: FairGraph;
  /** The depth-first index of each state; 0 if it is not in the subgraph, and -1 if it has not been reached yet. */
  readonly #order: Int32Array;
  readonly #low: Int32Array;
  readonly #nextEdge: Int32Array;
  readonly #isOpen: Uint8Array;

  constructor(graph: FairGraph) {
    this.#graph = graph;
    this.#order = new Int32Array(graph.size);
    this.#low = new Int32Array(graph.size);
    this.#nextEdge = new Int32Array(graph.size);
    this.#isOpen = new Uint8Array(graph.size);
  }

  /** The components of a subgraph. A state on no cycle is a component by itself. */
  of({ states, barred }: Subgraph): readonly (readonly number[])[] {
    const order = this.#order;
    for (const state of states) order[state] = -1;
    const found: (readonly number[])[] = [];
    let count = 0;
    for (const state of states) if (order[state] === -1) count = this.#search(state, count, barred, found);
    for (const state of states) order[state] = 0;
    return found;
  }

  #search(root: number, count: number, barred: ReadonlySet<number>, found: (readonly number[])[]): number {
    const { starts, targets } = this.#graph;
    const order = this.#order;
    const low = this.#low;
    const path = [root];
    const open = [root];
    let reached = count;
    this.#enter(root, ++reached);
    for (let state = root; ;) {
      const edge = this.#nextEdge[state]!;
      if (edge < starts[state + 1]!) {
        this.#nextEdge[state] = edge + 1;
        const target = targets[edge]!;
        if (order[target] === 0 || isBarred(this.#graph, barred, edge)) continue;
        if (order[target] === -1) {
          this.#enter(target, ++reached);
          path.push(target);
          open.push(target);
          state = target;
        } else if (this.#isOpen[target] === 1) low[state] = Math.min(low[state]!, order[target]!);
        continue;
      }
      if (low[state] === order[state]) found.push(this.#close(state, open));
      path.pop();
      const parent = path.at(-1);
      if (parent === undefined) return reached;
      low[parent] = Math.min(low[parent]!, low[state]!);
      state = parent;
    }
  }

  #enter(state: number, order: number): void {
    this.#order[state] = order;
    this.#low[state] = order;
    this.#nextEdge[state] = this.#graph.starts[state]!;
    this.#isOpen[state] = 1;
  }

  #close(root: number, open: number[]): readonly number[] {
    const component = open.splice(open.lastIndexOf(root));
    for (const state of component) this.#isOpen[state] = 0;
    return component;
  }
}

/**
 * A graph with strong fairness conditions (compassion), that is, a transition-based Streett automaton. Conditions are
 * small integers.
 *
 * An infinite path is fair if every condition that it demands infinitely often is met infinitely often. Stuttering is
 * always possible: each state has an implicit self-loop that demands and meets nothing.
 */
export interface FairGraph {
  /** The number of states. */
  readonly size: number;
  /** The edges of state `s` are those from `starts[s]` to `starts[s + 1]`. */
  readonly starts: Int32Array;
  /** Where each edge leads. */
  readonly targets: Int32Array;
  /** The conditions that visiting a state demands. */
  demandedAt(state: number): readonly number[];
  /** The conditions that taking an edge demands. */
  demandedBy(edge: number): readonly number[];
  /** The conditions that taking an edge meets. */
  metBy(edge: number): readonly number[];
}

/** A subgraph: some states, and those edges between them that demand none of the `barred` conditions. */
export interface Subgraph {
  readonly states: readonly number[];
  readonly barred: ReadonlySet<number>;
}

export const isBarred = (graph: FairGraph, barred: ReadonlySet<number>, edge: number): boolean =>
  barred.size > 0 && graph.demandedBy(edge).some((condition) => barred.has(condition));
