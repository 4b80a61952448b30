import {
  compareBallots,
  highestBallot,
  isAbove,
  sameData,
  type Ballot,
  type NodeId,
  type QuorumSystem,
} from "../../../protocols/core/index.ts";
import type { AcceptedProposal, Nack, Promise } from "../../../protocols/single-decree/index.ts";
import { firstQuorum } from "./quorums.ts";

export type Proposal = AcceptedProposal<string>;
export type Reply = Promise<string> | Nack;

export const highestProposal = (reports: readonly (Proposal | null)[]): Proposal | null =>
  reports.reduce(
    (best, one) => (one !== null && isAbove(one.ballot, best?.ballot ?? null) ? one : best),
    null,
  );

/** Correct acceptors. Whatever a solution hears from them could happen in a real run. */
export class Acceptors {
  readonly #quorums: QuorumSystem;
  readonly #promised = new Map<NodeId, Ballot>();
  readonly #accepted = new Map<NodeId, Proposal>();
  readonly #votes: { readonly node: NodeId; readonly proposal: Proposal }[] = [];

  constructor(quorums: QuorumSystem) {
    this.#quorums = quorums;
  }

  get highestPromise(): Ballot | null {
    return [...this.#promised.values()].reduce<Ballot | null>(highestBallot, null);
  }

  prepare(node: NodeId, ballot: Ballot): Reply {
    const promised = this.#promised.get(node);
    if (promised !== undefined && isAbove(promised, ballot)) return { kind: "nack", ballot, promised };
    this.#promised.set(node, ballot);
    return { kind: "promise", ballot, accepted: this.#accepted.get(node) ?? null };
  }

  /** Delivers an accept, and returns the acceptors that accept it. */
  accept(recipients: readonly NodeId[], proposal: Proposal): readonly NodeId[] {
    const voters = recipients.filter((node) => this.prepare(node, proposal.ballot).kind === "promise");
    for (const node of voters) {
      this.#accepted.set(node, proposal);
      this.#votes.push({ node, proposal });
    }
    return voters;
  }

  isChosen(proposal: Proposal): boolean {
    const voters = this.#votes.filter((vote) => sameData(vote.proposal, proposal)).map(({ node }) => node);
    return this.#quorums.isPhase2Quorum([...new Set(voters)]);
  }

  /**
   * Runs phase 1 for a correct proposer, whose ballot must be above every promise. Its quorum consists of the acceptors with the
   * lowest accepted ballots, so that it keeps its own value whenever Paxos allows that.
   */
  proposalAfterPhase1(own: Proposal): Proposal {
    const ballotOf = (node: NodeId): Ballot => this.#accepted.get(node)?.ballot ?? { round: -1, node: 0 };
    const order = this.#quorums.acceptors.toSorted((a, b) => compareBallots(ballotOf(a), ballotOf(b)));
    const quorum = firstQuorum(order, (members) => this.#quorums.isPhase1Quorum(members));
    for (const node of quorum) this.prepare(node, own.ballot);
    const highest = highestProposal(quorum.map((node) => this.#accepted.get(node) ?? null));
    return highest === null ? own : { ballot: own.ballot, value: highest.value };
  }
}
