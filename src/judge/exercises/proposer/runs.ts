/** Runs of Paxos with the solution's proposers, correct acceptors and correct rivals. */
import { isAbove, sameData, type Ballot, type NodeId } from "../../../protocols/core/index.ts";
import type {
  DurableProposer,
  ProposerState,
  ProposerTransition,
} from "../../../protocols/single-decree/index.ts";
import { generated } from "../../core/generated.ts";
import { ballotText, proposalText } from "../../core/labels.ts";
import type { Trial } from "../../core/trial.ts";
import { Acceptors, type Proposal, type Reply } from "./acceptors.ts";
import { sentIn, type Effects } from "./effects.ts";
import { Monitor } from "./monitor.ts";
import { contextSource, type ProposerCalls, type Situation } from "./port.ts";
import { acceptorsText, firstQuorum, quorumSystems, type Quorums } from "./quorums.ts";
import {
  examples,
  labels,
  schedules,
  type Family,
  type Labels,
  type Replies,
  type Schedule,
  type Step,
} from "./schedules.ts";

/** One of the solution's proposers, with its disk. The monitor sees each of its steps. */
class Proposer {
  readonly monitor: Monitor;
  /** Its ballots, the latest first, with the replies that its prepares have produced. */
  readonly ballots: { readonly ballot: Ballot; readonly replies: ReadonlyMap<NodeId, Reply> }[] = [];
  readonly #module: ProposerCalls;
  readonly #situation: Situation;
  #state: ProposerState<string>;
  #disk: DurableProposer | null = null;

  constructor(module: ProposerCalls, trial: Trial, situation: Situation, quorums: Quorums) {
    this.#module = module;
    this.#situation = situation;
    trial.define(contextSource(situation));
    this.#state = module.initial();
    this.monitor = new Monitor(trial, situation, quorums, (promisers) =>
      trial.probe(() => isEnough(module, situation, promisers)),
    );
  }

  propose(value: string): Effects {
    const disk = this.#disk?.highest ?? null;
    const effects = this.#apply(this.#module.onPropose(this.#state, value, this.#situation));
    this.monitor.onPropose(value, effects, disk);
    return effects;
  }

  retry(): Effects {
    const disk = this.#disk?.highest ?? null;
    const effects = this.#apply(this.#module.onRetry(this.#state, this.#situation));
    this.monitor.onRetry(effects, disk);
    return effects;
  }

  receive(from: NodeId, reply: Reply): Effects {
    const effects = this.#apply(
      reply.kind === "promise"
        ? this.#module.onPromise(this.#state, from, reply, this.#situation)
        : this.#module.onNack(this.#state, reply, this.#situation),
    );
    if (reply.kind === "promise") this.monitor.onPromise(from, reply, effects);
    else this.monitor.onNack(reply, effects);
    return effects;
  }

  learn(): void {
    this.monitor.onLearned(this.#apply(this.#module.onLearned(this.#state)));
  }

  restart(): void {
    this.#state = { ...this.#module.initial(), ...this.#disk };
    this.monitor.onCrash();
  }

  #apply({ state, effects }: ProposerTransition<string>): Effects {
    this.#state = state;
    this.#disk = effects.findLast((one) => one.kind === "persist")?.value ?? this.#disk;
    return effects;
  }
}

function isEnough(module: ProposerCalls, situation: Situation, promisers: readonly NodeId[]): boolean {
  let step = module.onPropose(module.initial(), "any value", situation);
  const ballot = sentIn(step.effects)[0]?.message.ballot;
  if (ballot === undefined) return false;
  return promisers.some((from) => {
    step = module.onPromise(step.state, from, { ballot, accepted: null }, situation);
    return sentIn(step.effects).length > 0;
  });
}

class ProposerCluster {
  readonly #trial: Trial;
  readonly #quorums: Quorums;
  readonly #family: Family;
  readonly #acceptors: Acceptors;
  readonly #proposers: Proposer[] = [];
  readonly #newProposer: (self: NodeId) => Proposer;
  #turn = 0;
  #requests = 0;
  #chosen: Proposal | null = null;
  /** The rule that a second chosen value violates. Null once the run is one that could not really happen. */
  #agreement: string | null = "agreement";

  constructor(module: ProposerCalls, schedule: Schedule, trial: Trial, { families }: Labels) {
    const quorums = quorumSystems[schedule.quorums]!;
    const retry = { roundTrip: 7_000, cap: 7_000 * 2 ** 20 };
    this.#trial = trial;
    this.#quorums = quorums;
    this.#family = families[schedule.family]!;
    this.#acceptors = new Acceptors(quorums.system);
    this.#newProposer = (self) =>
      new Proposer(module, trial, { self, quorums: quorums.spec, retry }, quorums);
  }

  get #proposer(): Proposer {
    return (this.#proposers[this.#turn] ??= this.#newProposer(this.#family.proposers[this.#turn]!));
  }

  play(step: Step): void {
    switch (step.kind) {
      case "rival":
        return this.#rival(this.#family.rivals[step.proposal]!, step.voters);
      case "preempt":
        return void this.#acceptors.prepare(
          this.#nodesAt([step.acceptor])[0]!,
          this.#aboveAll(this.#family.rivals[2]!.ballot),
        );
      case "replies":
        return this.#replies(step);
      case "start":
        return this.play({ kind: this.#proposer.monitor.hasTask ? "timer" : "request" });
      case "lead":
        return this.#lead();
      case "request":
        return this.#deliver(this.#proposer.propose(this.#family.requests[this.#requests++ % 3]!));
      case "timer":
        return this.#deliver(this.#proposer.retry());
      case "learned":
        if (this.#chosen === null) this.#agreement = null;
        return this.#proposer.learn();
      case "crash":
        this.#agreement &&= "agreement across ballots";
        this.#trial.note(
          () => `Node ${this.#family.proposers[this.#turn]} crashes, and restarts from its disk.`,
        );
        return this.#proposer.restart();
      case "switch":
        this.#turn = 1 - this.#turn;
    }
  }

  #lead(): void {
    this.play({ kind: "start" });
    const promised = this.#acceptors.highestPromise;
    const refusal = [...(this.#proposer.ballots[0]?.replies ?? [])].find(
      ([, reply]) => reply.kind === "nack" && sameData(reply.promised, promised),
    );
    if (refusal === undefined) return;
    this.#deliver(this.#proposer.receive(...refusal));
    this.play({ kind: "timer" });
  }

  #replies({ from, age, isFresh, voters }: Replies): void {
    const { ballots } = this.#proposer;
    const asked = ballots[age];
    if (asked === undefined) return;
    if (age > 0) this.#agreement &&= "agreement across ballots";
    for (const node of this.#nodesAt(from)) {
      const first = asked.replies.get(node);
      if (first === undefined) continue;
      const reply = isFresh ? this.#acceptors.prepare(node, asked.ballot) : first;
      this.#deliver(this.#proposer.receive(node, reply), voters);
    }
  }

  /** Prepares arrive at once, but their replies stay in flight until the schedule delivers them. */
  #deliver(effects: Effects, voters: Replies["voters"] = "all"): void {
    const { acceptors } = this.#quorums.spec;
    const sent = sentIn(effects).filter(({ to }) => acceptors.includes(to));
    const accept = sent.map(({ message }) => message).find(({ kind }) => kind === "accept");
    if (accept?.kind === "accept") {
      const reached = voters === "all" ? acceptors : this.#nodesAt(voters);
      const recipients = sent.filter(({ to, message }) => reached.includes(to) && sameData(message, accept));
      const { ballot, value } = accept;
      this.#vote(
        "Your proposer",
        { ballot, value },
        recipients.map(({ to }) => to),
      );
    }
    const prepares = sent.filter(({ message }) => message.kind === "prepare");
    const ballot = prepares[0]?.message.ballot;
    if (ballot === undefined) return;
    const replies = new Map(prepares.map(({ to }) => [to, this.#acceptors.prepare(to, ballot)]));
    this.#proposer.ballots.unshift({ ballot, replies });
  }

  #rival({ ballot: wish, value }: Proposal, voters: readonly number[] | "quorum"): void {
    const { system } = this.#quorums;
    const ballot = this.#aboveAll(wish);
    const recipients =
      voters === "quorum"
        ? firstQuorum(system.acceptors.toReversed(), (members) => system.isPhase2Quorum(members)).toReversed()
        : this.#nodesAt(voters);
    this.#vote("A correct rival", this.#acceptors.proposalAfterPhase1({ ballot, value }), recipients);
  }

  /** This ballot, or else the lowest one of its node that is above every promise. */
  #aboveAll(ballot: Ballot): Ballot {
    const top = this.#acceptors.highestPromise;
    if (top === null || isAbove(ballot, top)) return ballot;
    return { round: top.round + (ballot.node > top.node ? 0 : 1), node: ballot.node };
  }

  #vote(proposer: string, proposal: Proposal, recipients: readonly NodeId[]): void {
    const voters = this.#acceptors.accept([...new Set(recipients)], proposal);
    const isChosen = this.#acceptors.isChosen(proposal);
    this.#trial.note(() =>
      voters.length === 0
        ? `${proposer} reaches phase 2 of ${ballotText(proposal.ballot)}, but no acceptor accepts its proposal.`
        : `${proposer} gets ${proposalText(proposal)} accepted by ${acceptorsText(voters)}${isChosen ? ", so it is chosen" : ""}.`,
    );
    if (!isChosen || this.#agreement === null) return;
    const first = (this.#chosen ??= proposal);
    this.#trial.invariant(this.#agreement, first.value === proposal.value, () => ({
      sentence: `With your proposer, two different values are chosen: ${proposalText(first)} and ${proposalText(proposal)}.`,
      expected: "at most one value is chosen",
    }));
  }

  #nodesAt(positions: readonly number[]): readonly NodeId[] {
    const { acceptors } = this.#quorums.spec;
    return positions.map((position) => acceptors[position % acceptors.length]!);
  }
}

const suite = (count: number) =>
  generated<ProposerCalls, Schedule, Labels>({
    labels,
    examples,
    inputs: schedules,
    count,
    faults: {
      initial: "ballot",
      onPropose: "ballot",
      onRetry: "new ballot",
      onPromise: "quorum",
      onNack: "nack",
      onLearned: "task",
    },
    play(module, schedule, trial, chosen) {
      const cluster = new ProposerCluster(module, schedule, trial, chosen);
      for (const step of schedule.steps) cluster.play(step);
    },
  });

export const runs = suite(80);
export const manyRuns = suite(400);
