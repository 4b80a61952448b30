/**
 * The acceptor's contract (*Paxos Made Simple*, section 2.2), as a monitor of the messages that one acceptor sends. It never looks
 * at the acceptor's state, so any design passes.
 */
import {
  highestBallot,
  isAbove,
  sameBallot,
  sameData,
  type Ballot,
  type NodeId,
} from "../../../protocols/core/index.ts";
import type { AcceptedProposal, Message } from "../../../protocols/single-decree/index.ts";
import { ballotText, proposalText } from "../../core/labels.ts";
import type { Explanation } from "../../core/trial.ts";

export type Proposal = AcceptedProposal<string>;

/** A prepare for the proposal's ballot, or an accept for the proposal. It comes from the node that owns the ballot. */
export interface Request {
  readonly kind: "prepare" | "accept";
  readonly proposal: Proposal;
  readonly learners: readonly NodeId[];
}

export interface Sent {
  readonly to: NodeId;
  readonly message: Message<string>;
}

export type Rule =
  | "promises"
  | "keeps its proposal"
  | "refuses a prepare"
  | "duplicate prepare"
  | "accepts"
  | "highest proposal"
  | "refuses an accept";

/** The receiver of the monitor's results: a trial, or an adapter that reports them to a trial under other rule names. */
export interface Report {
  check(rule: Rule, holds: boolean, explain: () => Explanation): boolean;
  covers(rule: Rule): void;
}

export class Monitor {
  /** The highest ballot for which the acceptor has sent a promise. */
  #promised: Ballot | null = null;
  /** The highest-numbered proposal that the acceptor has announced as accepted. */
  #accepted: Proposal | null = null;
  /** The lower proposals that the acceptor has accepted since `#accepted`. */
  #acceptedLower: Proposal[] = [];
  #hasPromisedSince = false;
  /** Requests that a crash interrupted. The acceptor may or may not have recorded them. */
  readonly #interrupted: Request[] = [];
  /** Accepts that got no reply at all. The acceptor has either ignored them, or accepted them without telling the learners. */
  readonly #unanswered: Proposal[] = [];
  readonly #report: Report;

  constructor(report: Report) {
    this.#report = report;
  }

  /**
   * Checks the messages of one step, and returns whether they keep the contract.
   *
   * @param isComplete false if a crash cut the step short, in which case no message is required.
   */
  observe(request: Request, sent: readonly Sent[], isComplete: boolean): boolean {
    const replies = sent.filter(({ message }) => message.kind !== "nack");
    const isLate = isAbove(this.#promised ?? request.proposal.ballot, request.proposal.ballot);
    const holds =
      request.kind === "prepare"
        ? this.#onPrepare(request, replies, isLate, isComplete)
        : this.#onAccept(request, replies, isLate, isComplete);
    if (!isComplete && !isLate) this.#interrupted.push(request);
    if (isComplete && !isLate && request.kind === "accept" && sent.length === 0)
      this.#unanswered.push(request.proposal);
    const isGranted = replies.length > 0 && !isLate;
    return holds && sent.every((one) => this.#isValidNack(request, one, isGranted));
  }

  /** Every ballot that the acceptor may regard as promised. */
  get #bounds(): readonly Ballot[] {
    const ballots = [this.#promised, this.#accepted?.ballot ?? null];
    const uncertain = [...this.#interrupted.map(({ proposal }) => proposal), ...this.#unanswered];
    return [...ballots, ...uncertain.map(({ ballot }) => ballot)].filter((one) => one !== null);
  }

  #onPrepare(
    { proposal: { ballot } }: Request,
    replies: readonly Sent[],
    isLate: boolean,
    isComplete: boolean,
  ): boolean {
    const situation = (): string => `${this.#past()} It then receives a prepare for ${ballotText(ballot)}`;
    if (isLate) return this.#refuses("refuses a prepare", replies, situation);
    const isDuplicate = this.#promised !== null && sameBallot(ballot, this.#promised);
    const rule = isDuplicate ? "duplicate prepare" : "promises";
    const isRequired = isComplete && this.#bounds.every((bound) => isAbove(ballot, bound));
    if (isDuplicate) this.#report.covers(rule);
    if (replies.length === 0 && !isRequired) return true;
    const expected = (): string =>
      this.#bounds.some((bound) => isAbove(bound, ballot))
        ? `no promise; or one that reports ${proposalText(this.#accepted)}`
        : `a promise to node ${ballot.node} for ${ballotText(ballot)} that reports ${proposalText(this.#accepted)}` +
          (isRequired ? "" : "; or no promise");
    const promises = replies.flatMap(({ to, message }) =>
      message.kind === "promise" && to === ballot.node && sameBallot(message.ballot, ballot) ? [message] : [],
    );
    const isPromise = this.#report.check(
      rule,
      promises.length > 0 && promises.length === replies.length,
      () => ({
        sentence: `${situation()}, and ${sentText(replies)}.`,
        expected: expected(),
        why: "A proposer can start phase 2 only when a quorum has sent it promises that name its ballot.",
      }),
    );
    if (!isPromise) return false;
    const wrong = promises.find(({ accepted }) => !this.#mayReport(accepted));
    // The report is true, and the student must not be told to hide it.
    const untold = this.#unanswered.find((proposal) => sameData(proposal, wrong?.accepted));
    if (untold !== undefined)
      return this.#report.check("accepts", false, () => ({
        sentence: `The acceptor receives an accept for ${proposalText(untold)} and sends nothing. Its promise for ${ballotText(ballot)} then reports that proposal, so it has accepted it without telling the learners.`,
        expected: "this promise, but only after an accepted message to every learner in reply to the accept",
      }));
    const isTrue = this.#report.check(this.#reportRule(isDuplicate), wrong === undefined, () => ({
      sentence: `${situation()}, and reports ${proposalText(wrong!.accepted)}.`,
      expected: expected(),
    }));
    this.#promised = ballot;
    // The report settles whether an interrupted accept was recorded.
    if (isTrue) this.#accepted = promises[0]!.accepted;
    this.#hasPromisedSince = this.#accepted !== null;
    return isTrue;
  }

  /**
   * The rule to blame if a promise reports the wrong proposal, chosen by the event that most likely corrupted the acceptor's
   * record.
   */
  #reportRule(isDuplicate: boolean): Rule {
    if (this.#acceptedLower.length > 0) return "highest proposal";
    if (isDuplicate) return "duplicate prepare";
    return this.#hasPromisedSince ? "keeps its proposal" : "promises";
  }

  #mayReport(report: Proposal | null): boolean {
    if (sameData(report, this.#accepted)) return true;
    return (
      report !== null &&
      isAbove(report.ballot, this.#accepted?.ballot ?? null) &&
      this.#interrupted.some(({ kind, proposal }) => kind === "accept" && sameData(proposal, report))
    );
  }

  #onAccept(
    { proposal, learners }: Request,
    replies: readonly Sent[],
    isLate: boolean,
    isComplete: boolean,
  ): boolean {
    const { ballot } = proposal;
    const situation = (): string =>
      `${this.#past()} It then receives an accept for ${proposalText(proposal)}`;
    const announcement = { kind: "accepted", ...proposal };
    const isAnnounced = replies.every(({ message }) => sameData(message, announcement));
    const isLower = this.#accepted !== null && isAbove(this.#accepted.ballot, ballot);
    if (isLower) this.#report.covers("highest proposal");
    // Announcing an earlier acceptance again breaks no promise.
    if (isLate && !(isAnnounced && sameData(proposal, this.#accepted)))
      return this.#refuses("refuses an accept", replies, situation);
    const isPromised = this.#promised !== null && sameBallot(ballot, this.#promised);
    const isRequired = isComplete && isPromised && !this.#bounds.some((bound) => isAbove(bound, ballot));
    if (replies.length === 0 && !isRequired) return true;
    const missed = isComplete ? learners.filter((learner) => replies.every(({ to }) => to !== learner)) : [];
    const holds = this.#report.check("accepts", isAnnounced && missed.length === 0, () => ({
      sentence:
        isAnnounced && replies.length > 0
          ? `${situation()}, and accepts it without telling learner ${missed[0]}.`
          : `${situation()}, and ${sentText(replies)}.`,
      expected: `an accepted message for ${proposalText(proposal)} to every learner${isRequired ? "" : "; or to none"}`,
    }));
    if (isLower) this.#acceptedLower.push(proposal);
    else if (!sameData(proposal, this.#accepted)) {
      this.#accepted = proposal;
      this.#acceptedLower = [];
      this.#hasPromisedSince = false;
    }
    return holds;
  }

  #refuses(rule: Rule, replies: readonly Sent[], situation: () => string): boolean {
    return this.#report.check(rule, replies.length === 0, () => ({
      sentence: `${situation()}, which is below its promise, and ${sentText(replies)}.`,
      expected: `a nack that names the promised ${ballotText(this.#promised!)}, or no message`,
    }));
  }

  /** A nack is optional, but one that is sent must be true, and must go to the owner of the refused ballot. */
  #isValidNack({ kind, proposal }: Request, { to, message }: Sent, isGranted: boolean): boolean {
    if (message.kind !== "nack") return true;
    const { ballot, promised } = message;
    const bounds = this.#bounds;
    const isOfRequest = sameBallot(ballot, proposal.ballot);
    if (isOfRequest && isGranted)
      return this.#report.check(kind === "prepare" ? "promises" : "accepts", false, () => ({
        sentence: `The acceptor grants the ${kind} for ${ballotText(ballot)}, but also sends a nack for it.`,
        expected: "no nack for a request that is granted",
        why: "A proposer abandons its ballot when it receives a nack for it, so the ballot is wasted.",
      }));
    const isTrue =
      (this.#promised === null && sameBallot(promised, ballot)) ||
      (bounds.some((bound) => sameBallot(bound, promised)) && !isAbove(this.#promised ?? promised, promised));
    const isValid = to === ballot.node && isTrue && (isOfRequest || isAbove(promised, ballot));
    const highest = bounds.reduce<Ballot | null>(highestBallot, null) ?? proposal.ballot;
    return this.#report.check(
      kind === "prepare" ? "refuses a prepare" : "refuses an accept",
      isValid,
      () => ({
        sentence: `${this.#past()} It refuses ${ballotText(proposal.ballot)} with a nack to node ${to} that names ${ballotText(ballot)} as refused and ${ballotText(promised)} as promised.`,
        expected: `a nack to node ${proposal.ballot.node} that names ${ballotText(proposal.ballot)} as refused and ${ballotText(highest)} as promised, or no nack`,
        why: "Safety does not depend on nacks, but the proposer chooses its next ballot from them, and a wrong one wastes a round.",
      }),
    );
  }

  /** Speaks only of messages, because the acceptor's state may hold a promise that it has never sent. */
  #past(): string {
    const deeds = [
      ...(this.#promised === null ? [] : [`sent a promise for ${ballotText(this.#promised)}`]),
      ...(this.#accepted === null ? [] : [`voted for ${proposalText(this.#accepted)}`]),
    ];
    const lower = [...new Set(this.#acceptedLower.map((proposal) => proposalText(proposal)))];
    const late =
      lower.length === 0 ? "" : ` After that vote, it also voted for the lower ${lower.join(" and ")}.`;
    return `The acceptor has ${deeds.join(" and ") || "sent no promise and no vote"}.${late}`;
  }
}

function sentText([first]: readonly Sent[]): string {
  if (first === undefined) return "sends no promise or acceptance";
  const { to, message } = first;
  return `sends \`${message.kind}\` for ${ballotText(message.ballot)} to node ${to}`;
}
