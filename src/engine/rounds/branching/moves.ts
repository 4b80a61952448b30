// The moves of the branching search. Each plays a few rounds, which it chooses by looking at the servers.
import type { NodeId, Random } from "../../../protocols/core/index.ts";
import type { Profile } from "../profile.ts";
import { alone, type Stimulus } from "../schedule.ts";
import { allHops, Conversations } from "./conversations.ts";
import { maxTracers } from "./fingerprints.ts";
import { drawHabits, type Habits } from "./habits.ts";
import { deliveryOf, type OldMessages } from "./old-messages.ts";
import type { BranchingRun } from "./run.ts";

type Move = keyof Habits["weights"];

/** Makes the moves of one branch. */
export class Mover {
  readonly #run: BranchingRun;
  readonly #profile: Profile;
  readonly #random: Random;
  readonly #habits: Habits;
  readonly #conversations: Conversations;

  constructor(run: BranchingRun, profile: Profile, random: Random, oldMessages: OldMessages) {
    this.#run = run;
    this.#profile = profile;
    this.#random = random;
    this.#habits = drawHabits(random, profile);
    this.#conversations = new Conversations(run, this.#habits, random, oldMessages);
  }

  /** Makes one move, and returns the effects of the old messages that it has picked. */
  move(): readonly number[] {
    const { callable, servers } = this.#run;
    this.#conversations.effects = [];
    this.#make(this.#draw(callable.length > 0), this.#random.pick(callable.length > 0 ? callable : servers));
    return this.#conversations.effects;
  }

  #draw(canCall: boolean): Move {
    const weights = Object.entries(this.#habits.weights) as [Move, number][];
    const possible = weights.filter(([move]) => canCall || (move !== "call" && move !== "jumble"));
    let dice = this.#random.unit() * possible.reduce((sum, [, weight]) => sum + weight, 0);
    return possible.find(([, weight]) => (dice -= weight) < 0)?.[0] ?? "elect";
  }

  #make(move: Move, leader: NodeId): void {
    const [{ rounds, servers }, random, conversations] = [this.#run, this.#random, this.#conversations];
    switch (move) {
      case "elect":
        return this.#elect(leader);
      case "call":
        return this.#calls(leader);
      case "timer":
        return conversations.begin({ kind: "timer", index: 0 }, leader);
      case "late": {
        const receivers = random.chance(0.4) ? [leader] : servers;
        return conversations.deliverOld(({ to }) => receivers.includes(to), random.pick([0, 1, allHops]));
      }
      case "resume":
        return conversations.begin({ kind: "resume" }, rounds.length > 0 ? random.pick(rounds).node : leader);
      case "reboot":
        return this.#reboot();
      case "jumble":
        return this.#jumble(leader);
    }
  }

  #elect(leader: NodeId): void {
    const [run, random] = [this.#run, this.#random];
    const waiting = run.servers.filter((node) => run.world.timersOf(node).length > 0);
    if (waiting.length === 0) return this.#calls(leader);
    if (run.isOnDemand)
      return this.#wake({ kind: "timer", index: random.integer(0, 5) }, random.pick(waiting));
    const followers = waiting.filter((node) => !run.outlooks[node]!.leads);
    const node = random.pick(followers.length > 0 ? followers : waiting);
    this.#conversations.begin({ kind: "election", endsOnResponse: true }, node);
  }

  /** One call, or a burst of calls that reach the same servers, which leaves the others far behind. */
  #calls(node: NodeId): void {
    const random = this.#random;
    if (!random.chance(this.#habits.burst)) return this.#wake(this.#call(), node);
    const flow = { ...this.#conversations.audience(node), hops: random.pick([0, allHops, allHops]) };
    for (let count = random.integer(2, 8); count > 0; count--) this.#run.play({ ...this.#call(), ...flow });
  }

  /** A node of a model that sends a single message without being a voter is a client. The conversation is then its server's. */
  #wake(stimulus: Stimulus, node: NodeId): void {
    const [run, conversations] = [this.#run, this.#conversations];
    if (run.voters.includes(node)) return conversations.begin(stimulus, node);
    const before = run.world.cluster.now;
    conversations.play({ ...stimulus, ...alone(node) });
    const [first, second] = run.world.held.filter(({ at }) => at > before);
    if (first === undefined) return;
    if (second === undefined) conversations.begin(deliveryOf(run, first), first.to);
    else conversations.begin({ kind: "resume" }, node);
  }

  #call(): Stimulus {
    const [run, random] = [this.#run, this.#random];
    const { history, clients } = run.world;
    const isFull = history.calls.length >= maxTracers;
    const operation = isFull ? this.#profile.read : random.pick(this.#habits.workload);
    if (clients.length === 0) return { kind: "call", operation, client: 0 };
    const idle = clients.findIndex((client) => !history.isWaiting(client));
    const isRetry = idle === run.reader || random.chance(this.#habits.retry);
    const waiting = [...clients.keys()].filter((client) => history.isWaiting(clients[client]!));
    if (isRetry && waiting.length > 0)
      return { kind: "call", operation, client: random.pick(waiting), isRetry };
    return { kind: "call", operation, client: idle, ...(random.chance(0.8) && { flushes: true }) };
  }

  /** A server has most to forget just after it has acted. */
  #reboot(): void {
    const [{ rounds, servers }, random] = [this.#run, this.#random];
    const node = random.pick(random.chance(0.7) ? (rounds.at(-1)?.group ?? servers) : servers);
    this.#run.play({ kind: "reboot", ...alone(node) });
  }

  /** Single steps in random order, for bugs that need the messages of one term to overtake each other. */
  #jumble(leader: NodeId): void {
    const [run, random] = [this.#run, this.#random];
    for (let left = random.pick([4, 8, 16]); left > 0; left--) {
      const dice = random.unit();
      const recent = run.world.held.filter(({ to }) => to < run.servers.length).slice(-12);
      if (dice < 0.15) run.play({ ...this.#call(), ...alone(leader) });
      else if (dice < 0.25 || recent.length === 0) run.play({ kind: "timer", index: 0, ...alone(leader) });
      else {
        const sent = random.pick(recent);
        this.#conversations.play({ ...deliveryOf(run, sent), ...alone(sent.to) });
      }
    }
  }
}
