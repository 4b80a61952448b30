/**
 * The proposer's contract (*Paxos Made Simple*, sections 2.2 and 2.5), as a monitor of the effects of one proposer. It never looks
 * at the proposer's state, so any design passes.
 */
import {
  highestBallot,
  isAbove,
  sameBallot,
  sameData,
  type Ballot,
  type NodeId,
} from "../../../protocols/core/index.ts";
import { randomisedBackoff, type Nack, type Promise } from "../../../protocols/single-decree/index.ts";
import { ballotText, proposalText } from "../../core/labels.ts";
import type { Explanation, Trial } from "../../core/trial.ts";
import { highestProposal, type Proposal } from "./acceptors.ts";
import { broadcastProblem, sentIn, sentText, timerIn, timerText, type Effects } from "./effects.ts";
import type { Situation } from "./port.ts";
import { acceptorsText, quorumsText, type Quorums } from "./quorums.ts";

/** The ballot that the proposer is leading, or has given up. */
interface Attempt {
  readonly ballot: Ballot;
  phase: "preparing" | "accepting" | "refused";
  /** The senders of the promises for this ballot, including duplicates. */
  readonly promisers: NodeId[];
  /** The accepted proposal that each distinct sender reported. */
  readonly reports: (Proposal | null)[];
  /**
   * One rule for each kind of input that the proposer had to ignore during this attempt, such as "stale promise". If the proposer
   * later fails to send its accept, one of these rules may be blamed.
   */
  readonly distractions: Set<string>;
}

/** Whether a new proposer sends an accept once these acceptors have promised its first ballot. */
type IsEnough = (promisers: readonly NodeId[]) => boolean;

export class Monitor {
  /**
   * The current request. The first of `values` is the client's, and the others are those that the proposer has proposed for it.
   */
  #task: { readonly values: string[]; attempts: number } | null = null;
  #attempt: Attempt | null = null;
  /** The highest ballot that the proposer has used. */
  #used: Ballot | null = null;
  /** The highest ballot that a nack has named since the proposer's last restart. */
  #heard: Ballot | null = null;
  #lastProposal: Proposal | null = null;
  /** After some violations the model no longer says what the proposer should do, and checks nothing more. */
  #hasDiverged = false;
  readonly #trial: Trial;
  readonly #situation: Situation;
  readonly #quorums: Quorums;
  readonly #isEnough: IsEnough;

  constructor(trial: Trial, situation: Situation, quorums: Quorums, isEnough: IsEnough) {
    this.#trial = trial;
    this.#situation = situation;
    this.#quorums = quorums;
    this.#isEnough = isEnough;
  }

  get hasTask(): boolean {
    return this.#task !== null;
  }

  onCrash(): void {
    this.#task = this.#attempt = this.#heard = null;
  }

  /** @param disk the ballot on its disk before this step. */
  onPropose(value: string, effects: Effects, disk: Ballot | null): void {
    if (this.#task !== null) {
      this.#attempt?.distractions.add("task");
      return this.#ignores("task", "The proposer already has a task when it gets another request", effects);
    }
    this.#task = { values: [value], attempts: 0 };
    this.#starts("request", effects, disk);
  }

  onRetry(effects: Effects, disk: Ballot | null): void {
    if (this.#task !== null) return this.#starts("timer", effects, disk);
    this.#ignores("task", "The timer fires when the proposer has no task", effects);
  }

  onLearned(effects: Effects): void {
    const situation = "The proposer is told that a value has been chosen";
    if (this.hasTask)
      this.#check("task", timerIn(effects)?.kind === "cancel-timer", () => ({
        sentence: `${situation}, and ${timerText(effects)}.`,
        expected: "a cancel-timer effect for retry",
      }));
    this.#task = this.#attempt = null;
    this.#ignores("task", situation, effects);
  }

  onNack({ ballot, promised }: Nack, effects: Effects): void {
    this.#heard = highestBallot(this.#heard, promised);
    const attempt = this.#attempt;
    if (attempt === null || !sameBallot(attempt.ballot, ballot)) {
      attempt?.distractions.add("late nack");
      const situation = `${this.#status()} It then receives a nack for its earlier ${ballotText(ballot)}`;
      return this.#ignores("late nack", situation, effects);
    }
    const situation = `${this.#status()} It then receives a nack for that ballot`;
    const isFirst = attempt.phase !== "refused";
    attempt.phase = "refused";
    if (this.#isSilent("nack", situation, effects) && (isFirst || timerIn(effects) !== undefined))
      this.#setsTimer("nack", situation, effects, "backoff");
  }

  onPromise(from: NodeId, { ballot, accepted }: Promise<string>, effects: Effects): void {
    const attempt = this.#attempt;
    const situation = `${this.#status()} It then receives a promise for ${ballotText(ballot)} from acceptor ${from}`;
    if (attempt === null) return void this.#isSilent("task", situation, effects);
    this.#check("timer", timerIn(effects)?.kind !== "cancel-timer", () => ({
      sentence: `${situation}, and cancels its timer.`,
      expected: "the timer keeps running until a value is learned",
    }));
    if (!sameBallot(attempt.ballot, ballot)) {
      attempt.distractions.add("stale promise");
      return void this.#isSilent("stale promise", situation, effects);
    }
    if (attempt.phase !== "preparing")
      return void this.#isSilent(attempt.phase === "refused" ? "nack" : "accept", situation, effects);
    const isDuplicate = attempt.promisers.includes(from);
    if (isDuplicate) attempt.distractions.add("duplicate promise");
    else attempt.reports.push(accepted);
    attempt.promisers.push(from);
    const distinct = [...new Set(attempt.promisers)];
    const count = `${quorumsText(this.#quorums.spec, 1)} The proposer has promises for ${ballotText(ballot)} from ${acceptorsText(distinct)}`;
    if (this.#quorums.system.isPhase1Quorum(distinct)) return this.#proposes(attempt, count, effects);
    let rule = isDuplicate ? "duplicate promise" : "quorum";
    if (sentIn(effects).length > 0 && !this.#hasDiverged) {
      // The proposer has sent a message too early. To find out what misled it, give a fresh proposer only the current ballot's
      // promises, first without duplicates and then with them.
      if (this.#isEnough(distinct)) rule = "quorum";
      else rule = this.#isEnough(attempt.promisers) ? "duplicate promise" : "stale promise";
    }
    this.#isSilent(rule, `${count} only`, effects);
  }

  /** Phase 1a. */
  #starts(cause: "request" | "timer", effects: Effects, disk: Ballot | null): void {
    const { self } = this.#situation;
    const situation = `Node ${self} begins attempt ${++this.#task!.attempts} ${cause === "timer" ? "when its timer fires" : "of a new task"}`;
    const first = effects.findIndex((one) => one.kind === "send" && one.message.kind === "prepare");
    const ballot = sentIn(effects.slice(first))[0]?.message.ballot;
    if (first === -1 || ballot === undefined)
      return void this.#requires("prepare", false, () => ({
        sentence: `${situation}, but sends no prepare.`,
        expected: "a prepare for a new ballot to every acceptor",
      }));
    this.#checkBallot(ballot, situation);
    const written = effects.slice(0, first).findLast((one) => one.kind === "persist");
    const stored = written === undefined ? disk : written.value.highest;
    this.#check("persist", !isAbove(ballot, stored), () => ({
      sentence: `${situation}. When it sends its first prepare for ${ballotText(ballot)}, its disk holds ${stored === null ? "no ballot" : ballotText(stored)}.`,
      expected: `a persist whose highest is at least ${ballotText(ballot)}, before the first prepare`,
    }));
    // Repeating the previous accept is no different from a duplicate in the network.
    const repeat = { kind: "accept", ...this.#lastProposal };
    const sent = sentIn(effects).filter(({ message }) => !sameData(message, repeat));
    const problem = broadcastProblem(sent, { kind: "prepare", ballot }, this.#quorums.spec.acceptors);
    this.#check("prepare", problem === null, () => ({
      sentence: `${situation}, and ${problem}.`,
      expected: `a prepare for ${ballotText(ballot)} to every acceptor, and no other message`,
    }));
    this.#setsTimer("timer", situation, effects, "patience");
    this.#used = ballot;
    this.#attempt = { ballot, phase: "preparing", promisers: [], reports: [], distractions: new Set() };
  }

  #checkBallot(ballot: Ballot, situation: string): void {
    const { self } = this.#situation;
    const [used, heard] = [this.#used, this.#heard];
    const floor = highestBallot(used, heard);
    const explain = (fact: string): Explanation => ({
      sentence: `${situation}, and uses ${ballotText(ballot)}, ${fact}.`,
      expected: `any ballot of node ${self}${floor === null ? "" : ` above ${ballotText(floor)}`}`,
    });
    this.#check("ballot", ballot.node === self, () => explain("which belongs to another node"));
    if (heard !== null)
      this.#check("above nack", isAbove(ballot, heard), () =>
        explain(`although a nack has told it of ${ballotText(heard)}`),
      );
    if (used !== null)
      this.#requires("new ballot", isAbove(ballot, used), () =>
        explain(`although it has already used ${ballotText(used)}`),
      );
  }

  /** Phase 2a. */
  #proposes(attempt: Attempt, situation: string, effects: Effects): void {
    const { ballot, promisers, reports, distractions } = attempt;
    const { values } = this.#task!;
    const highest = highestProposal(reports);
    const allowed = highest === null ? values : [highest.value];
    const expected = `an accept to every acceptor for ${[...new Set(allowed)].map((value) => JSON.stringify(value)).join(" or ")} at ${ballotText(ballot)}`;
    const sent = sentIn(effects);
    const accept = sent.map(({ message }) => message).find((message) => message.kind === "accept");
    if (accept === undefined) {
      const suspects = ["late nack", "task", "stale promise", "duplicate promise"];
      const distraction = suspects.find((rule) => distractions.has(rule));
      const isDistracted = distraction !== undefined && this.#isEnough([...new Set(promisers)]);
      return void this.#requires(isDistracted ? distraction : "accept", false, () => ({
        sentence: `${situation}, but sends no accept.`,
        expected,
        why: "A quorum has promised the current ballot and no acceptor has refused it, so waiting any longer only wastes the ballot.",
      }));
    }
    const { value } = accept;
    const problem = broadcastProblem(sent, { kind: "accept", ballot, value }, this.#quorums.spec.acceptors);
    this.#check("accept", problem === null, () => ({ sentence: `${situation}, and ${problem}.`, expected }));
    const reported = reports.filter((report) => report !== null).map(proposalText);
    this.#check(highest === null ? "accept" : "value", allowed.includes(value), () => ({
      sentence: `${situation}, which report ${reported.join(", then ") || "no proposal"}. Its client asked for ${JSON.stringify(values[0])}, and it proposes ${JSON.stringify(value)}.`,
      expected,
    }));
    attempt.phase = "accepting";
    values.push(value);
    this.#lastProposal = { ballot, value };
  }

  #setsTimer(rule: string, situation: string, effects: Effects, policy: "patience" | "backoff"): void {
    const { attempts } = this.#task!;
    const after = randomisedBackoff(this.#situation.retry)[policy](attempts);
    this.#check(rule, sameData(timerIn(effects), { kind: "set-timer", timer: "retry", after }), () => ({
      sentence: `${situation}, and ${timerText(effects)}.`,
      expected: `a set-timer effect with retry.${policy}(${attempts}), which is ${after.min} to ${after.max} µs`,
    }));
  }

  /** Checks that the proposer ignores an input. It may cancel its timer if it has no task, because that changes nothing. */
  #ignores(rule: string, situation: string, effects: Effects): void {
    if (!this.#isSilent(rule, situation, effects)) return;
    const timer = timerIn(effects);
    this.#requires(rule, timer === undefined || (timer.kind === "cancel-timer" && !this.hasTask), () => ({
      sentence: `${situation}, and ${timerText(effects)}.`,
      expected: "no message, and no change to the timer",
    }));
  }

  #isSilent(rule: string, situation: string, effects: Effects): boolean {
    const [first] = sentIn(effects);
    return this.#requires(rule, first === undefined, () => ({
      sentence: `${situation}, and ${sentText(first!)}.`,
      expected: "no message",
    }));
  }

  #status(): string {
    if (this.#attempt === null) return "The proposer has no task.";
    const { phase, ballot } = this.#attempt;
    const doing = {
      preparing: "is in phase 1 of",
      accepting: "is in phase 2 of",
      refused: "has had a nack for",
    };
    return `The proposer ${doing[phase]} ${ballotText(ballot)}.`;
  }

  #check(rule: string, holds: boolean, explain: () => Explanation): void {
    if (!this.#hasDiverged) this.#trial.check(rule, holds, explain);
  }

  /** Checks a rule on which the rest of the model depends. */
  #requires(rule: string, holds: boolean, explain: () => Explanation): boolean {
    this.#check(rule, holds, explain);
    this.#hasDiverged ||= !holds;
    return holds;
  }
}
