// A conversation is a stimulus at one node and the messages that follow from it. The search decides who hears them, and how many.
import type { NodeId, Random, Time } from "../../../protocols/core/index.ts";
import { sorted } from "../roles.ts";
import { alone, type AdversaryRound, type Flow, type Stimulus } from "../schedule.ts";
import type { Message } from "../world.ts";
import type { Habits } from "./habits.ts";
import { deliveryOf, type OldMessages } from "./old-messages.ts";
import type { BranchingRun, Outlook } from "./run.ts";
import { allHops, type Tuning } from "./tuning.ts";

/** The part of a mode that steers conversations. */
export interface ConversationRules {
  readonly tuning: Tuning;
  /** Messages sent before this time count as old for a server whose conversation began at `start`. */
  echoesBefore(outlook: Outlook, start: Time): Time;
}

/** The highest index with which a round picks one of a node's running timers. */
const maxTimerIndex = 5;

/** Plays the conversations of one branch. */
export class Conversations {
  /** The effects of the old messages that have been picked. */
  effects: number[] = [];
  readonly #run: BranchingRun;
  readonly #habits: Habits;
  readonly #random: Random;
  readonly #oldMessages: OldMessages;
  readonly #rules: ConversationRules;

  constructor(
    run: BranchingRun,
    habits: Habits,
    random: Random,
    oldMessages: OldMessages,
    rules: ConversationRules,
  ) {
    this.#run = run;
    this.#habits = habits;
    this.#random = random;
    this.#oldMessages = oldMessages;
    this.#rules = rules;
  }

  /** The conversation may be broken off, and then go on with other servers. */
  begin(stimulus: Stimulus, node: NodeId): void {
    const [run, random, habits] = [this.#run, this.#random, this.#habits];
    const { chances, hops } = this.#rules.tuning;
    const isPartial = random.chance(habits.partial);
    const partialHops = stimulus.kind === "election" ? hops.partialElection : hops.partial;
    const before = run.world.cluster.now;
    const audience = this.audience(node);
    this.play({ ...stimulus, ...audience, hops: isPartial ? random.pick(partialHops) : allHops });
    if (!isPartial && 2 * audience.group.length > run.servers.length) return;
    if (isPartial && random.chance(chances.resume)) {
      const next = this.audience(node, random.chance(chances.resumeWithOnePeer) ? 1 : undefined);
      this.play({ kind: "resume", ...next, hops: random.pick(hops.resumed) });
    }
    if (!habits.echoes) return;
    // A server that waits for responses may mistake old messages for them.
    const end = this.#rules.echoesBefore(run.outlooks[node]!, before);
    for (let count = run.voters.length >> 1; count > 0; count--)
      this.deliverOld(({ to, at }) => to === node && at < end, random.pick(hops.echo));
  }

  /** A node of a model that sends a single message without being a voter is a client. The conversation is then its server's. */
  wake(stimulus: Stimulus, node: NodeId): void {
    const run = this.#run;
    if (run.voters.includes(node)) return this.begin(stimulus, node);
    const before = run.world.cluster.now;
    this.play({ ...stimulus, ...alone(node) });
    const [first, second] = run.world.held.filter(({ at }) => at > before);
    if (first === undefined) return;
    if (second === undefined) this.begin(deliveryOf(run, first), first.to);
    else this.begin({ kind: "resume" }, node);
  }

  fireAnyTimer(waiting: readonly NodeId[]): void {
    this.wake({ kind: "timer", index: this.#random.integer(0, maxTimerIndex) }, this.#random.pick(waiting));
  }

  /** A leader runs for election only if no follower is waiting. */
  electFollower(waiting: readonly NodeId[]): void {
    const followers = waiting.filter((node) => !this.#run.outlooks[node]!.leads);
    const node = this.#random.pick(followers.length > 0 ? followers : waiting);
    this.begin({ kind: "election", endsOnResponse: true }, node);
  }

  deliverOld(isCandidate: (sent: Message) => boolean, hops: number): void {
    const run = this.#run;
    const chosen = this.#oldMessages.pick(run, run.world.deliverable.filter(isCandidate));
    if (chosen === null) return;
    this.effects.push(chosen.effect);
    this.play({ ...deliveryOf(run, chosen.sent), ...this.audience(chosen.sent.to), hops });
  }

  /** Sometimes plays the round again with a crash, just before a disk write that has turned out to follow another effect. */
  play(round: AdversaryRound): void {
    const [run, random] = [this.#run, this.#random];
    const restore = random.chance(this.#habits.tear) ? run.checkpoint() : null;
    run.play(round);
    if (restore === null || run.tears.length === 0 || run.world.hasFailed) return;
    const crash = random.pick(run.tears);
    restore();
    run.play({ ...round, crash });
  }

  /**
   * Picks the group that receives a server's messages: a bare majority of the voters, the largest minority, or all of them. The
   * server's messages to itself may be delayed too.
   *
   * @param peers the number of voters beside the server itself.
   */
  audience(node: NodeId, peers = this.#peers()): Omit<Flow, "hops"> {
    const [{ servers, voters, sendsToItself }, random] = [this.#run, this.#random];
    const { chances } = this.#rules.tuning;
    const holdsOwn = sendsToItself && random.chance(this.#habits.holdOwn);
    const others = random.shuffle(voters.filter((other) => other !== node));
    const needsAnother =
      others.length === voters.length || (holdsOwn && random.chance(chances.replaceOwnVote));
    const bystanders = servers.filter(
      (other) => other !== node && !voters.includes(other) && random.chance(chances.bystanderHears),
    );
    const group = sorted([node, ...others.slice(0, peers + Number(needsAnother)), ...bystanders]);
    return { node, group, ...(holdsOwn && { holdsOwn }) };
  }

  #peers(): number {
    const [{ voters }, random, habits] = [this.#run, this.#random, this.#habits];
    if (random.chance(habits.everyone)) return voters.length;
    return Math.max((voters.length >> 1) - Number(random.chance(habits.minority)), 0);
  }
}
