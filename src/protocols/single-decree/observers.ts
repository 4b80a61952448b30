import type { Ballot, NodeId, NodeSet, Property, QuorumSystem } from "../core/index.ts";
import { messageLens } from "../core/parts.ts";
import { agreement, learnedIsChosen, oneValueChosen, validity } from "../properties/index.ts";
import type { Decision, Message, Propose } from "./messages.ts";
import { singleDecreeMessages } from "./phrases.ts";
import type { SingleDecree } from "./vocabulary.ts";

/**
 * The safety properties of single-decree Paxos: agreement, validity, that at most one value is chosen, and that only
 * a chosen value is learned.
 */
export function singleDecreeSafety<V>(quorums: QuorumSystem): readonly Property<SingleDecree<V>>[] {
  const lens = { voteIn: voteIn<V>, isChosenBy: (voters: NodeSet) => quorums.isPhase2Quorum(voters) };
  return [agreement(), validity(), oneValueChosen(lens), learnedIsChosen(lens)];
}

/** The vote that an `accepted` message casts, or null for any other message. */
export function voteIn<V>(message: Message<V>): { readonly ballot: Ballot; readonly value: V } | null {
  return message.kind === "accepted" ? { ballot: message.ballot, value: message.value } : null;
}

/**
 * The monitoring lens of single-decree Paxos, for metrics and alarms. Each node has one proposal, which fails when
 * the node learns that another value was chosen. Leadership lasts for a single ballot.
 */
export function singleDecreeMonitoring<V>(quorums: QuorumSystem) {
  type ProtocolMessage = Message<V>;
  return {
    quorums,
    asked: ({ value }: Propose<V>, node: NodeId) => ({ session: node, sequence: 0, value }),
    settled: ({ value }: Decision<V>, node: NodeId) => ({ session: node, sequence: 0, value }),
    ...messageLens(singleDecreeMessages),
    campaign: (message: ProtocolMessage) => (message.kind === "prepare" ? message.ballot : null),
    leads: () => null,
    isFollowersTimer: () => false,
    // Nothing is retransmitted, because a timeout starts a new ballot.
    isRepeat: () => false,
    vote,
    votesSilently: false,
    refusal: (message: ProtocolMessage) => (message.kind === "nack" ? message : null),
  };
}

/** The phase and ballot that a message acknowledges, or null if it is not a vote. */
function vote({ kind, ballot }: Message<unknown>) {
  if (kind === "promise") return { phase: 1 as const, ballot, slot: null };
  return kind === "accepted" ? { phase: 2 as const, ballot, slot: null } : null;
}
