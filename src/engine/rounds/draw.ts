// Draws random schedules. Consensus protocols go wrong when leadership changes while an entry is only partly replicated, so a
// schedule is a sequence of terms: an election, followed by a few rounds that each reach only some servers.
import { createRandom, milliseconds, seconds, type NodeId, type Random } from "../../protocols/core/index.ts";
import { scheduleLimits } from "./parse.ts";
import { drawRates, type Profile } from "./profile.ts";
import { Roles, sorted } from "./roles.ts";
import type { Flow, Period, Round, Schedule, Stimulus } from "./schedule.ts";

const allHops = scheduleLimits.hops;

/** The longest timeout while progress is checked. */
const maxTimeout = seconds(1);

export function drawSchedule(profile: Profile, seed: number): Schedule {
  return new ScheduleDrawer(profile, createRandom(seed, "schedule")).draw(seed);
}

class ScheduleDrawer {
  readonly #profile: Profile;
  readonly #random: Random;
  readonly #rates: ReturnType<typeof drawRates>;
  readonly #roles: Roles;
  readonly #clients: number;
  readonly #workload: readonly string[];
  readonly #rounds: Round[] = [];
  /** The servers that took part in the latest round. */
  #latest: readonly NodeId[];

  constructor(profile: Profile, random: Random) {
    this.#profile = profile;
    this.#random = random;
    this.#rates = drawRates(random, profile);
    this.#roles = new Roles(random.pick(profile.servers), random);
    this.#latest = this.#roles.all;
    this.#clients = random.pick(profile.clients);
    this.#workload = random.pick(profile.workloads);
  }

  draw(seed: number): Schedule {
    const random = this.#random;
    const { terms, snapshotEvery } = this.#profile;
    for (let term = random.pick(terms); term > 0; term--) this.#term();
    const ending = this.#ending();
    const rounds = [...this.#rounds.slice(0, scheduleLimits.rounds - ending.length), ...ending];
    const [servers, clients] = [this.#roles.all.length, this.#clients];
    return { version: 1, servers, clients, snapshotEvery: random.pick(snapshotEvery), seed, rounds };
  }

  #term(): void {
    const [random, rates, roles] = [this.#random, this.#rates, this.#roles];
    roles.changeLeader();
    const { leader } = roles;
    // With fewer than three servers, no majority can leave one behind.
    if (roles.all.length > 2 && random.chance(rates.catchUp)) return this.#catchUpTerm();
    if (random.chance(rates.callFirst))
      this.#add(this.#call(), leader, this.#group(leader), random.pick([0, 0, 0, 1]));
    if (random.chance(rates.period)) this.#rounds.push(this.#roughPeriod());
    else this.#election();
    this.#disturb();
    const min = Math.min(rates.callsPerTerm, random.chance(0.8) ? 1 : 0);
    for (let calls = random.integer(min, rates.callsPerTerm); calls > 0; calls--) {
      const node = this.#mostlyLeader();
      this.#add(this.#call(), node, this.#group(node), this.#hops());
      this.#disturb();
    }
  }

  /** A server misses some calls, catches up, and is needed for further ones. Then it gets old messages, one at a time. */
  #catchUpTerm(): void {
    const [random, roles] = [this.#random, this.#roles];
    const { leader } = roles;
    const laggard = roles.outside([leader])[0]!;
    const without = roles.allies(leader, laggard);
    const replaced = random.pick(without.filter((node) => node !== leader));
    this.#add({ kind: "election" }, leader, without, allHops);
    for (const group of [without, sorted(without.map((node) => (node === replaced ? laggard : node)))]) {
      for (let calls = random.integer(1, 4); calls > 0; calls--) {
        this.#add(this.#call(), leader, group, random.chance(0.1) ? this.#hops() : allHops);
        if (random.chance(0.4)) this.#add({ kind: "timer", index: 0 }, leader, group, allHops);
      }
    }
    for (let count = random.integer(0, 3); count > 0; count--) {
      const late = {
        kind: "late",
        from: leader,
        count: 1,
        skip: random.integer(0, 20),
        isDuplicate: random.chance(0.7),
      } as const;
      this.#add(late, laggard, [laggard], 0);
    }
    this.#disturb();
  }

  #election(): void {
    const random = this.#random;
    const { leader, quorum } = this.#roles;
    if (!random.chance(this.#rates.partialElection))
      return this.#add({ kind: "election" }, leader, quorum, allHops);
    const hops = random.pick([0, 1, 1, 1, 1, 1, 2, 3]);
    const election = { kind: "election", endsOnResponse: random.chance(this.#rates.endOnResponse) } as const;
    this.#add(election, leader, random.chance(0.1) ? this.#roles.minority(leader) : quorum, hops);
    if (hops !== 1 || random.chance(0.25)) return;
    // The winner's first messages reach other servers than those that elected it.
    if (random.chance(0.5)) this.#disturb();
    this.#add({ kind: "resume" }, leader, this.#group(leader), this.#hops());
  }

  #call(): Stimulus {
    const [random, rates] = [this.#random, this.#rates];
    return {
      kind: "call",
      operation: random.pick(this.#workload),
      client: random.chance(rates.firstClient) ? 0 : random.integer(0, this.#clients - 1),
      ...(random.chance(rates.retry) && { isRetry: true }),
      ...(random.chance(rates.flush) && { flushes: true }),
    };
  }

  /** Perhaps adds crashes, a rival, late messages and a timer. */
  #disturb(): void {
    const [random, rates, roles] = [this.#random, this.#rates, this.#roles];
    if (random.chance(rates.reboot)) {
      // A server has most to forget just after it has acted.
      const suspects = random.chance(0.8) ? this.#latest : roles.all;
      const followers = suspects.filter((node) => node !== roles.leader);
      const victims = random.pick([[random.pick(suspects)], [random.pick(suspects)], followers, suspects]);
      roles.noteDisturbance(victims);
      for (const node of victims)
        this.#rounds.push({ kind: "reboot", node, group: suspects, hops: random.pick([0, allHops]) });
    }
    if (roles.previousLeader !== roles.leader && random.chance(rates.rival)) this.#rival();
    while (random.chance(rates.late)) this.#late();
    if (random.chance(rates.timer)) {
      const node = this.#mostlyLeader();
      this.#add({ kind: "timer", index: random.integer(0, 3) }, node, this.#group(node), this.#hops());
    }
  }

  /** The previous leader carries on as if it had not been replaced. */
  #rival(): void {
    const [random, roles] = [this.#random, this.#roles];
    const { previousLeader: rival } = roles;
    const resumes = this.#profile.electsOnDemand === true || random.chance(0.4);
    const group = random.chance(0.6) ? roles.opposition() : this.#group(rival);
    this.#add(resumes ? { kind: "resume" } : this.#call(), rival, group, this.#hops());
  }

  #late(): void {
    const [random, roles] = [this.#random, this.#roles];
    const node = random.chance(0.3) ? roles.leader : random.pick(roles.all);
    const [from] = roles.outside([node]);
    const late = {
      kind: "late",
      ...(from !== undefined && random.chance(0.6) && { from }),
      count: random.pick([1, 2, 4, 8]),
      skip: random.chance(0.5) ? 0 : random.integer(1, 12),
      ...(random.chance(from === undefined ? 0.8 : this.#rates.duplicate) && { isDuplicate: true }),
    } as const;
    this.#add(late, node, this.#group(node), this.#hops());
  }

  #add(stimulus: Stimulus, node: NodeId, group: readonly NodeId[], hops: number): void {
    const [random, rates] = [this.#random, this.#rates];
    const [echo] = random.chance(rates.echo) ? this.#roles.formerVoters(node) : [];
    const flow: Flow = {
      node,
      group,
      hops,
      ...(echo !== undefined && { echo }),
      ...(random.chance(rates.holdReplies) && { holdsReplies: true }),
      ...(random.chance(rates.duplicateAll) && { duplicates: true }),
      ...(random.chance(rates.reverse) && { reverses: true }),
      ...(random.chance(rates.crashInStep) && {
        crash: { node: random.pick(group), writes: random.pick([0, 0, 1, 2]) },
      }),
    };
    this.#rounds.push({ ...stimulus, ...flow });
    this.#latest = hops > 0 || stimulus.kind === "election" ? group : [node];
    if (node === this.#roles.leader) this.#roles.noteProgress(this.#latest);
    else this.#roles.noteDisturbance(this.#latest);
  }

  /** Real timers let a design make progress even if the adversary's idea of an election does not fit it. */
  #roughPeriod(): Period {
    const [random, roles] = [this.#random, this.#roles];
    return {
      kind: "period",
      cutOff: sorted(roles.outside(roles.quorum)),
      calls: Array.from({ length: random.integer(1, 6) }, () => random.pick(this.#workload)),
      concurrency: random.integer(1, this.#clients),
      via: roles.leader,
      duration: milliseconds(random.integer(200, 1_000)),
      latency: { min: milliseconds(1), max: milliseconds(random.pick([5, 30, 100])) },
      loss: random.pick([0, 0.1, 0.3]),
      duplication: random.pick([0, 0.2]),
    };
  }

  /** Ends the faults, and reads what has survived them. */
  #ending(): readonly Round[] {
    const [random, roles] = [this.#random, this.#roles];
    const { read, deadline, hasCrashes, electsOnDemand = false } = this.#profile;
    roles.changeLeader();
    if (deadline === undefined || random.chance(0.8)) {
      const flow = { node: roles.leader, group: roles.quorum, hops: allHops };
      const election: Round = { kind: "election", ...flow };
      const call: Round = { kind: "call", operation: read, client: 0, flushes: true, ...flow };
      return electsOnDemand ? [call, election] : [election, call];
    }
    return [
      {
        kind: "period",
        [hasCrashes && random.chance(0.7) ? "down" : "cutOff"]: sorted(roles.outside(roles.quorum)),
        calls: [random.pick(this.#workload), read],
        deadline,
        maxTimeout,
        ...(random.chance(0.2) && { releases: true }),
      },
    ];
  }

  #mostlyLeader(): NodeId {
    const [random, roles] = [this.#random, this.#roles];
    if (!random.chance(this.#rates.otherServer)) return roles.leader;
    return random.chance(0.7) ? roles.previousLeader : random.pick(roles.all);
  }

  #group(node: NodeId): readonly NodeId[] {
    const [random, rates, roles] = [this.#random, this.#rates, this.#roles];
    if (roles.quorum.includes(node) && !random.chance(rates.otherGroup)) return roles.quorum;
    if (random.chance(rates.minority)) return roles.minority(node);
    if (random.chance(0.15)) return roles.all;
    // The previous leader stays dangerous for as long as it hears nothing.
    const excludesPrevious = node !== roles.previousLeader && random.chance(0.6);
    return excludesPrevious ? roles.allies(node, roles.previousLeader) : roles.majority(node);
  }

  #hops(): number {
    return this.#random.chance(this.#rates.partialRound)
      ? this.#random.pick([0, 1, 1, 1, 2, 2, 3, 4])
      : allHops;
  }
}
