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
import { replay, World } from "./world.ts";

type V = ProtocolTypes;

/** A model in which messages are lost, repeated and reordered, and timers fire at any moment. */
export interface Arena {
  readonly model: Model<V>;
  /** The values that are requested. */
  readonly values: readonly string[];
  /** How often a timer may make a node send new messages to several others. */
  readonly timeouts: number;
}

/** A handler's call in units of work, of which a remembered step is one. */
const workOfCall = 60;

/** A design may let a timer fire this often in a row before it acts. */
const maxFirings = 64;

export class Attacker {
  /** The shortened run, once one has been found. */
  attack: Script<V> | null = null;
  readonly #arena: Arena;
  readonly #steps: LocalSteps;
  readonly #random: Random;
  readonly #nodes: readonly NodeId[];
  readonly #requests: readonly number[];
  readonly #initial: World;
  readonly #seen = new Set<string>();
  readonly #shelves = new Map<string, World[]>();
  readonly #inOrder: World[][] = [];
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
    this.#world = this.#initial = World.initial(this.#steps, model);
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
    return this.#inOrder.map((shelf) => ({
      decided: shelf[0]!.decided,
      script: () => replay(this.#steps, this.#initial, shelf.at(-1)!.moves).script,
    }));
  }

  /** Searches until the work has reached this amount, or an attack is found. */
  advanceTo(work: number): void {
    while (this.attack === null && this.work < work) {
      const shelf = this.#random.pick(this.#inOrder);
      // The earlier states on a shelf have the shorter runs.
      const draw = this.#random.unit();
      this.#world = shelf[Math.floor(shelf.length * draw * draw)]!.copy();
      for (let exchanges = 0; exchanges < 3 && !this.#world.disagrees; exchanges++) {
        this.#exchange();
        this.#save();
      }
      if (this.#world.disagrees) this.attack = this.#shortened();
    }
  }

  #save(): void {
    const { locals, mentioned, decided, asked, crashes, timeouts } = this.#world;
    const progress = `${decided.join()} ${asked} ${crashes}`;
    if (this.#seen.size === this.#seen.add(`${locals.join()} ${progress}`).size) return;
    // A node that has forgotten something looks like any other until it crashes.
    const disks = this.#arena.model.crashes?.nodes?.map((node) => this.#steps.crashed(node, locals[node]!));
    const label = `${mentioned.toSorted((a, b) => a - b).join()} ${progress} ${timeouts} ${disks?.join()}`;
    if (!this.#shelves.has(label)) this.#inOrder.push(this.#shelves.set(label, []).get(label)!);
    this.#shelves.get(label)!.push(this.#world.copy());
  }

  #exchange(): void {
    const [random, { stimuli }] = [this.#random, this.#steps];
    this.#taken++;
    this.#fresh = [];
    const node = this.#stimulate();
    if (node === null) return;
    if (this.#chance(0.3)) this.#deliverStale(node);
    let group = this.#group();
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
    this.#fresh.push(...world.take({ stimulus, outcome, isTorn }));
    return isTorn ? this.#restart(to) : to;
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
    return script;
  }
}
