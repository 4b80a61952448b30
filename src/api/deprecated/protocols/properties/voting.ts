import {
  formatValue,
  type Ballot,
  compareBallots,
  formatBallot,
  isAbove,
  type NodeId,
  type NodeSet,
  type Property,
  type QuorumSystem,
  sameBallot,
  sameData,
  type ProtocolTypes,
} from "../../../../protocols/core/index.ts";
import type { Vote, VotingLens, Tallies } from "../../../../protocols/properties/index.ts";
import { countVote } from "../../../../protocols/properties/voting.ts";

/** Maps a protocol's messages to the promises and votes of the abstract Voting algorithm. */
export interface PromisingLens<V extends ProtocolTypes> extends Pick<VotingLens<V>, "voteIn"> {
  readonly quorums: QuorumSystem;
  /** The ballot below which the sender promises not to vote, or null if the message is not a promise. */
  readonly promiseIn: (message: V["message"]) => Ballot | null;
}

interface VotingMemory {
  readonly tallies: Tallies;
  /** Lamport's `maxBal` for each acceptor: the highest ballot in which it has promised or voted. Sorted by node. */
  readonly heights: readonly MaxBal[];
  /** Describes the illegal vote, once one has been cast. */
  readonly fault: string | null;
}

interface MaxBal {
  readonly node: NodeId;
  readonly ballot: Ballot;
}

/**
 * Checks that the protocol refines Lamport's abstract *Voting* algorithm, and so inherits its proof: every vote must be
 * one that Voting allows, and every other step is either a promise or a stuttering step.
 *
 * An acceptor may vote for a value at a ballot only if it has neither promised nor voted at a higher ballot, no acceptor
 * has voted for another value at this ballot, and some phase-1 quorum shows that the value is *safe*. That is the case if
 * all members of the quorum have reached the ballot, and the highest of their earlier votes, if any, is for the value.
 *
 * This detects a bug at the first unsafe vote, long before two values are chosen. Source: Lamport, *Byzantizing Paxos by
 * Refinement*, 2011, and its module Voting (actions IncreaseMaxBal and VoteFor).
 */
export function refinesVoting<V extends ProtocolTypes>(lens: PromisingLens<V>): Property<V, VotingMemory> {
  return {
    name: "every vote is safe",
    initial: { tallies: [], heights: [], fault: null },
    watches: ["send"],
    observe(memory, node, event) {
      if (event.kind !== "send") return memory;
      const vote = lens.voteIn(event.message);
      if (vote !== null)
        return afterVote(memory, node, vote, countVote(memory.tallies, node, event, lens), lens);
      const promised = lens.promiseIn(event.message);
      return promised === null ? memory : increaseMaxBal(memory, node, promised);
    },
    violation: ({ fault }) => fault,
  };
}

function afterVote(
  memory: VotingMemory,
  node: NodeId,
  vote: Vote,
  tallies: Tallies,
  { quorums }: { readonly quorums: QuorumSystem },
): VotingMemory {
  if (tallies === memory.tallies) return memory; // A repeated vote counts only once.
  const raised = increaseMaxBal({ ...memory, tallies }, node, vote.ballot);
  const reason = checkVote(memory, node, vote, raised.heights, quorums);
  if (reason === null) return raised;
  const { value, ballot } = vote;
  return {
    ...raised,
    fault: `node ${node} votes for ${formatValue(value)} at ballot ${formatBallot(ballot)}, although ${reason}`,
  };
}

/** Checks the enabling condition of VoteFor, and returns the reason why it fails, or null. */
function checkVote(
  { tallies, heights: before }: VotingMemory,
  node: NodeId,
  { ballot, value }: Vote,
  heights: readonly MaxBal[],
  quorums: QuorumSystem,
): string | null {
  const own = before.find((height) => height.node === node);
  if (own !== undefined && isAbove(own.ballot, ballot)) {
    return `it has already reached ballot ${formatBallot(own.ballot)}`;
  }
  const rival = tallies.find((tally) => sameBallot(tally.ballot, ballot) && !sameData(tally.value, value));
  if (rival !== undefined) return `another acceptor has voted for ${formatValue(rival.value)} at that ballot`;
  const reached = heights.filter((height) => !isAbove(ballot, height.ballot)).map(({ node }) => node);
  return isSafe({ ballot, value }, reached, tallies, quorums)
    ? null
    : "no quorum shows that the value is safe: another one may be chosen at a lower ballot";
}

/**
 * ShowsSafeAt: whether some phase-1 quorum of the acceptors that have reached the ballot shows that the value is safe.
 * Either no member has voted at an earlier ballot, or there is a ballot `c` at which a member voted for the value and no
 * member has voted between `c` and this ballot.
 */
function isSafe(vote: Vote, reached: NodeSet, tallies: Tallies, quorums: QuorumSystem): boolean {
  const earlier = tallies.filter(({ ballot }) => compareBallots(ballot, vote.ballot) < 0);
  const silentSince = (since: Ballot | null): NodeSet => {
    const later = earlier.filter(({ ballot }) => isAbove(ballot, since)).flatMap(({ voters }) => voters);
    return reached.filter((node) => !later.includes(node));
  };
  if (quorums.isPhase1Quorum(silentSince(null))) return true;
  return earlier.some(({ ballot, value, voters }) => {
    if (!sameData(value, vote.value)) return false;
    const silent = silentSince(ballot);
    return quorums.isPhase1Quorum(silent) && silent.some((node) => voters.includes(node));
  });
}

/** IncreaseMaxBal. A promise that does not raise the acceptor's `maxBal` is a stuttering step. */
function increaseMaxBal(memory: VotingMemory, node: NodeId, ballot: Ballot): VotingMemory {
  const { heights } = memory;
  const own = heights.find((height) => height.node === node);
  if (own !== undefined && !isAbove(ballot, own.ballot)) return memory;
  const others = heights.filter((height) => height.node !== node);
  return { ...memory, heights: [...others, { node, ballot }].sort((a, b) => a.node - b.node) };
}
