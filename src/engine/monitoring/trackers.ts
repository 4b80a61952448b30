/** Trackers for proposals, leaders and quorum progress, shared by the metrics and the log. */
import {
  isAbove,
  sameBallot,
  sameData,
  withNode,
  type Ballot,
  type Duration,
  type NodeId,
  type NodeSet,
  type QuorumSystem,
  type Time,
} from "../../protocols/core/index.ts";
import { DurationHistogram, type Distribution } from "./histogram.ts";
import type { Proposal, Vote } from "./lens.ts";
import { distanceFromQuorum } from "./rules.ts";

/** How many proposals succeeded, and how long they took. */
export interface ProposalMetrics {
  /** The total number of proposals, which is the sum of the next three fields. */
  readonly asked: number;
  readonly succeeded: number;
  /** Proposals that lost to another value, or that the client abandoned. */
  readonly failed: number;
  readonly open: number;
  /** The number of client retries. */
  readonly askedAgain: number;
  /** The latency of successful proposals, from the first request to the first answer. */
  readonly timeToDecide: Distribution;
}

/** How an event changed a proposal, for the log. */
export type ProposalChange = "asked" | "asked again" | "succeeded" | "failed" | "nothing";

interface Session {
  proposal: Proposal;
  since: Time;
  isOpen: boolean;
}

/** Tracks each session's latest proposal from request to answer. */
export class Proposals {
  readonly #sessions = new Map<number, Session>();
  readonly #durations = new DurationHistogram();
  #asked = 0;
  #succeeded = 0;
  #failed = 0;
  #askedAgain = 0;

  /** Records a client request. `abandoned` is the session's previous proposal, if it was never answered. */
  ask(
    proposal: Proposal,
    at: Time,
  ): { readonly change: ProposalChange; readonly abandoned: Proposal | null } {
    const session = this.#sessions.get(proposal.session);
    if (session !== undefined && proposal.sequence <= session.proposal.sequence) {
      this.#askedAgain++;
      return { change: "asked again", abandoned: null };
    }
    this.#asked++;
    if (session === undefined) {
      this.#sessions.set(proposal.session, { proposal, since: at, isOpen: true });
      return { change: "asked", abandoned: null };
    }
    const abandoned = session.isOpen ? session.proposal : null;
    if (abandoned !== null) this.#failed++;
    session.proposal = proposal;
    session.since = at;
    session.isOpen = true;
    return { change: "asked", abandoned };
  }

  /** Completes a proposal, unless it is already complete. `took` is its latency. */
  settle(outcome: Proposal, at: Time): { readonly change: ProposalChange; readonly took: Duration } {
    const session = this.#sessions.get(outcome.session);
    if (session === undefined || !session.isOpen) return nothing;
    const { proposal } = session;
    if (proposal.sequence !== outcome.sequence) return nothing;
    session.isOpen = false;
    const took = at - session.since;
    if (!sameData(proposal.value, outcome.value)) {
      this.#failed++;
      return { change: "failed", took };
    }
    this.#succeeded++;
    this.#durations.record(took);
    return { change: "succeeded", took };
  }

  metrics(): ProposalMetrics {
    const [asked, succeeded, failed] = [this.#asked, this.#succeeded, this.#failed];
    return {
      asked,
      succeeded,
      failed,
      open: asked - succeeded - failed,
      askedAgain: this.#askedAgain,
      timeToDecide: this.#durations.distribution(),
    };
  }
}

const nothing = { change: "nothing", took: 0 } as const;

/** Which nodes led during a run, and for how long there was no leader. */
export interface LeaderMetrics {
  /** The periods of leadership, in order. */
  readonly reigns: readonly LeaderPeriod[];
  /** The number of leader changes, including re-elections of the same node. */
  readonly changes: number;
  /** The total time without a leader since the first election; 0 if there was none. */
  readonly timeWithout: Duration;
}

/** The period in which one node led one ballot, as far as any node knew. */
export interface LeaderPeriod {
  readonly node: NodeId;
  readonly ballot: Ballot;
  readonly from: Time;
  /** Null while the node still leads. */
  readonly to: Time | null;
  readonly ended: Ending | null;
}

/** Why a period of leadership ended. */
type Ending =
  | "crashed"
  | "stepped down"
  /**
   * A leader was elected for a higher ballot. The old leader may not know yet, but it can no longer get anything
   * decided.
   */
  | "succeeded by another";

/** Tracks the current leader and the history of leadership. */
export class Leaders {
  readonly #periods: LeaderPeriod[] = [];
  #current: LeaderPeriod | null = null;
  #timeWithout = 0;

  get current(): LeaderPeriod | null {
    return this.#current;
  }

  /** Records that a node acts as leader. Returns whether this starts a new period of leadership. */
  lead(node: NodeId, ballot: Ballot, at: Time): boolean {
    const last = this.#current ?? this.#periods.at(-1);
    if (last !== undefined && (sameBallot(ballot, last.ballot) || !isAbove(ballot, last.ballot)))
      return false;
    if (this.#current !== null) this.#end(this.#current, "succeeded by another", at);
    else if (last !== undefined) this.#timeWithout += at - (last.to as Time);
    this.#current = { node, ballot, from: at, to: null, ended: null };
    return true;
  }

  /** Records that a node is not the leader. Returns its period of leadership, if that ends now. */
  resign(node: NodeId, ended: "crashed" | "stepped down", at: Time): LeaderPeriod | null {
    const period = this.#current;
    if (period?.node !== node) return null;
    this.#end(period, ended, at);
    return period;
  }

  metrics(until: Time): LeaderMetrics {
    const last = this.#periods.at(-1);
    const isVacant = this.#current === null && last !== undefined;
    const reigns = this.#current === null ? [...this.#periods] : [...this.#periods, this.#current];
    return {
      reigns,
      changes: Math.max(0, reigns.length - 1),
      timeWithout: this.#timeWithout + (isVacant ? until - (last.to as Time) : 0),
    };
  }

  #end(period: LeaderPeriod, ended: Ending, at: Time): void {
    this.#periods.push({ ...period, to: at, ended });
    this.#current = null;
  }
}

/** The progress towards a quorum after the latest vote. */
interface Progress {
  readonly got: number;
  readonly needs: number;
  /** Whether this vote completed the quorum. */
  readonly completesQuorum: boolean;
}

interface Tally {
  readonly ballot: Ballot;
  /** The voters for each slot. Phase 1 has a single entry, under null. */
  readonly slots: Map<number | null, NodeSet>;
}

/** Counts, at each node, the votes that reach it. */
export class QuorumProgress {
  readonly #quorums: QuorumSystem;
  readonly #votesSilently: boolean;
  readonly #tallies = new Map<string, Tally>();

  constructor(lens: { readonly quorums: QuorumSystem; readonly votesSilently: boolean }) {
    this.#quorums = lens.quorums;
    this.#votesSilently = lens.votesSilently;
  }

  /** Counts a vote at its receiver. Returns null if it is a duplicate or the quorum was already complete. */
  count(at: NodeId, from: NodeId, { phase, ballot, slot }: Vote): Progress | null {
    const tally = this.#tally(at, phase, ballot);
    const before = tally.slots.get(slot) ?? (this.#votesSilently ? [at] : []);
    const votes = withNode(before, from);
    if (votes === before || this.#isQuorum(phase, before)) return null;
    tally.slots.set(slot, votes);
    const distance = distanceFromQuorum(votes, this.#quorums)[phase === 1 ? "phase1" : "phase2"];
    return {
      got: votes.length,
      needs: votes.length + Math.max(0, -distance),
      completesQuorum: distance >= 0,
    };
  }

  /** Each node keeps a tally for only one ballot per phase, so a vote for another ballot starts a new one. */
  #tally(at: NodeId, phase: 1 | 2, ballot: Ballot): Tally {
    const key = `${at} ${phase}`;
    const known = this.#tallies.get(key);
    if (known !== undefined && sameBallot(known.ballot, ballot)) return known;
    const fresh: Tally = { ballot, slots: new Map() };
    this.#tallies.set(key, fresh);
    return fresh;
  }

  #isQuorum(phase: 1 | 2, votes: NodeSet): boolean {
    return phase === 1 ? this.#quorums.isPhase1Quorum(votes) : this.#quorums.isPhase2Quorum(votes);
  }
}
