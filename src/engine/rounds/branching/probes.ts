import { majoritySize, type NodeId, type Random } from "../../../protocols/core/index.ts";
import type { Profile } from "../profile.ts";
import { sorted } from "../roles.ts";
import { alone, type AdversaryRound, type Flow } from "../schedule.ts";
import type { Message } from "../world.ts";
import { allHops } from "./conversations.ts";
import { maxTracers, mix, orderOf, shapeOf } from "./fingerprints.ts";
import { deliveryOf, type OldMessages } from "./old-messages.ts";
import type { BranchingRun } from "./run.ts";

/**
 * Most moves would repair a dangerous situation before a client notices it. A probe instead tries what no correct service allows: an
 * answer from a minority, two leaders that both commit, or a majority that has forgotten a confirmed value.
 */
export class Probes {
  readonly #run: BranchingRun;
  readonly #profile: Profile;
  readonly #random: Random;
  readonly #oldMessages: OldMessages;
  /** The disks that have been probed after a restart, which would give the same results again. */
  readonly #probed = new Set<number>();

  constructor(run: BranchingRun, profile: Profile, random: Random, oldMessages: OldMessages) {
    this.#run = run;
    this.#profile = profile;
    this.#random = random;
    this.#oldMessages = oldMessages;
  }

  /** The servers whose disks lack some value that a client has had confirmed, if they are a majority. This accuses nobody. */
  get exposed(): readonly NodeId[] | undefined {
    const { servers, outlooks, confirmed } = this.#run;
    for (let write = 1; write <= confirmed; write *= 2) {
      if ((confirmed & write) === 0) continue;
      const lacking = servers.filter((node) => (outlooks[node]!.holds & write) === 0);
      if (lacking.length >= majoritySize(servers.length)) return lacking;
    }
    return undefined;
  }

  /** Ends a branch of a service with leaders: probes a leader, and has a majority answer a read. */
  end(): void {
    const [run, random] = [this.#run, this.#random];
    const [leader, rival] = random.shuffle(run.callable);
    let suspects = this.exposed;
    if (suspects === undefined && leader !== undefined) {
      if (random.chance(0.02)) return this.#catchUp(leader);
      if (random.chance(0.06)) suspects = this.#comeBack(leader);
      else if (random.chance(0.08)) suspects = this.#leaveBehind(leader);
      else if (random.chance(0.3)) this.#rollBack(leader);
      else if (rival !== undefined && random.chance(0.4)) this.#splitBrain(leader, rival);
      else if (rival === undefined && random.chance(0.15)) this.#usurp(leader);
      else if (random.chance(0.5)) suspects = this.#isolate(leader, rival);
      run.observe();
      suspects = this.exposed ?? suspects;
    }
    if (suspects === undefined && (run.confirmed === 0 || !random.chance(0.3))) return;
    const group = random.shuffle(suspects ?? run.servers).slice(0, majoritySize(run.servers.length));
    // A server may still remember what its disk has lost.
    if (suspects !== undefined && random.chance(0.6)) this.#reboot(group);
    for (const node of suspects === undefined ? group.slice(0, 1) : group)
      if (this.#read(node, group)) return;
  }

  /**
   * A leader gets calls that only a minority hears, and then the old messages that it could mistake for responses. If it answers
   * any call, this returns the majority that was left out.
   */
  #isolate(node: NodeId, rival: NodeId | undefined): readonly NodeId[] | undefined {
    const [run, random, { read }] = [this.#run, this.#random, this.#profile];
    const { world, servers, openReads } = run;
    const others = random.shuffle(servers.filter((other) => other !== node));
    const flow = {
      node,
      group: sorted([node, ...others.splice(0, (servers.length >> 1) - 1)]),
      hops: allHops,
    };
    const reads = random.chance(rival === undefined ? 0.1 : 0.7);
    // A read is stale only if the others have moved on.
    if (reads && rival !== undefined && (run.confirmed & ~run.outlooks[node]!.holds) === 0)
      this.#call(run.write, { node: rival, group: servers.filter((other) => other !== node), hops: allHops });
    if (reads && random.chance(0.35)) this.#reboot([node]);
    const [before, { answers }] = [world.cluster.now, run];
    if (flow.group.length > 1 && random.chance(0.5)) run.play({ kind: "timer", index: 0, ...flow });
    if (reads) {
      this.#call(read, flow);
      for (const client of openReads)
        run.play({ kind: "call", operation: read, client, isRetry: true, ...flow });
    } else this.#call(run.write, flow);
    const old = world.deliverable.filter(
      (sent) => sent.to === node && sent.node < servers.length && sent.at <= before,
    );
    for (const sent of this.#oldMessages.noted(run, old)) run.play({ ...deliveryOf(run, sent), ...flow });
    return run.answers > answers ? others : undefined;
  }

  /** A leader gets a read, and is then replaced without hearing of it. The responses for that read must not confirm a later one. */
  #leaveBehind(leader: NodeId): readonly NodeId[] | undefined {
    const run = this.#run;
    const others = run.servers.filter((node) => node !== leader);
    const rival = this.#random.pick(others);
    this.#call(this.#profile.read, { node: leader, group: run.servers, hops: this.#oneHopOrAll() });
    const elected = this.#elect({ node: rival, group: others, hops: allHops });
    return elected === undefined ? undefined : this.#isolate(leader, elected);
  }

  /**
   * A leader gets writes that only a minority hears, loses them to a rival, and is elected again. Whatever it was told in its
   * first term is then out of date.
   */
  #comeBack(leader: NodeId): readonly NodeId[] | undefined {
    const [run, random] = [this.#run, this.#random];
    const others = random.shuffle(run.servers.filter((node) => node !== leader));
    const minority = sorted([leader, ...others.splice(0, (run.servers.length >> 1) - 1)]);
    for (let writes = random.integer(1, 5); writes > 0; writes--)
      this.#call(run.write, { node: leader, group: minority, hops: allHops });
    const rival = this.#elect({ node: others[0]!, group: sorted(others), hops: this.#oneHopOrAll() });
    if (rival === undefined) return undefined;
    const pair = { node: rival, group: sorted([leader, rival]), hops: allHops };
    run.play({ kind: "timer", index: 0, ...pair });
    if (random.chance(0.6)) this.#call(run.write, pair);
    const elected = this.#elect({
      node: leader,
      group: sorted([leader, ...others]),
      hops: this.#oneHopOrAll(),
    });
    return elected === undefined ? undefined : this.#isolate(elected, undefined);
  }

  /**
   * A leader, perhaps after many writes, gets one that nobody hears, and misses a term or two. Once it has caught up, it answers a
   * read, which is the only way for a client to see what it has applied.
   */
  #catchUp(node: NodeId): void {
    const [run, random] = [this.#run, this.#random];
    const everyone = { group: run.servers, hops: allHops };
    for (let writes = random.pick([0, 0, 12]); writes > 0; writes--)
      this.#call(run.write, { node, ...everyone });
    this.#call(run.write, alone(node));
    if (random.chance(0.5)) this.#reboot([node]);
    const others = { group: run.servers.filter((other) => other !== node), hops: allHops };
    let leader = node;
    for (const candidate of random.shuffle(others.group).slice(0, random.integer(1, 2))) {
      leader = this.#elect({ node: candidate, ...others }) ?? candidate;
      this.#call(run.write, { node: leader, ...others });
    }
    for (let heartbeats = 4; heartbeats > 0; heartbeats--)
      run.play({ kind: "timer", index: 0, node: leader, group: sorted([node, leader]), hops: allHops });
    this.#read(node, run.servers);
  }

  /** One hop leaves the responses to a call in flight, and ends an election before the winner has been heard. */
  #oneHopOrAll(): number {
    return this.#random.pick([1, allHops]);
  }

  /** Returns the group's leader afterwards, if it has one. Where leadership rotates, that need not be the server that timed out. */
  #elect(flow: Flow): NodeId | undefined {
    const run = this.#run;
    run.play({ kind: "election", ...flow });
    run.observe();
    return [flow.node, ...flow.group].find((node) => run.outlooks[node]!.leads);
  }

  /**
   * A leader repeats what it has not seen acknowledged, and then gets the acknowledgements after all. Any message that would now
   * make a server erase a confirmed write is delivered.
   */
  #rollBack(node: NodeId): void {
    const run = this.#run;
    const deliver = (sent: Message): void => run.play({ ...deliveryOf(run, sent), ...alone(sent.to) });
    if (this.#random.chance(0.25)) this.#pipeline(node);
    run.play({ kind: "timer", index: 0, ...alone(node) });
    const inFlight = run.world.held.filter(
      (sent) => sent.node < run.servers.length && sent.to < run.servers.length,
    );
    const toLeader = inFlight.filter(({ to }) => to === node);
    for (const sent of this.#oldMessages.noted(run, toLeader)) deliver(sent);
    run.observe();
    const toOthers = inFlight.filter(({ to }) => to !== node);
    for (const sent of this.#oldMessages.erasing(run, toOthers)) deliver(sent);
  }

  /** A leader's two writes reach different halves of its peers, and only the first half's responses arrive. */
  #pipeline(node: NodeId): void {
    const run = this.#run;
    const slow = this.#random.shuffle(run.servers.filter((other) => other !== node));
    const fast = slow.splice(0, slow.length >> 1);
    for (const peers of [fast, slow])
      this.#call(run.write, { node, group: sorted([node, ...peers]), hops: 1 });
    for (const peer of fast) run.play({ kind: "resume", node: peer, group: sorted([node, peer]), hops: 1 });
  }

  /** The other servers restart, which may make them forget their votes, and elect a second leader. */
  #usurp(leader: NodeId): void {
    const [run, random] = [this.#run, this.#random];
    const others = run.servers.filter((node) => node !== leader);
    const node = random.pick(others);
    this.#reboot(others);
    run.play({ kind: "election", endsOnResponse: true, node, group: others, hops: allHops });
    this.#splitBrain(leader, node);
  }

  /** Each of two leaders gets a write and a majority without the other. The servers that they share may restart first. */
  #splitBrain(first: NodeId, second: NodeId): void {
    const [run, random] = [this.#run, this.#random];
    const others = random.shuffle(run.servers.filter((node) => node !== first && node !== second));
    const peers = others.slice(0, run.servers.length >> 1);
    if (random.chance(0.5)) this.#reboot(peers);
    const before = run.answers;
    for (const node of [first, second]) {
      this.#call(run.write, { node, group: sorted([node, ...peers]), hops: allHops });
      if (run.answers === before) return;
    }
  }

  #call(operation: string, flow: Flow): void {
    const { world, reader } = this.#run;
    const client = world.clients.findIndex((one) => !world.history.isWaiting(one));
    if (client < reader && world.history.calls.length < maxTracers)
      this.#run.play({ kind: "call", operation, client, flushes: true, ...flow });
  }

  /**
   * Once a single value is chosen, the majorities that know least of it restart and get another proposal. The run is taken back
   * after each of these probes unless it has failed.
   */
  challenge(): void {
    const [run, random] = [this.#run, this.#random];
    const { servers, outlooks, confirmed } = run;
    if (confirmed === 0) return;
    const [disks, numbers] = [outlooks.map(({ disk }) => disk), [] as number[]];
    const key = mix(mix(confirmed, shapeOf(disks, numbers)), orderOf(numbers));
    if (this.#probed.has(key)) return;
    this.#probed.add(key);
    const knows = (node: NodeId): number => Number((outlooks[node]!.holds & confirmed) !== 0);
    const byKnowledge = random.shuffle(servers).toSorted((a, b) => knows(a) - knows(b));
    const ignorant = byKnowledge.slice(0, servers.length >> 1);
    if (ignorant.some((node) => knows(node) === 1)) return;
    const restore = run.checkpoint();
    for (const last of byKnowledge.slice(ignorant.length)) {
      const group = [...ignorant, last];
      for (const node of [ignorant[0]!, last]) {
        this.#reboot(group);
        this.#read(node, group);
        run.world.checkHistory();
        if (run.world.hasFailed) return;
        restore();
      }
    }
  }

  /**
   * Once a single value is chosen, a proposer that does not know it starts another ballot. Old messages arrive first, then the
   * responses of the other servers that do not know the value, and only then is everybody connected.
   */
  mislead(): void {
    const [run, random] = [this.#run, this.#random];
    const { servers, outlooks, confirmed, world } = run;
    if (confirmed === 0) return;
    const ignorant = servers.filter((node) => (outlooks[node]!.holds & confirmed) === 0);
    const proposers = ignorant.filter((node) => world.timersOf(node).length > 0);
    if (proposers.length === 0) return;
    const node = random.pick(proposers);
    const old = world.deliverable.filter((sent) => sent.to === node && !ignorant.includes(sent.node));
    for (let ballots = random.integer(1, 3); ballots > 0; ballots--)
      run.play({ kind: "timer", index: 0, ...alone(node) });
    const [noted] = this.#oldMessages.noted(run, old);
    if (noted === undefined) return;
    run.play({ ...deliveryOf(run, noted), ...alone(node) });
    run.play({ kind: "resume", node, group: ignorant, hops: 2 });
    run.play({ kind: "resume", node, group: servers, hops: allHops });
  }

  #reboot(group: readonly NodeId[]): void {
    if (!this.#profile.hasCrashes) return;
    for (const node of group) this.#run.play({ kind: "reboot", node, group: sorted(group), hops: allHops });
  }

  /** Returns whether the read was answered. */
  #read(node: NodeId, group: readonly NodeId[]): boolean {
    const run = this.#run;
    const isOpen = (): boolean => run.world.history.isWaiting(run.world.clients[run.reader]!);
    const flow = { node, group: sorted(group), hops: allHops };
    const election: AdversaryRound = { kind: "election", ...flow };
    if (!run.isOnDemand) run.play(election);
    const operation = this.#profile.read;
    run.play({ kind: "call", operation, client: run.reader, flushes: true, isRetry: isOpen(), ...flow });
    // A first ballot may be too low, or a fast one.
    for (let ballots = run.isOnDemand ? 3 : 0; ballots > 0 && isOpen(); ballots--) run.play(election);
    return !isOpen();
  }
}
