/**
 * Searches for two different decisions in a protocol of which it knows nothing else. A step-by-step search would not get deep
 * enough within a second, so it moves in exchanges: one stimulus, whose messages then travel some hops within a group of nodes.
 * It saves each new state on a shelf of similar ones, and continues from a random shelf, so that rare situations get their turn.
 */
import { namesOf, type Model } from "../../engine/check/index.ts";
import {
  createRandom,
  nodes,
  type NodeId,
  type ProtocolTypes,
  type Random,
  type Script,
} from "../../protocols/core/index.ts";
import { LocalSteps } from "./local-steps.ts";
import type { Rule } from "./rules.ts";
import { replay, World } from "./world.ts";

type V = ProtocolTypes;

/** A model in which messages are lost, repeated and reordered, and timers fire at any moment. */
export interface Arena {
  readonly model: Model<V>;
  /** The values that are requested. */
  readonly values: readonly string[];
  /** How often a timer may make a node send new messages to several others. */
  readonly timeouts: number;
  /** How often the first request may have been made in vain before the search begins. */
  readonly lostRequests?: number;
  readonly rules?: readonly Rule[];
}

/** A handler's call in units of work, of which a remembered step is one. */
const workOfCall = 60;

/** A design may let a timer fire this often in a row before it acts. */
const maxFirings = 64;

interface Shelf {
  readonly worlds: World[];
  visits: number;
  /** The higher it is, the fewer visits the shelf gets. */
  readonly cost: number;
}

export class Attacker {
  /** The shortened run, once one has been found. */
  attack: Script<V> | null = null;
  /** What a node has done against one of the arena's rules. */
  doubt: string | undefined;
  readonly #arena: Arena;
  readonly #steps: LocalSteps;
  readonly #random: Random;
  readonly #nodes: readonly NodeId[];
  readonly #requests: readonly number[];
  /** The steps that lead to the initial state of the search. */
  readonly #prefix: Script<V>;
  readonly #initial: World;
  readonly #seen = new Set<string>();
  readonly #shelves = new Map<string, Shelf>();
  readonly #inOrder: Shelf[] = [];
  #world: World;
  /** The messages of the current exchange that are about to travel. */
  #fresh: number[] = [];
  #taken = 0;

  constructor(arena: Arena, seed = 1) {
    const { model, values } = arena;
    [this.#arena, this.#steps, this.#random] = [
      arena,
      new LocalSteps(model.protocol, values),
      createRandom(seed),
    ];
    this.#nodes = nodes(namesOf(model).length);
    this.#requests = (model.requests ?? []).map(({ node, request }) =>
      this.#steps.stimulus(node, { kind: "request", request }),
    );
    const start = World.initial(this.#steps, model);
    const lost = this.#requestsBeforeReuse(start);
    this.#prefix = Array.from({ length: lost }, () => ({ kind: "request", ...model.requests![0]! }));
    for (let left = lost; left > 0; left--) start.takeUnheard(this.#requests[0]!);
    this.#world = this.#initial = start;
    this.#save();
  }

  /** Counted and not timed, so that every machine reaches the same verdict. */
  get work(): number {
    return this.#taken + workOfCall * this.#steps.calls;
  }

  get states(): number {
    return this.#seen.size;
  }

  /** What each shelf's runs have decided, and the latest of those runs. */
  get samples(): readonly { readonly decided: readonly string[]; readonly script: () => Script<V> }[] {
    return this.#inOrder.map(({ worlds }) => ({
      decided: worlds[0]!.decided,
      script: () => [...this.#prefix, ...replay(this.#steps, this.#initial, worlds.at(-1)!.moves).script],
    }));
  }

  /** Searches until the work has reached this amount, or an attack is found. */
  advanceTo(work: number): void {
    while (this.attack === null && this.work < work) {
      const shelf = this.#nextShelf();
      shelf.visits++;
      // The earlier states on a shelf have the shorter runs.
      this.#world = shelf.worlds[Math.floor(shelf.worlds.length * this.#random.unit() ** 4)]!.copy();
      this.#exchange();
      this.#save();
      if (this.#world.disagrees) this.attack = this.#shortened();
    }
  }

  /** A proposer may reserve many rounds with one write. This finds the request after which a restart would repeat one of its messages. */
  #requestsBeforeReuse(start: World): number {
    const [world, request, sent] = [start.copy(), this.#requests[0]!, new Set<number>()];
    for (let before = 0; before < (this.#arena.lostRequests ?? 0); before++) {
      for (const message of world.takeUnheard(request)) sent.add(message);
      const restarted = world.copy();
      restarted.takeUnheard(
        this.#steps.stimulus(this.#steps.stimuli[request]!.to, { kind: "start", persisted: null }),
      );
      if (restarted.takeUnheard(request).some((message) => sent.has(message))) return before;
    }
    return 0;
  }

  /** The most promising of a few. */
  #nextShelf(): Shelf {
    const costOf = ({ visits, cost }: Shelf): number => (visits + 1) * cost;
    const few = Array.from({ length: 30 }, () => this.#random.pick(this.#inOrder));
    return few.reduce((best, other) => (costOf(other) < costOf(best) ? other : best));
  }

  /** An attack is nearest when a value has been decided, few nodes have heard of it, and few faults have been spent. */
  #costOf({ decided, mentioned, crashes, timeouts }: World): number {
    const nth = this.#arena.values.findIndex((value) => decided.some((one) => one.includes(value)));
    const informed = mentioned.filter((values) => nth < 0 || ((values >> nth) & 1) === 1).length;
    return (nth < 0 ? 3 : 1) * 4 ** informed * 1.3 ** (crashes + Math.min(timeouts, 3));
  }

  #save(): void {
    const { locals, mentioned, decided, asked, crashes, timeouts } = this.#world;
    const progress = `${decided.join()} ${asked} ${crashes}`;
    if (this.#seen.size === this.#seen.add(`${locals.join()} ${progress}`).size) return;
    // A node that has forgotten something looks like any other until it crashes.
    const disks = this.#arena.model.crashes?.nodes?.map((node) => this.#steps.crashed(node, locals[node]!));
    const label = [mentioned.toSorted((a, b) => a - b), progress, timeouts, disks].join(" ");
    if (!this.#shelves.has(label))
      this.#inOrder.push(
        this.#shelves.set(label, { worlds: [], visits: 0, cost: this.#costOf(this.#world) }).get(label)!,
      );
    this.#shelves.get(label)!.worlds.push(this.#world.copy());
  }

  #exchange(): void {
    const [random, { stimuli }] = [this.#random, this.#steps];
    this.#taken++;
    this.#fresh = [];
    const node = this.#stimulate();
    if (node === null) return;
    if (this.#chance(0.3)) this.#deliverStale(node);
    let group = this.#group();
    // A node's messages to itself can be lost too.
    const isDeaf = this.#chance(0.1);
    for (
      let hop = 0, hops = random.pick([0, 1, 2, 2, 3, 4, 8, 8]);
      hop < hops && this.#fresh.length > 0;
      hop++
    ) {
      if (hop % 2 === 1 && this.#chance(0.1)) this.#deliverStale(node);
      if (this.#chance(0.15)) group = this.#group();
      // An edit may multiply the messages with every hop.
      const travelling = random.shuffle(this.#fresh).slice(0, 50);
      this.#fresh = [];
      for (const message of travelling) {
        const { from, to } = stimuli[message]!;
        if (isDeaf && from === to) continue;
        if (group[to]! || (to === node && from !== node)) this.#take(message);
      }
    }
  }

  /** Returns the node around which the exchange goes on, or null if nothing has happened. */
  #stimulate(): NodeId | null {
    const [random, world, { stimuli }] = [this.#random, this.#world, this.#steps];
    const draw = random.unit();
    const isOpen = (nth: number): boolean => ((world.asked >> nth) & 1) === 0;
    const open = this.#requests.filter((_, nth) => isOpen(nth));
    if (draw < 0.25 && open.length > 0) {
      const { to } = stimuli[random.pick(open)]!;
      const nth = this.#requests.findIndex((request, index) => isOpen(index) && stimuli[request]!.to === to);
      world.asked |= 1 << nth;
      return this.#take(this.#requests[nth]!);
    }
    const crashable = this.#nodes.filter((node) => this.#mayCrash(node));
    if (draw < 0.4 && crashable.length > 0) return this.#restart(random.pick(crashable));
    const timers =
      world.timeouts < this.#arena.timeouts
        ? world.locals.flatMap((local) => this.#steps.timersOf(local))
        : [];
    return draw < 0.6 && timers.length > 0 ? this.#fire(random.pick(timers)) : this.#deliverOld();
  }

  #fire(timer: number): NodeId {
    const [world, { to }] = [this.#world, this.#steps.stimuli[timer]!];
    for (
      let left = this.#chance(0.33) ? maxFirings : 1;
      left > 0 && this.#steps.timersOf(world.locals[to]!).includes(timer);
      left--
    ) {
      const [before, local] = [world.sent.length, world.locals[to]];
      this.#take(timer);
      if (world.sent.length > before + 1) world.timeouts++;
      if (world.sent.length > before + 1 || world.locals[to] === local) break;
    }
    return to;
  }

  /** Delivers a message that its receiver would heed, alone, with others of its kind, or with the rest of its broadcast. */
  #deliverOld(): NodeId | null {
    const [random, { sent }, { stimuli }] = [this.#random, this.#world, this.#steps];
    let message: number | undefined;
    for (let tries = 0; tries < 6 && sent.length > 0 && message === undefined; tries++)
      message = [random.pick(sent)].find((one) => this.#isHeeded(one));
    if (message === undefined) return null;
    const [first, company, share] = [
      stimuli[message]!,
      random.pick(["none", "kind", "broadcast"]),
      random.pick([0.5, 0.9]),
    ];
    const others = sent.filter((other) => {
      const { from, to, kind, body } = stimuli[other]!;
      if (other === message || company === "none") return false;
      return company === "kind"
        ? to === first.to && kind === first.kind
        : from === first.from && body === first.body;
    });
    for (const one of [message, ...random.shuffle(others).filter(() => this.#chance(share))]) this.#take(one);
    return company === "broadcast" ? first.from! : first.to;
  }

  /** Gives a node earlier messages of one kind, which it may take for the replies that it expects. */
  #deliverStale(node: NodeId): void {
    const [random, { stimuli }] = [this.#random, this.#steps];
    const old = this.#world.sent.filter(
      (message) => stimuli[message]!.to === node && !this.#fresh.includes(message),
    );
    if (old.length === 0) return;
    const { kind } = stimuli[random.pick(old)]!;
    if (this.#chance(0.5)) this.#fresh = [];
    for (const message of this.#chance(0.5) ? old : random.shuffle(old))
      if (stimuli[message]!.kind === kind && this.#chance(0.8)) this.#take(message);
  }

  #isHeeded(message: number): boolean {
    const world = this.#world;
    this.#taken++;
    return world
      .outcomesOf(message)
      .some(
        ({ local, sends, decisions }) =>
          local !== world.locals[this.#steps.stimuli[message]!.to] ||
          decisions.length > 0 ||
          sends.some((one) => !world.sent.includes(one)),
      );
  }

  #take(stimulus: number): NodeId {
    const [world, { to, input }] = [this.#world, this.#steps.stimuli[stimulus]!];
    const outcomes = world.outcomesOf(stimulus);
    const outcome = outcomes.length === 1 ? 0 : this.#random.integer(0, outcomes.length - 1);
    const isTorn =
      outcomes[outcome]!.torn !== undefined &&
      input.kind !== "start" &&
      this.#mayCrash(to) &&
      this.#chance(0.2);
    this.#taken++;
    const [sent, decided] = [world.sent.length, world.decided.length];
    this.#fresh.push(...world.take({ stimulus, outcome, isTorn }));
    if (world.sent.length > sent || world.decided.length > decided)
      this.doubt ??= this.#ruleBrokenSince(sent, decided);
    return isTorn ? this.#restart(to) : to;
  }

  #ruleBrokenSince(sent: number, decided: number): string | undefined {
    const world = this.#world;
    const messagesFrom = (start: number) =>
      world.sent.slice(start).map((message) => this.#steps.stimuli[message]!);
    const news = {
      sends: messagesFrom(sent),
      decisions: [...world.decided.entries()].slice(decided).filter(([, value]) => value),
    };
    const quorum = Math.floor(this.#nodes.length / 2) + 1;
    return this.#arena.rules?.map((rule) => rule(news, () => messagesFrom(0), quorum)).find(Boolean);
  }

  #restart(node: NodeId): NodeId {
    this.#world.crashes++;
    return this.#take(this.#steps.stimulus(node, { kind: "start", persisted: null }));
  }

  #mayCrash(node: NodeId): boolean {
    const { most = 0, nodes: only } = this.#arena.model.crashes ?? {};
    return this.#world.crashes < most && (only?.includes(node) ?? true);
  }

  #group(): readonly boolean[] {
    const share = this.#random.pick([0.55, 0.8]);
    return this.#nodes.map(() => this.#chance(share));
  }

  #chance(probability: number): boolean {
    return this.#random.unit() < probability;
  }

  #shortened(): Script<V> {
    let { world, script } = replay(this.#steps, this.#initial, this.#world.moves);
    for (let at = world.moves.length - 1; at >= 0; at--) {
      const shorter = replay(this.#steps, this.#initial, world.moves.toSpliced(at, 1));
      if (shorter.world.disagrees) ({ world, script } = shorter);
      at = Math.min(at, world.moves.length);
    }
    return [...this.#prefix, ...script];
  }
}
