// Plays the rounds in which the adversary, and not the clock, decides what happens next.
import type { NodeId, Time } from "../../protocols/core/index.ts";
import type { AdversaryRound, SingleStep } from "./schedule.ts";
import type { Message, World } from "./world.ts";

type RoundOf<Kind> = Extract<AdversaryRound, { readonly kind: Kind }>;

/** The steps after which a round leaves all further messages in flight, so that it ends even if the servers never stop sending. */
const maxRoundSteps = 200;
/** How often a server's timers may make it send messages before an election is given up. */
const maxElectionAttempts = 5;
/** How many timers may fire without a message, for servers that count ticks. */
const maxSilentTimers = 40;
/** The hops within which an attempt must lead to a disk write. A pre-vote takes two of them. */
const maxElectionHops = 6;
/** How many of the latest messages an echo repeats. */
const maxEchoes = 12;

export function playRound(world: World, round: AdversaryRound): void {
  new RoundPlayer(world, round).play();
}

class RoundPlayer {
  readonly #world: World;
  readonly #round: AdversaryRound;
  readonly #start: Time;
  readonly #lastStep: number;
  #hopsLeft: number;

  constructor(world: World, round: AdversaryRound) {
    this.#world = world;
    this.#round = round;
    this.#start = world.cluster.now;
    this.#hopsLeft = round.hops;
    this.#lastStep = world.steps + maxRoundSteps;
  }

  play(): void {
    const [world, round] = [this.#world, this.#round];
    const { crash } = round;
    world.start(round.node);
    hold(world);
    world.plannedCrash = crash ? { node: crash.node, counts: "writes", left: crash.writes } : null;
    this.#stimulate(round);
    this.#settle();
    if (round.kind !== "election") this.#echo();
    while (this.#hopsLeft-- > 0 && world.outbox.length > 0) this.#hop();
    world.plannedCrash = null;
    if (crash) world.start(crash.node);
    this.#settle();
    hold(world);
  }

  #stimulate(round: AdversaryRound): void {
    const world = this.#world;
    switch (round.kind) {
      case "election":
        return this.#elect(round);
      case "timer":
        return fireTimer(world, round.node, round.index);
      case "call":
        return this.#call(round);
      case "late":
        return this.#deliverLate(round);
      case "resume":
        return resume(world, round.node);
      case "reboot":
        world.crash(round.node);
        return world.start(round.node);
    }
  }

  #elect({ node, group, endsOnResponse }: RoundOf<"election">): void {
    const world = this.#world;
    const peers = group.filter((peer) => peer !== node);
    const peerWrites = (): number => peers.reduce((sum, peer) => sum + world.writes[peer]!, 0);
    const fired: string[] = [];
    for (let attempt = 0; attempt < maxElectionAttempts; attempt++) {
      // A server may refuse to vote until its own timeout for the previous leader has expired.
      if (attempt === 3) {
        for (const peer of peers) this.#fireUntilItSends(peer, []);
        hold(world);
      }
      if (!this.#fireUntilItSends(node, fired) || peers.length === 0) return;
      this.#echo();
      const before = peerWrites();
      for (let hop = 0; hop < maxElectionHops && world.outbox.length > 0; hop++) {
        this.#hop();
        if (peerWrites() > before) return;
        if (endsOnResponse === true && this.#hasSent(node)) return void this.#hopsLeft--;
      }
    }
  }

  /**
   * Fires a server's timers in turn, starting with the longest, until it sends a message to another server. Returns whether it did.
   *
   * @param fired the names of the timers that have fired so far, to which this adds.
   */
  #fireUntilItSends(node: NodeId, fired: string[]): boolean {
    const world = this.#world;
    for (let count = 0; count < maxSilentTimers && this.#mayContinue; count++) {
      const timers = world.timersOf(node).toReversed();
      const [timer] = timers.sort((a, b) => fired.lastIndexOf(a.name) - fired.lastIndexOf(b.name));
      if (timer === undefined) return false;
      fired.push(timer.name);
      world.fire(timer);
      this.#settle();
      if (this.#hasSent(node)) return true;
    }
    return false;
  }

  #call({ node, group, operation, client: first, isRetry = false, flushes }: RoundOf<"call">): void {
    const world = this.#world;
    if (world.clients.length === 0) return void world.invoke(node, operation);
    const clients = [...world.clients.slice(first), ...world.clients.slice(0, first)];
    const isPreferred = (client: NodeId): boolean => world.history.isWaiting(client) === isRetry;
    const client = [...clients.filter(isPreferred), ...clients.filter((other) => !isPreferred(other))].find(
      (candidate) => sendCall(world, candidate, node, operation),
    );
    if (client === undefined) return;
    // A client that picks its own server gets there by retrying.
    for (let tries = 1; tries < world.servers && world.outbox.at(-1)?.to !== node; tries++) {
      if (!sendCall(world, client, node, operation)) break;
    }
    const call = world.outbox.pop();
    hold(world);
    if (call === undefined) return;
    if (call.to !== node && !group.includes(call.to)) return void world.held.push(call);
    this.#deliver(call);
    this.#settle();
    if (flushes === true && world.outbox.length === 0) fireTimer(world, node, 0);
  }

  #deliverLate({ node, from, count, skip, isDuplicate = false }: RoundOf<"late">): void {
    const world = this.#world;
    const candidates = (isDuplicate ? world.delivered : world.held).filter(
      (sent) => sent.to === node && (from === undefined || sent.node === from),
    );
    const end = candidates.length - (skip % Math.max(candidates.length, 1));
    const chosen = candidates.slice(Math.max(end - count, 0), end);
    if (!isDuplicate) world.held = world.held.filter((sent) => !chosen.includes(sent));
    for (const sent of this.#round.reverses === true ? chosen.reverse() : chosen) {
      if (!isDuplicate) this.#deliver(sent);
      else if (world.mayDuplicate()) world.deliver(sent);
    }
  }

  #echo(): void {
    const world = this.#world;
    const { node, echo } = this.#round;
    if (echo === undefined) return;
    const isEchoed = (sent: Message): boolean =>
      sent.node === echo && sent.to === node && sent.at <= this.#start;
    const held = world.held.filter(isEchoed);
    const earlier = [...world.delivered.filter(isEchoed), ...held]
      .sort((a, b) => a.id - b.id)
      .slice(-maxEchoes);
    world.held = world.held.filter((sent) => !earlier.includes(sent));
    for (const sent of earlier) {
      if (held.includes(sent)) this.#deliver(sent);
      else if (world.mayDuplicate()) world.deliver(sent);
    }
    this.#settle();
  }

  /** Delivers the messages within the group that are in the outbox now. The responses to them wait for the next hop. */
  #hop(): void {
    const world = this.#world;
    const { group, duplicates, reverses } = this.#round;
    const messages = world.takeOutbox();
    for (const sent of reverses === true ? messages.reverse() : messages) {
      if (this.#mayContinue && group.includes(sent.node) && group.includes(sent.to)) {
        this.#deliver(sent);
        if (duplicates === true && sent.node !== sent.to && world.mayDuplicate()) world.deliver(sent);
        this.#settle();
      } else world.held.push(sent);
    }
  }

  /** Delivers the messages that need no hop: those of a server to itself, and replies to clients. */
  #settle(): void {
    const world = this.#world;
    const deliversReplies = this.#round.holdsReplies !== true;
    const isImmediate = ({ node, to }: Message): boolean =>
      node === to || (deliversReplies && to >= world.servers);
    while (this.#mayContinue) {
      const index = world.outbox.findIndex(isImmediate);
      if (index < 0) return;
      const sent = world.outbox.splice(index, 1)[0]!;
      if (this.#round.holdsOwn === true && sent.to === this.#round.node) world.held.push(sent);
      else world.deliver(sent);
    }
  }

  #deliver(sent: Message): void {
    if (sent.node !== sent.to) this.#world.delivered.push(sent);
    this.#world.deliver(sent);
  }

  #hasSent(node: NodeId): boolean {
    const { outbox, servers } = this.#world;
    return outbox.some((sent) => sent.node === node && sent.to < servers);
  }

  get #mayContinue(): boolean {
    return !this.#world.hasFailed && this.#world.steps < this.#lastStep;
  }
}

function hold(world: World): void {
  for (const sent of world.takeOutbox()) world.held.push(sent);
}

function resume(world: World, node: NodeId): void {
  const latest = world.held.findLast((sent) => sent.node === node && sent.to < world.servers);
  // Outside of periods, each step has its own time.
  const isResumed = (sent: Message): boolean => sent.node === node && sent.at === latest?.at;
  world.outbox = world.held.filter(isResumed);
  world.held = world.held.filter((sent) => !isResumed(sent));
}

function fireTimer(world: World, node: NodeId, index: number): void {
  const timers = world.timersOf(node);
  if (timers.length > 0) world.fire(timers[index % timers.length]!);
}

/** Has a client repeat its open call, or else make a new one. Returns false if it can do neither. */
function sendCall(world: World, client: NodeId, server: NodeId, operation: string): boolean {
  world.targets[client] = server;
  if (!world.history.isWaiting(client)) return world.invoke(client, operation);
  const [timer] = world.timersOf(client);
  if (timer !== undefined) world.fire(timer);
  return timer !== undefined;
}

export function playStep(world: World, step: SingleStep): void {
  const { node, crashAfter } = step;
  hold(world);
  world.plannedCrash = crashAfter === undefined ? null : { node, counts: "effects", left: crashAfter };
  if (step.action === "crash") world.crash(node);
  else if (step.action === "restart") world.start(node);
  else if (step.action === "timer") fireTimer(world, node, step.index);
  else if (step.action === "deliver") {
    const sent = world.held.filter(({ to }) => to === node)[step.index];
    world.held = world.held.filter((other) => other !== sent);
    if (sent !== undefined) world.deliver(sent);
  } else if (step.action === "call") sendCall(world, world.clients[step.client]!, node, step.operation);
  world.plannedCrash = null;
  if (crashAfter !== undefined) world.crash(node);
  for (const sent of world.takeOutbox()) {
    if (sent.to >= world.servers) world.deliver(sent);
    else world.held.push(sent);
  }
}
