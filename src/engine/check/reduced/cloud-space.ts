import type { Model, NodeId, ProtocolTypes, StartCrash } from "../../../protocols/core/index.ts";
import { SearchTables, startNodes } from "../engine/search-tables.ts";
import { Clouds, memberOf, requireSmall, type Closure, type Cloud, type Move } from "./clouds.ts";
import { DeadMessages } from "./dead-messages.ts";
import { has, type IdSet } from "./id-sets.ts";
import { Images } from "./images.ts";
import { NodeGraph, type Edge, type Vertex } from "./node-graph.ts";

/** Stands for every combination of one member of each cloud whose crashes add up to no more than the model allows. */
export interface CloudState {
  readonly clouds: Cloud[];
  /** For each node, the live messages that have been sent to it. */
  readonly inboxes: IdSet[];
  readonly monitor: number;
  readonly start: Start;
  /** Null for an initial state. */
  readonly arrival: CloudStep | null;
  readonly depth: number;
}

/** The system when all nodes have started, before any silent step. Each cloud has one member. */
export interface Start extends Pick<CloudState, "clouds" | "inboxes" | "monitor"> {
  /** The starts that are cut short, and those that may be added. */
  readonly crashes: readonly StartCrash[];
  readonly next: readonly StartCrash[];
  readonly isViolated: boolean;
}

/** All steps of a node that send the same new messages and lead to the same monitor state. */
export interface CloudStep {
  readonly from: CloudState;
  readonly node: NodeId;
  readonly news: IdSet;
  /** The next monitor state, or {@link violated}. */
  readonly monitor: number;
  to: Cloud;
}

export const violated = -1;

/** Whether a node must have crashed once more in order to take this step. */
export const revealsCrash = ({ from, node, to }: CloudStep): boolean =>
  to.fewestCrashes > from.clouds[node]!.fewestCrashes;

/**
 * The state space of the reduced search, which rests on two ideas.
 *
 * 1. A message that has been sent stays deliverable forever. Every run on a FIFO, unordered, lossy or duplicating network is also
 *    a run on this one, and no step can disable a step of another node.
 * 2. A step is *silent* if it sends no new live message and leaves the monitor state alone. Nobody else can tell whether it has
 *    happened, so it creates no state and only adds its target to its node's *cloud*. Silent steps of different nodes are
 *    independent, which is why every combination of members is reachable.
 *
 * For example, a proposer that needs three of five promises has 16 ways to be still waiting. Two such proposers multiply the states
 * of an exact search by 256, whereas here they are two clouds of 16 members in a single state.
 */
export class CloudSpace<V extends ProtocolTypes> {
  readonly tables: SearchTables<V>;
  readonly graph: NodeGraph<V>;
  readonly clouds: Clouds<V>;
  readonly dead: DeadMessages<V>;
  readonly images: Images<V> | undefined;
  readonly #model: Model<V>;
  readonly #monitorStates = new Set<number>();
  /** For each label, the number of monitor states when it was last found to change none of them. */
  readonly #unobservedAmong = new Map<number, number>();

  constructor(model: Model<V>) {
    const tables = (this.tables = new SearchTables(model));
    this.graph = new NodeGraph(model, tables);
    this.clouds = new Clouds(this.graph, model.crashes?.most ?? 0);
    this.dead = new DeadMessages(this.graph, this.clouds, (label) => this.#isObserved(label));
    this.images = model.symmetry && new Images(model, model.symmetry, tables, this.graph, this.clouds);
    this.#model = model;
  }

  /** The initial state in which these first starts are cut short. It has yet to be settled. */
  initial(crashes: readonly StartCrash[]): CloudState {
    const { tables, graph, clouds } = this;
    const step = (host: number, start: number) => tables.steps.of(host, start);
    const { results, monitorState, broken, next } = startNodes(this.#model, tables, step, crashes);
    const cloudOf = (host: number): Cloud =>
      clouds.of([memberOf(graph.vertex(host, 0), clouds.cost({ isCrash: !tables.hosts.isUp[host]! }))]);
    const start: Start = {
      clouds: results.map(({ host }) => cloudOf(host)),
      inboxes: this.#withSent(
        results.map(() => graph.messageSets.empty),
        results.flatMap(({ sent }) => sent),
      ),
      monitor: monitorState,
      crashes,
      next: next.map(({ crash }) => crash),
      isViolated: broken !== null,
    };
    const { inboxes, monitor } = start;
    return { clouds: [...start.clouds], inboxes, monitor, start, arrival: null, depth: 1 };
  }

  get bytes(): number {
    return (
      this.tables.bytes + this.graph.bytes + this.clouds.bytes + this.dead.bytes + (this.images?.bytes ?? 0)
    );
  }

  /** The state right after a step, without the messages that have died. It has yet to be settled. */
  after(step: CloudStep): CloudState {
    const { from, node, news, monitor, to } = step;
    const clouds = from.clouds.slice();
    clouds[node] = to;
    const inboxes = this.#withSent(from.inboxes, news.items);
    const state = { clouds, inboxes, monitor, start: from.start, arrival: step, depth: from.depth + 1 };
    inboxes[node] = this.dead.liveSubset(to, inboxes[node]!);
    if (!revealsCrash(step)) return state;
    // Fewer crashes are left for the other nodes, so their clouds lose members.
    for (const other of clouds.keys()) {
      clouds[other] = this.closure(state, other).cloud;
      inboxes[other] = this.dead.liveSubset(clouds[other], inboxes[other]!);
    }
    return state;
  }

  /** Grows the clouds of a state until they are closed under silent steps. */
  settle(state: CloudState): void {
    const { clouds, monitor } = state;
    this.#monitorStates.add(monitor);
    for (const nth of this.images?.others ?? []) this.#monitorStates.add(this.images!.monitor(monitor, nth));
    for (let node = 0, rounds = 0; node < clouds.length;) {
      const closure = this.closure(state, node);
      let { cloud } = closure;
      for (const move of closure.moves) {
        if (move.isInside || this.monitorAfter(monitor, move.label) !== monitor) continue;
        if (this.#news(state, move).items.length === 0) cloud = this.clouds.union(cloud, move.to);
      }
      clouds[node] = cloud;
      if (cloud === closure.cloud) node++;
      else requireSmall(cloud.members.length, ++rounds);
    }
  }

  /** The steps of a settled state that are not silent. */
  steps(from: CloudState): CloudStep[] {
    const steps: CloudStep[] = [];
    for (let node = 0; node < from.clouds.length; node++) {
      const first = steps.length;
      for (const move of this.closure(from, node).moves) {
        const monitor = this.monitorAfter(from.monitor, move.label);
        const news = this.#news(from, move);
        if (monitor === from.monitor && news.items.length === 0) continue;
        let at = first;
        while (at < steps.length && (steps[at]!.news !== news || steps[at]!.monitor !== monitor)) at++;
        if (at === steps.length) steps.push({ from, node, news, monitor, to: move.to });
        else steps[at]!.to = this.clouds.union(steps[at]!.to, move.to);
      }
    }
    return steps;
  }

  closure(state: CloudState, node: NodeId): Closure {
    return this.clouds.closure(state.clouds[node]!, state.inboxes[node]!, this.#allowance(state, node));
  }

  /** The single steps that are possible in a state for a node that has reached this vertex with this many crashes. */
  enabledEdges(state: CloudState, node: NodeId, vertex: Vertex, crashes: number): readonly Edge[] {
    const left = this.#allowance(state, node) - crashes;
    return this.graph.edges(vertex, state.inboxes[node]!).filter((edge) => this.clouds.cost(edge) <= left);
  }

  /** The number of crashes that a node may have, given those that the others must have had. */
  #allowance({ clouds }: CloudState, node: NodeId): number {
    let left = this.clouds.maxCrashes + clouds[node]!.fewestCrashes;
    for (const { fewestCrashes } of clouds) left -= fewestCrashes;
    return left;
  }

  monitorAfter(monitor: number, label: number): number {
    const { monitors } = this.tables;
    const next = monitors.after(monitor, label);
    return monitors.broken === null ? next : violated;
  }

  /** The messages of a move that are live and have not been sent before. */
  #news({ clouds, inboxes }: CloudState, { sent }: Move): IdSet {
    const { messageSets } = this.graph;
    let news = messageSets.empty;
    for (let at = 0; at < sent.items.length; at++) {
      const message = sent.items[at]!;
      const to = this.tables.events.node[message]!;
      if (!has(inboxes[to]!, message) && this.dead.isLive(clouds[to]!, message))
        news = sent.items.length === 1 ? sent : messageSets.with(news, message);
    }
    return news;
  }

  #withSent(before: readonly IdSet[], messages: readonly number[]): IdSet[] {
    const inboxes = before.slice();
    for (const message of messages) {
      const to = this.tables.events.node[message]!;
      inboxes[to] = this.graph.messageSets.with(inboxes[to]!, message);
    }
    return inboxes;
  }

  /** A property without `watches` is shown every delivery, but that keeps a message alive only if the property reacts to it. */
  #isObserved(label: number): boolean {
    if (this.#unobservedAmong.get(label) === this.#monitorStates.size) return false;
    for (const monitor of this.#monitorStates) if (this.monitorAfter(monitor, label) !== monitor) return true;
    this.#unobservedAmong.set(label, this.#monitorStates.size);
    return false;
  }
}
