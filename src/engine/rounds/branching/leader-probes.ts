import { majoritySize, type NodeId } from "../../../protocols/core/index.ts";
import { sorted } from "../roles.ts";
import { alone, type Flow } from "../schedule.ts";
import type { Message } from "../world.ts";
import { maxTracers } from "./fingerprints.ts";
import { deliveryOf } from "./old-messages.ts";
import { Probes } from "./probes.ts";
import { allHops } from "./tuning.ts";

/** The chance of each probe, if none of those before it has been drawn. The ones that take many steps are rare. */
const probeChances = {
  race: 0.06,
  catchUp: 0.02,
  overrule: 0.02,
  comeBack: 0.07,
  leaveBehind: 0.08,
  rollBack: 0.3,
  splitBrain: 0.4,
  usurp: 0.15,
  isolate: 0.5,
};

/** The chances of the choices within a probe, under the name of the method that makes them. */
const chances = {
  /** A branch skips its remaining moves once a majority lacks a confirmed write. */
  endsEarly: 0.5,
  /** The last read is made although no majority is suspect; a suspect majority restarts before it. */
  end: { readAnyway: 0.3, rebootSuspects: 0.6 },
  /** The isolated leader gets a read instead of a write; restarts before that read; fires a timer before the call. */
  isolate: { readWithRival: 0.7, readWithoutRival: 0.1, reboot: 0.35, heartbeat: 0.5 },
  comeBack: { rivalWrites: 0.6 },
  catchUp: { rebootLeader: 0.5 },
  race: { votersTimeOut: 0.3, rebootVoters: 0.5 },
  rollBack: { pipelineFirst: 0.25 },
  pipeline: { delayResponses: 0.5 },
  splitBrain: { rebootShared: 0.5 },
};

/** The amounts that a probe draws, from a list or from 1 to a maximum. */
const amounts = {
  comeBack: { maxLostWrites: 5 },
  catchUp: { earlierWrites: [0, 0, 12], maxMissedTerms: 2 },
  overrule: { unheardWrites: [1, 4, 7] },
  race: { firstCandidateHops: [2, 3] },
};

/** The probes for a service whose servers elect a leader. */
export class LeaderProbes extends Probes {
  /** The servers whose disks lack some value that a client has had confirmed, if they are a majority. This accuses nobody. */
  get #exposed(): readonly NodeId[] | undefined {
    const { servers, outlooks, confirmed } = this.run;
    for (let write = 1; write <= confirmed; write *= 2) {
      if ((confirmed & write) === 0) continue;
      const lacking = servers.filter((node) => (outlooks[node]!.holds & write) === 0);
      if (lacking.length >= majoritySize(servers.length)) return lacking;
    }
    return undefined;
  }

  override afterMove(): void {}

  override endsEarly(): boolean {
    return this.#exposed !== undefined && this.random.chance(chances.endsEarly);
  }

  /** Ends a branch: runs one of the probes, and has a majority answer a read. */
  override end(): void {
    const [run, random] = [this.run, this.random];
    const [leader, rival] = random.shuffle(run.callable);
    let suspects = this.#exposed;
    if (suspects === undefined) {
      if (leader === undefined || random.chance(probeChances.race)) this.#race();
      else if (random.chance(probeChances.catchUp)) return this.#catchUp(leader);
      else if (random.chance(probeChances.overrule)) return this.#overrule(leader);
      else if (random.chance(probeChances.comeBack)) suspects = this.#comeBack(leader);
      else if (random.chance(probeChances.leaveBehind)) suspects = this.#leaveBehind(leader);
      else if (random.chance(probeChances.rollBack)) this.#rollBack(leader);
      else if (rival !== undefined && random.chance(probeChances.splitBrain)) this.#splitBrain(leader, rival);
      else if (rival === undefined && random.chance(probeChances.usurp)) this.#usurp(leader);
      else if (random.chance(probeChances.isolate)) suspects = this.#isolate(leader, rival);
      run.observe();
      suspects = this.#exposed ?? suspects;
    }
    if (suspects === undefined && (run.confirmed === 0 || !random.chance(chances.end.readAnyway))) return;
    const group = random.shuffle(suspects ?? run.servers).slice(0, majoritySize(run.servers.length));
    // A server may still remember what its disk has lost.
    if (suspects !== undefined && random.chance(chances.end.rebootSuspects)) this.reboot(group);
    for (const node of suspects === undefined ? group.slice(0, 1) : group)
      if (this.#read(node, group)) return;
  }

  /**
   * A leader gets calls that only a minority hears, and then the old messages that it could mistake for responses. If it answers
   * any call, this returns the majority that was left out.
   */
  #isolate(node: NodeId, rival: NodeId | undefined): readonly NodeId[] | undefined {
    const [run, random, { read }] = [this.run, this.random, this.profile];
    const { world, servers, openReads } = run;
    const others = random.shuffle(servers.filter((other) => other !== node));
    const flow = {
      node,
      group: sorted([node, ...others.splice(0, (servers.length >> 1) - 1)]),
      hops: allHops,
    };
    const reads = random.chance(
      rival === undefined ? chances.isolate.readWithoutRival : chances.isolate.readWithRival,
    );
    // A read is stale only if the others have moved on.
    if (reads && rival !== undefined && (run.confirmed & ~run.outlooks[node]!.holds) === 0)
      this.#call(run.write, { node: rival, group: servers.filter((other) => other !== node), hops: allHops });
    if (reads && random.chance(chances.isolate.reboot)) this.reboot([node]);
    const [before, { answers }] = [world.cluster.now, run];
    if (flow.group.length > 1 && random.chance(chances.isolate.heartbeat))
      run.play({ kind: "timer", index: 0, ...flow });
    if (reads) {
      this.#call(read, flow);
      for (const client of openReads)
        run.play({ kind: "call", operation: read, client, isRetry: true, ...flow });
    } else this.#call(run.write, flow);
    const old = world.deliverable.filter(
      (sent) => sent.to === node && sent.node < servers.length && sent.at <= before,
    );
    for (const sent of this.oldMessages.noted(run, old)) run.play({ ...deliveryOf(run, sent), ...flow });
    return run.answers > answers ? others : undefined;
  }

  /** A leader gets a read, and is then replaced without hearing of it. The responses for that read must not confirm a later one. */
  #leaveBehind(leader: NodeId): readonly NodeId[] | undefined {
    const run = this.run;
    const others = run.servers.filter((node) => node !== leader);
    const rival = this.random.pick(others);
    this.#call(this.profile.read, { node: leader, group: run.servers, hops: this.#oneHopOrAll() });
    const elected = this.#elect({ node: rival, group: others, hops: allHops });
    return elected === undefined ? undefined : this.#isolate(leader, elected);
  }

  /**
   * A leader gets writes that only a minority hears, loses them to a rival, and is elected again. Whatever it was told in its
   * first term is then out of date.
   */
  #comeBack(leader: NodeId): readonly NodeId[] | undefined {
    const [run, random] = [this.run, this.random];
    const others = random.shuffle(run.servers.filter((node) => node !== leader));
    const minority = sorted([leader, ...others.splice(0, (run.servers.length >> 1) - 1)]);
    for (let writes = random.integer(1, amounts.comeBack.maxLostWrites); writes > 0; writes--)
      this.#call(run.write, { node: leader, group: minority, hops: allHops });
    const rival = this.#elect({ node: others[0]!, group: sorted(others), hops: this.#oneHopOrAll() });
    if (rival === undefined) return undefined;
    const pair = { node: rival, group: sorted([leader, rival]), hops: allHops };
    run.play({ kind: "timer", index: 0, ...pair });
    if (random.chance(chances.comeBack.rivalWrites)) this.#call(run.write, pair);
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
    const [run, random] = [this.run, this.random];
    const everyone = { group: run.servers, hops: allHops };
    for (let writes = random.pick(amounts.catchUp.earlierWrites); writes > 0; writes--)
      this.#call(run.write, { node, ...everyone });
    this.#call(run.write, alone(node));
    if (random.chance(chances.catchUp.rebootLeader)) this.reboot([node]);
    const others = { group: run.servers.filter((other) => other !== node), hops: allHops };
    let leader = node;
    const candidates = random.shuffle(others.group);
    for (const candidate of candidates.slice(0, random.integer(1, amounts.catchUp.maxMissedTerms))) {
      leader = this.#elect({ node: candidate, ...others }) ?? candidate;
      this.#call(run.write, { node: leader, ...others });
    }
    for (let heartbeats = 4; heartbeats > 0; heartbeats--)
      run.play({ kind: "timer", index: 0, node: leader, group: sorted([node, leader]), hops: allHops });
    this.#read(node, run.servers);
  }

  /**
   * A leader gets writes that nobody hears, a rival wins an election unheard, and the leader returns. As soon as it has answered
   * a call, the rival runs again, while the repair of the logs may be only half done.
   */
  #overrule(leader: NodeId): void {
    const [run, random] = [this.run, this.random];
    const [rival, ...rest] = random.shuffle(run.servers.filter((node) => node !== leader)) as [
      NodeId,
      ...NodeId[],
    ];
    const peers = rest.slice(0, run.servers.length >> 1);
    for (let writes = random.pick(amounts.overrule.unheardWrites); writes > 0; writes--)
      this.#call(run.write, alone(leader));
    if (this.#elect({ node: rival, group: sorted([rival, ...peers]), hops: 1 }) !== rival) return;
    this.#call(run.write, alone(rival));
    const [flow, before] = [{ node: leader, group: sorted([leader, ...peers]) }, run.answers];
    this.#elect({ ...flow, hops: 1 });
    for (let trips = 6; trips > 0 && run.answers === before; trips--)
      run.play({ kind: "resume", ...flow, hops: 2 });
    if (run.answers > before) this.#read(rival, [rival, ...peers]);
  }

  /** Two followers time out together, and ask the same voters in turn. A voter may time out or restart in between. */
  #race(): void {
    const [run, random] = [this.run, this.random];
    const [first, second] = random.shuffle(run.servers.filter((node) => !run.outlooks[node]!.leads));
    if (first === undefined || second === undefined) return;
    const voters = random
      .shuffle(run.servers.filter((node) => node !== first && node !== second))
      .slice(0, run.servers.length >> 1);
    const flow = (node: NodeId, hops: number): Flow => ({ node, group: sorted([node, ...voters]), hops });
    for (const node of [first, second]) {
      const writes = run.world.writes[node];
      run.play({ kind: "timer", index: 0, ...alone(node) });
      // A candidate that has written nothing yet is holding a pre-vote.
      if (run.world.writes[node] === writes) run.play({ kind: "resume", ...flow(node, 2) });
    }
    if (random.chance(chances.race.votersTimeOut))
      for (const node of voters)
        run.play({ kind: "timer", index: 0, node, group: sorted([node, first]), hops: 2 });
    run.play({ kind: "resume", ...flow(first, random.pick(amounts.race.firstCandidateHops)) });
    if (random.chance(chances.race.rebootVoters)) this.reboot(voters);
    run.play({ kind: "resume", ...flow(second, 2) });
    run.observe();
    if (!run.outlooks[first]!.leads || !run.outlooks[second]!.leads) return;
    run.play({ kind: "timer", index: 0, ...flow(first, allHops) });
    this.#splitBrain(first, second);
  }

  /** One hop leaves the responses to a call in flight, and ends an election before the winner has been heard. */
  #oneHopOrAll(): number {
    return this.random.pick([1, allHops]);
  }

  /** Returns the group's leader afterwards, if it has one. Where leadership rotates, that need not be the server that timed out. */
  #elect(flow: Flow): NodeId | undefined {
    const run = this.run;
    run.play({ kind: "election", ...flow });
    run.observe();
    return [flow.node, ...flow.group].find((node) => run.outlooks[node]!.leads);
  }

  /**
   * A leader repeats what it has not seen acknowledged, and then gets the acknowledgements after all. Any message that would now
   * make a server erase a confirmed write is delivered.
   */
  #rollBack(node: NodeId): void {
    const run = this.run;
    const deliver = (sent: Message): void => run.play({ ...deliveryOf(run, sent), ...alone(sent.to) });
    if (this.random.chance(chances.rollBack.pipelineFirst)) this.#pipeline(node);
    run.play({ kind: "timer", index: 0, ...alone(node) });
    const inFlight = run.world.held.filter(
      (sent) => sent.node < run.servers.length && sent.to < run.servers.length,
    );
    const toLeader = inFlight.filter(({ to }) => to === node);
    for (const sent of this.oldMessages.noted(run, toLeader)) deliver(sent);
    run.observe();
    const toOthers = inFlight.filter(({ to }) => to !== node);
    for (const sent of this.oldMessages.erasing(run, toOthers)) deliver(sent);
  }

  /**
   * A leader's two writes reach different halves of its peers, and the first half responds. The second half's responses are either
   * delayed, or followed by both writes in order.
   */
  #pipeline(node: NodeId): void {
    const run = this.run;
    const slow = this.random.shuffle(run.servers.filter((other) => other !== node));
    const fast = slow.splice(0, slow.length >> 1);
    const before = run.world.cluster.now;
    for (const peers of [fast, slow])
      this.#call(run.write, { node, group: sorted([node, ...peers]), hops: 1 });
    const writes = run.world.deliverable.filter(({ to, at }) => slow.includes(to) && at > before);
    const isDelayed = this.random.chance(chances.pipeline.delayResponses);
    for (const peer of isDelayed ? fast : [...fast, ...slow])
      run.play({ kind: "resume", node: peer, group: sorted([node, peer]), hops: 1 });
    if (isDelayed) return;
    for (const sent of writes.sort((a, b) => a.id - b.id))
      run.play({ ...deliveryOf(run, sent), ...alone(sent.to) });
  }

  /** The other servers restart, which may make them forget their votes, and elect a second leader. */
  #usurp(leader: NodeId): void {
    const [run, random] = [this.run, this.random];
    const others = run.servers.filter((node) => node !== leader);
    const node = random.pick(others);
    this.reboot(others);
    run.play({ kind: "election", endsOnResponse: true, node, group: others, hops: allHops });
    this.#splitBrain(leader, node);
  }

  /** Each of two leaders gets a write and a majority without the other. The servers that they share may restart first. */
  #splitBrain(first: NodeId, second: NodeId): void {
    const [run, random] = [this.run, this.random];
    const others = random.shuffle(run.servers.filter((node) => node !== first && node !== second));
    const peers = others.slice(0, run.servers.length >> 1);
    if (random.chance(chances.splitBrain.rebootShared)) this.reboot(peers);
    const before = run.answers;
    for (const node of [first, second]) {
      this.#call(run.write, { node, group: sorted([node, ...peers]), hops: allHops });
      if (run.answers === before) return;
    }
  }

  /** A server runs for election and gets a read. Returns whether the read was answered. */
  #read(node: NodeId, group: readonly NodeId[]): boolean {
    const flow = { node, group: sorted(group), hops: allHops };
    this.run.play({ kind: "election", ...flow });
    this.callRead(flow);
    return !this.isReadOpen;
  }

  #call(operation: string, flow: Flow): void {
    const { world, reader } = this.run;
    const client = world.clients.findIndex((one) => !world.history.isWaiting(one));
    if (client < reader && world.history.calls.length < maxTracers)
      this.run.play({ kind: "call", operation, client, flushes: true, ...flow });
  }
}
