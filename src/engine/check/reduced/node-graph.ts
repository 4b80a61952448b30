import { mayCrash, type Model, type ProtocolTypes } from "../../../protocols/core/index.ts";
import { PairMap } from "../engine/collections.ts";
import type { SearchTables } from "../engine/search-tables.ts";
import type { NumberedStep } from "../engine/space.ts";
import { crashStride, outcomeStride, stepKind } from "../engine/step-kind.ts";
import { isAnswer, isOutside, type StepResult } from "../engine/step-result.ts";
import { IdSets, type IdSet } from "./id-sets.ts";

/** Everything that determines what one node can do next: its host, and the requests that it has yet to receive. */
export interface Vertex {
  readonly id: number;
  readonly host: number;
  /** A budget from which only this node's requests have been taken. */
  readonly budget: number;
  /** The targets of the edges that the search has taken from here. */
  readonly successors: Vertex[];
}

/** One step of one node. */
export interface Edge extends NumberedStep {
  readonly from: Vertex;
  readonly to: Vertex;
  readonly isCrash: boolean;
  readonly sent: IdSet;
  readonly label: number;
  readonly sometimesBits: number;
  isTaken: boolean;
}

const none: readonly Edge[] = [];

/** The state machine of each node in isolation. Edges are computed on demand, and steps that do nothing have none. */
export class NodeGraph<V extends ProtocolTypes> {
  readonly vertices: Vertex[] = [];
  readonly messageSets = new IdSets();
  readonly #model: Model<V>;
  readonly #tables: SearchTables<V>;
  readonly #ids = new PairMap();
  readonly #spontaneous: (readonly Edge[] | undefined)[] = [];
  readonly #deliveries: Map<number, readonly Edge[]>[] = [];
  /** The number of pairs of vertex and event whose edges have been computed. */
  computed = 0;
  /** How many of their steps leave the model's `within`. */
  outside = 0;
  /** Called for each new pair of a vertex and a successor. */
  onLink: ((from: Vertex, to: Vertex) => void) | undefined;

  constructor(model: Model<V>, tables: SearchTables<V>) {
    this.#model = model;
    this.#tables = tables;
  }

  get bytes(): number {
    return 500 * this.vertices.length + 150 * this.computed + this.messageSets.bytes;
  }

  vertex(host: number, budget: number): Vertex {
    const known = this.#ids.get(host, budget);
    if (known >= 0) return this.vertices[known]!;
    const vertex = { id: this.vertices.length, host, budget, successors: [] };
    this.#ids.add(host, budget, vertex.id);
    this.vertices.push(vertex);
    this.#spontaneous.push(undefined);
    this.#deliveries.push(new Map());
    return vertex;
  }

  /** The steps that are possible when these messages have been sent to the node. */
  edges(from: Vertex, inbox: IdSet): readonly Edge[] {
    const edges = (this.#spontaneous[from.id] ??= this.#spontaneousEdges(from)).slice();
    if (!this.#tables.hosts.isUp[from.host]!) return edges;
    for (let nth = 0; nth < inbox.items.length; nth++) {
      const deliveries = this.deliveries(from, inbox.items[nth]!);
      for (let at = 0; at < deliveries.length; at++) edges.push(deliveries[at]!);
    }
    return edges;
  }

  deliveries(from: Vertex, message: number): readonly Edge[] {
    if (!this.#tables.hosts.isUp[from.host]!) return none;
    const known = this.#deliveries[from.id]!;
    let edges = known.get(message);
    if (edges === undefined) known.set(message, (edges = this.#edgesOf(from, stepKind.deliver, message)));
    return edges;
  }

  /** Records that the search has found this step to be possible. */
  take(edge: Edge): void {
    if (edge.isTaken) return;
    edge.isTaken = true;
    const { from, to } = edge;
    this.link(from, to);
    if (to.budget !== from.budget) this.#tables.budgets.afterRequests.add(to.budget);
  }

  link(from: Vertex, to: Vertex): void {
    if (to === from || from.successors.includes(to)) return;
    from.successors.push(to);
    this.onLink?.(from, to);
  }

  /** The steps that need no message: requests, timers, a crash and restarts. */
  #spontaneousEdges(from: Vertex): readonly Edge[] {
    const { hosts, budgets, events } = this.#tables;
    const { host, budget } = from;
    if (!hosts.isUp[host]!)
      return hosts.restarts[host]!.flatMap((event) => this.#edgesOf(from, stepKind.restart, event));
    const node = hosts.node[host]!;
    const requests = budgets.submissions(budget).filter(({ event }) => events.node[event] === node);
    const timers = this.#model.timers === "off" ? [] : hosts.timers[host]!;
    const edges = [
      ...requests.flatMap(({ event, after }) => this.#edgesOf(from, stepKind.request, event, after)),
      ...timers.flatMap((event) => this.#edgesOf(from, stepKind.timer, event)),
    ];
    if ((this.#model.crashes?.most ?? 0) === 0 || !mayCrash(this.#model, node)) return edges;
    const crash = { host: hosts.crashed(host), sent: [], label: 0, sometimesBits: 0, flags: 0 };
    return [...edges, this.#edge(from, budget, crash, stepKind.crash, node)];
  }

  #edgesOf(from: Vertex, kind: number, event: number, budget = from.budget): readonly Edge[] {
    const edges: Edge[] = [];
    for (const [outcome, whole] of this.#tables.steps.of(from.host, event).entries()) {
      const code = kind + outcomeStride * outcome;
      if ((whole.flags & isOutside) !== 0) this.outside++;
      else {
        const edge = this.#edge(from, budget, whole, code, event);
        if (!isIdle(edge) || edge.label !== 0) edges.push(edge);
      }
      for (const [index, cut] of whole.crashVariants.entries()) {
        if ((cut.flags & isOutside) === 0 && !this.#isDominated(cut, whole.crashVariants[index + 1] ?? whole))
          edges.push(this.#edge(from, budget, cut, code + crashStride * (index + 1), event));
      }
    }
    this.computed++;
    return edges.length === 0 ? none : edges;
  }

  /** A crash within a step is redundant if crashing one effect later differs only in that more has been sent. */
  #isDominated(cut: StepResult, later: StepResult): boolean {
    return (
      ((cut.flags ^ later.flags) & (isOutside | isAnswer)) === 0 &&
      cut.label === later.label &&
      cut.host === this.#tables.hosts.crashed(later.host)
    );
  }

  #edge(
    from: Vertex,
    budget: number,
    { host, sent, label, sometimesBits, flags }: Omit<StepResult, "timers" | "crashVariants">,
    actionCode: number,
    actionId: number,
  ): Edge {
    const { hosts, budgets } = this.#tables;
    return {
      from,
      to: this.vertex(host, (flags & isAnswer) === 0 ? budget : budgets.answered(budget, hosts.node[host]!)),
      isCrash: !hosts.isUp[host]!,
      sent: sent.reduce((set, message) => this.messageSets.with(set, message), this.messageSets.empty),
      label,
      sometimesBits,
      actionCode,
      actionId,
      isTaken: false,
    };
  }
}

/** Whether a step does nothing, except that a property may observe it. */
export const isIdle = ({ from, to, sent, sometimesBits }: Edge): boolean =>
  from === to && sent.items.length === 0 && sometimesBits === 0;
