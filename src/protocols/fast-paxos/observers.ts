import type { Ballot, NodeSet, Property } from "../core/index.ts";
import { agreement, learnedIsChosen, oneValueChosen, validity } from "../properties/index.ts";
import { isFast, type Message, type Rounds } from "./messages.ts";
import type { FastQuorums } from "./quorums.ts";
import type { FastPaxos } from "./vocabulary.ts";

/** The safety properties of Fast Paxos, in which the quorum depends on the round. */
export function fastPaxosSafety<V>(quorums: FastQuorums, rounds: Rounds): readonly Property<FastPaxos<V>>[] {
  const lens = votesOf<V>(quorums, rounds);
  return [agreement(), validity(), oneValueChosen(lens), learnedIsChosen(lens)];
}

/** The voting lens of Fast Paxos, for the consensus properties. It represents a round as a ballot without a node. */
export function votesOf<V>(quorums: FastQuorums, rounds: Rounds) {
  return {
    voteIn: (message: Message<V>) =>
      message.kind === "2b" ? { ballot: { round: message.round, node: 0 }, value: message.value } : null,
    isChosenBy: (voters: NodeSet, { round }: Ballot): boolean =>
      isFast(rounds, round) ? quorums.isFastQuorum(voters) : quorums.isClassicQuorum(voters),
    ballotInWords: ({ round }: Ballot): string => `round ${round}`,
  };
}
