// A conversation is a stimulus at one node and the messages that follow from it. The search decides who hears them, and how many.
import type { NodeId, Random } from "../../../protocols/core/index.ts";
import { scheduleLimits } from "../parse.ts";
import { sorted } from "../roles.ts";
import type { AdversaryRound, Flow, Stimulus } from "../schedule.ts";
import type { Message } from "../world.ts";
import type { Habits } from "./habits.ts";
import { deliveryOf, type OldMessages } from "./old-messages.ts";
import type { BranchingRun } from "./run.ts";

export const allHops = scheduleLimits.hops;

/** Plays the conversations of one branch. */
export class Conversations {
  /** The effects of the old messages that have been picked. */
  effects: number[] = [];
  readonly #run: BranchingRun;
  readonly #habits: Habits;
  readonly #random: Random;
  readonly #oldMessages: OldMessages;

  constructor(run: BranchingRun, habits: Habits, random: Random, oldMessages: OldMessages) {
    this.#run = run;
    this.#habits = habits;
    this.#random = random;
    this.#oldMessages = oldMessages;
  }

  /** The conversation may be broken off, and then go on with other servers. */
  begin(stimulus: Stimulus, node: NodeId): void {
    const [run, random, habits] = [this.#run, this.#random, this.#habits];
    const isPartial = random.chance(habits.partial);
    const partialHops = stimulus.kind === "election" ? [0, 1, 1, 1, 1, 2, 2] : habits.partialHops;
    const before = run.world.cluster.now;
    const audience = this.audience(node);
    this.play({ ...stimulus, ...audience, hops: isPartial ? random.pick(partialHops) : allHops });
    if (!isPartial && 2 * audience.group.length > run.servers.length) return;
    if (isPartial && random.chance(0.5)) {
      const next = this.audience(node, random.chance(0.5) ? 1 : undefined);
      this.play({ kind: "resume", ...next, hops: random.pick([1, 1, 2, allHops]) });
    }
    if (!habits.echoes) return;
    // A server that waits for responses may mistake old messages for them.
    const end = run.isOnDemand ? run.outlooks[node]!.since : before + 1;
    for (let count = run.voters.length >> 1; count > 0; count--)
      this.deliverOld(({ to, at }) => to === node && at < end, random.pick([0, 1, allHops, allHops]));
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
    const holdsOwn = sendsToItself && random.chance(this.#habits.holdOwn);
    const others = random.shuffle(voters.filter((other) => other !== node));
    const needsAnother = others.length === voters.length || (holdsOwn && random.chance(0.7));
    const bystanders = servers.filter(
      (other) => other !== node && !voters.includes(other) && random.chance(0.9),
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
