import {
  nodes,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type ProtocolTypes,
  type Time,
  type Transition,
} from "../../../protocols/core/index.ts";
import type { StepTaken } from "../../sim/index.ts";
import { playRound } from "../adversary.ts";
import type { ClientCall } from "../history.ts";
import type { Profile } from "../profile.ts";
import type { AdversaryRound, Flow, Schedule } from "../schedule.ts";
import type { System } from "../system.ts";
import { World } from "../world.ts";
import { tracer, writesIn } from "./fingerprints.ts";

/** What can be told about a server from outside. */
export interface Outlook {
  /** The state and the disk from which the rest was derived. */
  readonly state: unknown;
  readonly disk: unknown;
  /** The writes that its disk holds, and those that it held earlier. */
  readonly holds: number;
  readonly lost: number;
  /** Whether it would act on a new call by itself, and how often it has begun to. */
  readonly leads: boolean;
  readonly terms: number;
  readonly hasRestarted: boolean;
  /** When it last restarted or began a ballot. A message from before then is stale. */
  readonly since: Time;
}

/** The part of a mode that says how to interpret what the servers do. */
export interface RunRules {
  /** The traced writes in a disk, an operation or a result, as a bit mask. */
  writesIn(data: unknown): number;
  /** For each server, the input with which a look ahead tests whether it leads. A server without one never leads. */
  trialCalls(run: BranchingRun, system: System): ReadonlyMap<NodeId, Input<ProtocolTypes>>;
  /** The servers at which a call is worthwhile. */
  callable(run: BranchingRun): readonly NodeId[];
  /** Whether a timeout at this server makes earlier messages stale. */
  timeoutBeginsBallot(outlook: Outlook): boolean;
  /** Whether a disk write after this input marks a node as a voter. Until one is marked, all servers count as voters. */
  revealsVoter(input: Input<ProtocolTypes>): boolean;
}

/** A crash within a step, as a round plans it. */
export type Tear = NonNullable<Flow["crash"]>;

/** The messages to itself that a look ahead follows. */
const maxOwnMessages = 8;

/** A run that is built one round at a time, and that can be taken back to any moment between two rounds. */
export class BranchingRun {
  readonly world: World;
  readonly servers: readonly NodeId[];
  /** This client makes only the last call of a run, so until then a look ahead may pretend that it calls. */
  readonly reader: number;
  /** The name of an operation that a leader has to replicate. */
  readonly write: string;
  /** The servers of which quorums are made. In a model, they are the nodes that a message has ever made write to disk, if any. */
  voters: readonly NodeId[];
  rounds: readonly AdversaryRound[] = [];
  outlooks: readonly Outlook[];
  /** The disk writes of the latest round that came after another effect of their step, so that a crash could separate them. */
  tears: Tear[] = [];
  /** Whether any server has sent a message to itself. */
  sendsToItself = false;
  readonly #empty: Schedule;
  readonly #protocol: Protocol<ProtocolTypes>;
  readonly #rules: RunRules;
  readonly #trialCalls: ReadonlyMap<NodeId, Input<ProtocolTypes>>;
  readonly #writers = new Set<NodeId>();
  #writesBefore: readonly number[];

  constructor(system: System, empty: Schedule, { workloads }: Profile, rules: RunRules) {
    const traced = { ...system, workload: () => system.workload(tracer) };
    const onStep = (step: StepTaken<ProtocolTypes>): void => this.#note(step);
    this.world = new World(traced, empty, { checksAtEnd: true, isTrusted: true, onStep });
    this.servers = nodes(empty.servers);
    this.voters = this.servers;
    this.#rules = rules;
    this.write = workloads[0]![0]!;
    this.reader = empty.clients - 1;
    this.#empty = empty;
    this.#protocol = system.protocol(() => 0, true);
    this.#writesBefore = [...this.world.writes];
    const blank = { holds: 0, lost: 0, leads: false, terms: 0, hasRestarted: false, since: 0 };
    this.outlooks = this.servers.map(() => ({ ...blank, state: undefined, disk: null }));
    this.#trialCalls = rules.trialCalls(this, system);
  }

  get schedule(): Schedule {
    return { ...this.#empty, rounds: this.rounds };
  }

  /** The writes that a reply has confirmed: those that it contains, or else the one that it acknowledges. */
  get confirmed(): number {
    let writes = 0;
    for (const call of this.world.history.calls)
      if (call.returnedAt !== null)
        writes |= this.#rules.writesIn(call.result) || this.#rules.writesIn(call.operation);
    return writes;
  }

  /** The number of calls that have been answered. */
  get answers(): number {
    return this.world.history.calls.filter(({ returnedAt }) => returnedAt !== null).length;
  }

  /** The calls that write nothing. */
  get reads(): readonly ClientCall[] {
    return this.world.history.calls.filter(({ operation }) => writesIn(operation) === 0);
  }

  /** The clients, counted from 0, that wait for the result of a read. */
  get openReads(): readonly number[] {
    return this.reads
      .filter(({ returnedAt }) => returnedAt === null)
      .map(({ client }) => client - this.servers.length);
  }

  get callable(): readonly NodeId[] {
    return this.#rules.callable(this);
  }

  start(): void {
    this.world.startAll(this.#empty);
    this.observe();
  }

  /** Returns a function that takes the run back to this moment. */
  checkpoint(): () => void {
    const [restore, { rounds, outlooks }] = [this.world.checkpoint(), this];
    return () => {
      restore();
      [this.rounds, this.outlooks] = [rounds, outlooks];
    };
  }

  play(round: AdversaryRound): void {
    [this.rounds, this.tears, this.#writesBefore] = [[...this.rounds, round], [], [...this.world.writes]];
    const { world } = this;
    const note = (node: NodeId, news: Partial<Outlook>): void => {
      this.outlooks = this.outlooks.with(node, {
        ...this.outlooks[node]!,
        since: world.cluster.now + 1,
        ...news,
      });
    };
    const restarted = round.kind === "reboot" ? round.node : round.crash?.node;
    if (restarted !== undefined) note(restarted, { hasRestarted: true });
    const isTimeout = round.kind === "timer" || round.kind === "election";
    if (isTimeout && this.#rules.timeoutBeginsBallot(this.outlooks[round.node]!)) note(round.node, {});
    playRound(world, round);
    world.checkState();
  }

  /** Brings the outlooks up to date. */
  observe(): void {
    this.outlooks = this.outlooks.map((old, node) => {
      const { state, disk } = this.world.cluster.host(node);
      if (state === old.state && disk === old.disk) return old;
      const holds = disk === old.disk ? old.holds : this.#rules.writesIn(disk);
      const leads = this.#leads(node);
      const isElected = leads && !old.leads;
      return {
        state,
        disk,
        holds,
        lost: (old.lost | old.holds) & ~holds,
        leads,
        terms: old.terms + Number(isElected),
        hasRestarted: old.hasRestarted,
        since: old.since,
      };
    });
  }

  /**
   * What a server would do with an input, and with the messages that it then sends to itself. Steps are pure, so nothing happens.
   * Returns null if the step throws: that is for a real run to report.
   */
  lookAhead(node: NodeId, first: Input<ProtocolTypes>): Transition<ProtocolTypes> | null {
    const { world } = this;
    const context = { self: node, now: world.clocks[node]!, choose: firstOf };
    const [inputs, effects] = [[first], [] as Effect<ProtocolTypes>[]];
    let { state } = world.cluster.host(node);
    try {
      for (let at = 0; at < inputs.length && at <= maxOwnMessages; at++) {
        world.steps++;
        const transition = this.#protocol.step(state, inputs[at]!, context);
        ({ state } = transition);
        for (const effect of transition.effects) {
          if (effect.kind !== "send" || effect.to !== node) effects.push(effect);
          else inputs.push({ kind: "message", from: node, message: effect.message });
        }
      }
      return { state, effects };
    } catch {
      return null;
    }
  }

  /** A leader writes, addresses several servers, or starts a timer for a batch. A follower forwards the call or ignores it. */
  #leads(node: NodeId): boolean {
    const call = this.#trialCalls.get(node);
    if (call === undefined) return false;
    const effects = this.lookAhead(node, call)?.effects;
    if (effects === undefined || effects.some(({ kind }) => kind === "persist")) return true;
    const sent = effects.filter(({ kind }) => kind === "send").length;
    return sent > 1 || (sent === 0 && effects.some(({ kind }) => kind === "set-timer"));
  }

  #note({ node, input, transition }: StepTaken<ProtocolTypes>): void {
    let [writes, hasActed] = [this.world.writes[node]! - this.#writesBefore[node]!, false];
    for (const effect of transition.effects) {
      const { kind } = effect;
      if (kind === "send" && effect.to === node) this.sendsToItself = true;
      if (kind === "persist" && hasActed) this.tears.push({ node, writes });
      if (kind === "persist") writes++;
      if (kind === "persist" && this.#rules.revealsVoter(input) && !this.#writers.has(node))
        this.voters = [...this.#writers.add(node)];
      hasActed ||= kind === "persist" || kind === "send";
    }
  }
}

const firstOf = <T>(options: readonly T[]): T => options[0]!;
